import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/keepalived-config/check.ts'
import type { ConfigFiles } from '../../../lib/host/keepalived-conf/sources.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { parseOptions } from '../../../lib/plugin/options/parse.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { configFiles, goodConfig, mainPath, probesOf } from '../../support/keepalived-config.ts'

async function readFirstLine(program: Partial<ConfigFiles>): Promise<string | undefined> {
  const probes = probesOf({ configs: { [mainPath]: success({ ...configFiles(goodConfig), ...program }) } })
  const { stdout } = await run(check, ['--config', mainPath], new AbortController().signal, {
    probes,
    colour: false,
  })
  return stdout.split(/ \||\n/)[0]
}

test.each<[Partial<ConfigFiles>, string]>([
  [{ version: '1.3.5' }, 'keywords of keepalived 1.3.5'],
  [{ version: '2.9.0' }, 'keywords of keepalived 2.9.0'],
  [{ version: 'unknown', isVersionUnreadable: true }, 'the version of keepalived'],
])('the first line names a version that the check does not know: %o', async (program, subject) => {
  const line = await readFirstLine(program)
  expect(line).toContain(`OK - the file ${mainPath} was read`)
  expect(line).toContain(`(not checked: ${subject})`)
})

test.each(['2.0.19', '2.4.3', 'unknown'])('the version %s needs no note', async version => {
  expect(await readFirstLine({ version })).toMatch(/OK - the file \S+ is correct: [^(]+$/)
})

test.each(['2.1.5', 'v2.1.5', '2.1.5-9.el8', '1:2.1.5-0.2+deb11u1'])(
  '--keepalived-version reads %s',
  text => {
    const parsed = parseOptions(check.modes[0].options, ['--keepalived-version', text])
    expect(parsed).toMatchObject({ values: { 'keepalived-version': '2.1.5' } })
  },
)
