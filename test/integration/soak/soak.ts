/** `npm run soak -- [CHECKS]`: a million checks by `lvs-checks serve`. It needs nagios4, and about 20 minutes. */

import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { soak } from './play.ts'

stayOffline()

const usage: string = 'npm run soak -- [CHECKS]'
const checks = Number(readOptions(usage, {}, 1).positionals[0] ?? 1_000_000)
if (!(checks > 0)) {
  console.error(`usage: ${usage}`)
  process.exit(2)
}
const soaked = await soak({ checks, perSecond: 1_000, interval: 15, lifeSeconds: 20, progress: console.log })
const [before, after] = soaked.megabytes
const problems = [
  ...soaked.problems,
  ...(after > before * 1.05 ? ['the memory has grown by more than 5 %'] : []),
]
console.log(
  `${soaked.results} results, ${soaked.restarts} restarts, ${soaked.starved} checks without a processor`,
)
console.log(
  `${soaked.interrupted} checks were UNKNOWN because of a restart, and Nagios has ignored ${soaked.ignored} answers`,
)
console.log(`memory: ${before.toFixed(0)} MB after the warm-up, ${after.toFixed(0)} MB at the end`)
console.log(problems.length === 0 ? 'no result was lost, wrong or double' : problems.slice(0, 50).join('\n'))
process.exitCode = problems.length === 0 ? 0 : 1
