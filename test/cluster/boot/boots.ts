/** `npm run oracle -- boots` lets real boots judge `what-if --reboot`. It needs root. */
import { randomInt } from 'node:crypto'
import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { makeManagers } from './managers.ts'
import { isFalse, playBoot, type Result } from './trial.ts'

const usage: string = `npm run oracle -- boots [COUNT] [--seed N] [--verbose]

  --verbose  also prints each setup that works although the agent has not found it`

const { values, positionals } = readOptions(usage, { seed: 'string', verbose: 'flag' }, 1)
const [count, seed] = [Number(positionals[0] ?? 40), Number(values.seed ?? randomInt(1_000_000))]
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(seed))
  throw new Error('COUNT and --seed must be whole numbers')

const layer: string = await makeManagers()
stayOffline()

console.log(`seed ${seed}`)
const results: Result[] = []
const seeds: Iterator<number> & Iterable<number> = Array.from(
  { length: count },
  (_, at) => seed + at,
).values()
/** A boot mostly waits, so five run at once. */
const players = [1, 2, 3, 4, 5].map(async () => {
  for (const own of seeds) {
    for (const result of await playBoot(own, layer)) {
      const { fact, isThere, setup } = result
      results.push(result)
      if (isFalse(result) || (values.verbose && isThere && fact.effect !== 'restored'))
        console.log(`== seed ${own}, ${isThere ? 'there' : 'gone'}: ${JSON.stringify(fact)}\n${setup}`)
    }
    console.log(`seed ${own}: done`)
  }
})
// After an error, the other hosts must still shut down.
await Promise.allSettled(players)
await Promise.all(players)

for (const [effect, own] of Map.groupBy(results, ({ fact }) => fact.effect)) {
  const there: number = own.filter(({ isThere }) => isThere).length
  const kinds = [...Map.groupBy(own, ({ fact }) => fact.kind)].map(([kind, each]) => `${kind} ${each.length}`)
  console.log(`${effect}: ${there} there, ${own.length - there} gone (${kinds.toSorted().join(', ')})`)
}
process.exitCode = results.some(isFalse) ? 1 : 0
