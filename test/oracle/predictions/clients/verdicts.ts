/** `npm run oracle -- verdicts [COUNT] [--seed N] [--lanes N] [--proxies PERCENT] [--verbose]` lets real clients judge the built what-if. It needs root. */
import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'
import { stayOffline } from '../../../support/offline.ts'
import { describeResults, listDesigns, playDesign, type Result } from './judge.ts'

stayOffline()

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(1_000_000)) },
    /** Pairs at the same time. */
    lanes: { type: 'string', default: '20' },
    /** The share of the pairs that have HAProxy or nginx with several pools. */
    proxies: { type: 'string', default: '60' },
    /** Also print each "cannot tell". */
    verbose: { type: 'boolean' },
  },
})
const [count, seed, lanes] = [Number(positionals[0] ?? 1_000), Number(values.seed), Number(values.lanes)]
if (![count, seed + 1, lanes].every(each => Number.isInteger(each) && each > 0))
  throw new Error('COUNT, --seed and --lanes must be whole numbers')

console.log(`seed ${seed}`)
const designs = listDesigns(seed, count, Number(values.proxies) / 100).entries()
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
