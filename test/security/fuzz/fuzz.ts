/**
 * Feeds changed fixtures to every parser and every check. A case fails if it throws, breaks the output, or needs too much
 * time or memory for its size. It is saved then, and fuzz.test.ts repeats it from then on.
 */
import { hash, randomInt } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { makeChooser, mutate } from './mutate.ts'
import { startRunner } from './runner.ts'
import { foundFolder } from './target.ts'

stayOffline()

const usage: string = `npm run fuzz -- [MINUTES | --cases NUMBER] [--seed NUMBER] [--only PART-OF-A-TARGET]

  --cases NUMBER  so many cases for each group, instead of a time: then every machine tries the same ones`

const {
  values: { seed = String(randomInt(1e9)), only = '', cases: perGroup },
  positionals: [minutes = '1'],
} = readOptions(usage, { seed: 'string', only: 'string', cases: 'string' }, 1)

using runner = await startRunner()
const targets = runner.targets.filter(({ name }) => name.includes(only))
if (!(Number(perGroup ?? minutes) > 0) || targets.length === 0) {
  console.error(`usage: ${usage}`)
  process.exit(2)
}
const amount = perGroup === undefined ? minutes : `--cases ${perGroup}`
console.log(`fuzz: ${targets.length} targets. To repeat it: npm run fuzz -- ${amount} --seed ${seed}`)

// Each group has its own series of cases, which depends only on the seed. All groups get the same time.
const groups = [...Map.groupBy(targets, ({ group }) => group)].map(([name, members]) => ({
  members,
  choose: makeChooser(`${seed} ${name}`),
  ms: 0,
  left: Number(perGroup ?? Infinity),
}))
const failed = new Set<string>()
const end = perGroup === undefined ? performance.now() + Number(minutes) * 60_000 : Infinity
let cases = 0
while (performance.now() < end) {
  const began = performance.now()
  const [group] = groups.filter(({ left }) => left > 0).sort((one, other) => one.ms - other.ms)
  if (group === undefined) break
  group.left--
  const { choose } = group
  const { name, seeds } = choose(group.members)
  const each = { target: name, input: mutate(choose(seeds), choose, choose(seeds)) }
  const problem = failed.has(name) ? undefined : await runner.run(each)
  if (!failed.has(name)) cases++
  group.ms += performance.now() - began
  if (problem === undefined) continue
  failed.add(name)
  const path = join(foundFolder, `${hash('sha256', name + each.input).slice(0, 8)}.json.gz`)
  mkdirSync(foundFolder, { recursive: true })
  writeFileSync(path, gzipSync(JSON.stringify(each)))
  console.log(`fuzz: ${name}: ${problem}\n  saved as ${path}`)
}
console.log(`fuzz: seed ${seed}, ${cases} cases, ${failed.size} failed`)
process.exitCode = failed.size === 0 ? 0 : 1
