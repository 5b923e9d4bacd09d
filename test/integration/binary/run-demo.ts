import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { runProgram } from '../../support/binary.ts'

export const demo: readonly string[] = [
  process.execPath,
  fileURLToPath(new URL('../../../scripts/demo.ts', import.meta.url)),
]

/** npm and the build print up to five lines before it. */
const maxLines = 95

/** Runs the demo of `npm start`, with or without a working ping. Returns its output. */
export async function expectDemo(wrapper: readonly string[] = []): Promise<string> {
  const { exitCode, stdout, stderr } = await runProgram([...wrapper, ...demo], { seconds: 100 })
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' })
  const results = stdout.matchAll(
    /^\$ (?:dist\/)?(\w+) .*\n {2}[A-Z ]+ ([A-Z]+) - .* \| \S+=.*\n {2}exit code (\d)$/gm,
  )
  expect([...results].map(([, ...words]) => words.join(' '))).toEqual([
    `check_vip_ping ${stdout.includes('ping does not work') ? 'UNKNOWN 3' : 'OK 0'}`,
    'check_lvs_director OK 0',
    'check_lvs_realserver OK 0',
    'check_vip_service OK 0',
    'check_lvs_realserver CRITICAL 2',
    'check_vip_service WARNING 1',
    'check_ipvs_drift OK 0',
    'check_ipvs_drift WARNING 1',
    'check_vip_conflict OK 0',
    'check_vip_conflict CRITICAL 2',
  ])
  expect(stdout).toMatch(/^shop is CRITICAL: .*web1 .*, cause.*npm start -- status lb1 lb2 --ssh\n$/ms)
  expect(stdout.match(/.{1,100}\n?|\n/g)?.length).toBeLessThanOrEqual(maxLines)
  return stdout
}
