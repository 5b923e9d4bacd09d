/** `npm test`, `npm run test:system` and `npm run test:lab` build the binary and run one tier. Further words go to Vitest. */

import { spawnSync } from 'node:child_process'
import { describeMissing, requirementsOfTier } from '../test/support/requirements.ts'

const [tier = '', ...words] = process.argv.slice(2)
const vitest: string[] = ['vitest', 'run', `--project=${tier}*`, ...words]
const isPlain = tier !== 'system' && tier !== 'lab'

const missing = isPlain ? undefined : describeMissing(requirementsOfTier[tier])
if (missing !== undefined) {
  console.error(`This machine cannot run the ${tier} tests.\n${missing}`)
  process.exit(1)
}
run(process.execPath, 'scripts/build.ts', '--quiet')
// Not every user may make a namespace, so only the gate runs `npm test` in one.
run(...(isPlain ? vitest : ['scripts/offline', ...vitest]))

function run(...[command = '', ...argv]: readonly string[]): void {
  const { status, error } = spawnSync(command, argv, { stdio: 'inherit' })
  if (error !== undefined) throw error
  if (status !== 0) process.exit(status ?? 1)
}
