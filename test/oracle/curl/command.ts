/** `npm run oracle -- curl` lets curl judge random calls of check_vip_service. */
import { randomInt } from 'node:crypto'
import { resolve } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { noCache } from '../../support/binary.ts'
import { makeDirectory } from '../../support/temporary.ts'
import type { Difference } from './compare.ts'
import { deliberateDifferences } from './differences.ts'
import { type Case, makeCase, makeSoundCases } from './generate.ts'
import { type Played, play, prepare } from './play.ts'
import { startProxies } from './proxies.ts'
import { RawServer } from './raw-server.ts'

const usage: string = `npm run oracle -- curl [COUNT] [--seed N] [--case N] [--values] [--binary FILE]

  --case    only plays the case with this number
  --values  also plays each value of each option, which must succeed
  --binary  runs this check_vip_service, such as dist/check_vip_service. Default: the source, in this process`

const table = { seed: 'string', case: 'string', values: 'flag', binary: 'string' } as const
const { values, positionals } = readOptions(usage, table, 1)
const count = Number(positionals[0] ?? 1_000)
const seed = Number(values.seed ?? process.env.TEST_SEED ?? randomInt(1_000_000))
if (!Number.isInteger(count) || !Number.isInteger(seed))
  throw new Error('COUNT and --seed must be whole numbers')

// Also under scripts/offline it starts again, because other tests must keep their port 80 and their /etc/hosts.
if (process.env.ORACLE_HAS_NAMESPACES !== `${process.pid}`) {
  const offline: string = resolve(import.meta.dirname, '../../../scripts/offline')
  const env = { ...process.env, ...noCache, ORACLE_HAS_NAMESPACES: `${process.pid}` }
  process.execve?.(offline, [offline, process.execPath, ...process.argv.slice(1)], env)
  throw new Error('cannot start scripts/offline')
}

const binary: string | undefined = values.binary && resolve(values.binary)
using directory = makeDirectory()
process.chdir(directory.path)
prepare()
using raw = new RawServer()
await raw.start()
using _proxies = await startProxies()

const tally = { played: 0, successes: 0, deliberate: 0, unlisted: 0 }
const used = new Map(deliberateDifferences.map(({ subject }) => [subject, 0]))

async function judge(title: string, given: Case, mustSucceed: boolean): Promise<void> {
  const played: Played = await play(given, raw, binary)
  const unlisted: Difference[] = played.differences.filter(difference => {
    const scene = { ...given, arrivals: played.arrivals }
    const subject = deliberateDifferences.find(({ covers }) => covers(difference, scene))?.subject
    if (subject !== undefined) used.set(subject, (used.get(subject) ?? 0) + 1)
    return subject === undefined
  })
  const isWrong: boolean = unlisted.length > 0 || (mustSucceed && !played.isSuccess)
  tally.played++
  if (played.isSuccess) tally.successes++
  if (isWrong) tally.unlisted++
  else if (played.differences.length > 0) tally.deliberate++
  if (isWrong) console.log(describeCase(title, given, played, unlisted))
}

function describeCase(title: string, given: Case, played: Played, unlisted: readonly Difference[]): string {
  const quote = (words: readonly string[]) =>
    words.map(word => (/^[\w./:=,-]+$/.test(word) ? word : `'${word}'`))
  return [
    `${title}: ${given.server} ${JSON.stringify(given.listener)}, check ${played.isSuccess ? 'OK' : 'fails'}`,
    `  check_vip_service ${quote(given.argv).join(' ')}`,
    `  curl ${quote(played.curlWords).join(' ')}`,
    `  responses: ${given.responses.map(({ traits }) => traits.join(', ')).join('; ')}`,
    ...unlisted.map(
      difference => `  ${JSON.stringify({ ...difference, ours: difference.ours.slice(0, 300) })}`,
    ),
  ].join('\n')
}

if (values.values) for (const given of makeSoundCases(seed)) await judge('a value must succeed', given, true)
const numbers = values.case ? [Number(values.case)] : Array.from({ length: count }, (_, at) => at + 1)
for (const number of numbers) await judge(`case ${number}`, makeCase(seed, number), false)

for (const [subject, times] of used) console.log(`${times}\t${subject}`)
console.log(
  `seed ${seed}: ${tally.unlisted} of ${tally.played} cases have an unlisted difference, and ${tally.deliberate} a deliberate one. The check was OK in ${tally.successes}.`,
)
process.exitCode = tally.unlisted === 0 ? 0 : 1
