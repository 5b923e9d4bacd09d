import { expect, test } from 'vitest'
import { describeUnseenIncludes } from '../../../../lib/cluster/commands/objects/advice.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { sourceOf } from '../../../support/plan.ts'
import { makeDirectory } from '../../../support/temporary.ts'

test('a copy without its directory: the patterns that match nothing', async () => {
  using folder = makeDirectory()
  folder.write('web.inc', '')
  const path = folder.write('lvs1.conf', 'include conf.d/*.conf\ninclude *.inc\n')
  const source = { ...sourceOf(''), path }
  const text = await within(5, deadline => describeUnseenIncludes([source], realProbes, deadline))
  expect(text).toContain(`${path} includes 'conf.d/*.conf'`)
  expect(text).not.toContain('.inc')
})

test('a whole copy: nothing to say', async () => {
  using folder = makeDirectory()
  const source = { ...sourceOf(''), path: folder.write('lvs1.conf', 'vrrp_instance VI_1 {\n}\n') }
  expect(await within(5, deadline => describeUnseenIncludes([source], realProbes, deadline))).toBe('')
})
