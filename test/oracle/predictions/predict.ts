/** `npm run oracle -- predictions` lets the real keepalived judge the model. It needs root. */
import { randomInt } from 'node:crypto'
import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { maxClusters } from './cluster.ts'
import { describeScore, playTrials } from './trials.ts'

stayOffline()

const usage: string = `npm run oracle -- predictions [COUNT] [--seed N] [--keepalived PATH] [--verbose]

  --verbose  also prints each case that the model cannot tell, or that a stall has spoiled`

const { values, positionals } = readOptions(
  usage,
  { seed: 'string', keepalived: 'string', verbose: 'flag' },
  1,
)
const [count, seed] = [Number(positionals[0] ?? 2_000), Number(values.seed ?? randomInt(1_000_000))]
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(seed) || seed < 0)
  throw new Error('COUNT and --seed must be whole numbers')

console.log(`seed ${seed}`)
const stages = 7
const clusters = Math.min(maxClusters, Math.ceil(count / stages / 8))
const score = await playTrials({
  count,
  seed,
  keepalived: values.keepalived ?? '/usr/sbin/keepalived',
  stages,
  clusters,
  rounds: 12,
  say: console.log,
  isVerbose: values.verbose,
})
for (const { verdict, report } of score.results)
  if (values.verbose && verdict === 'cannot tell') console.log(`cannot tell: ${report}\n`)
console.log(describeScore(score))
process.exitCode = score.results.some(({ verdict }) => verdict === 'wrong') ? 1 : 0
