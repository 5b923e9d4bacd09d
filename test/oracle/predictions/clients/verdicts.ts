/** `npm run oracle -- verdicts` lets real clients judge the built what-if. It needs root. */
import { randomInt } from 'node:crypto'
import { readOptions } from '../../../../scripts/options.ts'
import { stayOffline } from '../../../support/offline.ts'
import { describeResults, listDesigns, playDesign, type Result } from './judge.ts'

stayOffline()

const usage: string = `npm run oracle -- verdicts [COUNT] [--seed N] [--lanes N] [--proxies PERCENT] [--verbose]

  --lanes N          plays N pairs at the same time, 20 by default
  --proxies PERCENT  the share of the pairs that have HAProxy or nginx with several pools, 60 by default
  --verbose          also prints each "cannot tell"`

const { values, positionals } = readOptions(
  usage,
  { seed: 'string', lanes: 'string', proxies: 'string', verbose: 'flag' },
  1,
)
const count = Number(positionals[0] ?? 1_000)
const seed = Number(values.seed ?? randomInt(1_000_000))
const lanes = Number(values.lanes ?? 20)
if (![count, seed + 1, lanes].every(each => Number.isInteger(each) && each > 0))
  throw new Error('COUNT, --seed and --lanes must be whole numbers')

console.log(`seed ${seed}`)
const designs = listDesigns(seed, count, Number(values.proxies ?? 60) / 100).entries()
const results: Result[] = []
const isWrong = ({ judgement }: Result): boolean => judgement.startsWith('false')
async function work(): Promise<void> {
  for (const [number, design] of designs) {
    const result = await playDesign(design)
    results.push(result)
    const isShown = isWrong(result) || (values.verbose && result.judgement !== 'right')
    console.log(`${number}: ${result.judgement}${isShown ? `\n${result.report}` : ` (${result.verdict})`}`)
  }
}
await Promise.all(Array.from({ length: lanes }, work))
console.log(describeResults(results))
process.exitCode = results.some(isWrong) ? 1 : 0
