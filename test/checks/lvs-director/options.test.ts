import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-director/check.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { parseOutput } from '../../support/output.ts'
import { deafProbes } from '../../support/probes.ts'

const remote = ['-H', '192.0.2.11']

test.each<[string[], string[]]>([
  [
    ['-p', '22'],
    ['-p', '-H'],
  ],
  [
    [...remote, '-f', '/x'],
    ['--config', '-H'],
  ],
  [
    [...remote, '--role', 'master'],
    ['--role', '-H'],
  ],
  [
    [...remote, '--no-log'],
    ['--no-log', '-H'],
  ],
  [
    ['--log', '/x', '--no-log'],
    ['--log', '--no-log'],
  ],
  [['--role', 'master', '--role', 'backup'], ['--role']],
  [
    ['--role', 'A=master', '--role', 'A=backup'],
    ['--role', 'A'],
  ],
  [['--role', 'A=master,A=backup'], ['--role: A is given twice']],
  [
    ['--role', 'slave'],
    ['--role', "'slave'", 'VI_1=master'],
  ],
  [
    ['--since', '8d'],
    ['--since', "'8d'", '7d'],
  ],
  [
    ['--conntrack-warning', '96'],
    ['--conntrack-warning', '--conntrack-critical'],
  ],
  [
    ['-w', '5'],
    ['-w', '--transitions-warning', '--errors-warning', '--conntrack-warning'],
  ],
])('%j is refused', async (argv, names) => {
  const { signal } = new AbortController()
  const { stdout, exitCode } = await run(check, argv, signal, { probes: deafProbes, colour: false })
  const { state, sentence, more } = parseOutput(stdout)
  expect({ exitCode, state, more }).toEqual({ exitCode: 3, state: 'UNKNOWN', more: [] })
  for (const name of names) expect(sentence).toContain(name)
})
