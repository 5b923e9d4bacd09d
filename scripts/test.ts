/** `npm test` and `npm run test:TIER` build the binary and run one tier. Further words go to Vitest. */

import { spawnSync } from 'node:child_process'
import { stayOffline, tryOffline } from '../test/support/offline.ts'
import { describeMissing, requirementsOfTier } from '../test/support/requirements.ts'

const [tier = '', ...words] = process.argv.slice(2)

const missing = describeMissing(requirementsOfTier[tier] ?? [])
if (missing !== undefined) {
  console.error(`This machine cannot run the ${tier} tests.\n${missing}`)
  process.exit(1)
}
// The build and the tests of `npm test` only use the loopback, so they also run where the machine allows no namespace.
if (tier === 'plain') tryOffline()
else stayOffline()
run(process.execPath, 'scripts/build.ts', '--quiet')
// The system tier runs all cases of the sweeps: see test/support/sweep.ts.
process.env.TEST_SAMPLE = tier === 'plain' && words.length === 0 ? '1' : '0'
run('vitest', 'run', `--project=${tier}*`, ...words)

function run(...[command = '', ...argv]: readonly string[]): void {
  const { status, error } = spawnSync(command, argv, { stdio: 'inherit' })
  if (error !== undefined) throw error
  if (status !== 0) process.exit(status ?? 1)
}
