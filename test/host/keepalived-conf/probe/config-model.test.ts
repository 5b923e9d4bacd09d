import { expect, test } from 'vitest'
import { readModel } from '../../../../lib/host/keepalived-conf/probe/config-model.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const config = '# web\nvirtual_server 192.0.2.10 80 {\n  real_server 192.0.2.21 80 {\n  }\n}\n'

async function readWith(lineEnd: string, name: string): Promise<string | number> {
  using folder = makeDirectory()
  folder.write('web.conf', config.replaceAll('\n', lineEnd))
  folder.write('main.conf', 'include web.conf\n')
  const model = await within(10, deadline =>
    readModel(`${folder.path}/${name}`, undefined, realProbes, deadline),
  )
  return model.ok ? model.value.virtualServers.length : model.text
}

test.each(['web.conf', 'main.conf'])('%s: lines that end in CR alone are named as the cause', async name => {
  expect(await readWith('\r', name)).toContain('web.conf:1: the lines end in CR alone')
  expect(await readWith('\r\n', name)).toBe(1)
  expect(await readWith('\r\r\n', name)).toBe(1)
})
