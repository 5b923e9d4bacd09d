/**
 * Feeds changed fixtures to every parser and every check. A case fails if it throws, breaks the output, or needs too much
 * time or memory for its size. It is saved then, and fuzz.test.ts repeats it from then on.
 */
import { hash, randomInt } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { gzipSync } from 'node:zlib'
import { makeChooser, mutate } from './mutate.ts'
import { startRunner } from './runner.ts'
import { foundFolder } from './target.ts'

const {
  values: { seed, only, to },
  positionals: [minutes = '1'],
} = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(1e9)) },
    only: { type: 'string', default: '' },
    to: { type: 'string', default: foundFolder },
  },
})

using runner = await startRunner()
const targets = runner.targets.filter(({ name }) => name.includes(only))
if (!(Number(minutes) > 0) || targets.length === 0) {
  console.error('usage: npm run fuzz -- MINUTES [--seed NUMBER] [--only PART-OF-A-TARGET] [--to FOLDER]')
  process.exit(2)
}
console.log(
  `fuzz: seed ${seed}, ${targets.length} targets. To repeat it: npm run fuzz -- ${minutes} --seed ${seed}`,
)

// Each group has its own series of cases, which depends only on the seed. All groups get the same time.
const groups = [...Map.groupBy(targets, ({ group }) => group)].map(([name, members]) => ({
  members,
  choose: makeChooser(`${seed} ${name}`),
  ms: 0,
}))
const failed = new Set<string>()
const end = performance.now() + Number(minutes) * 60_000
let cases = 0
while (performance.now() < end) {
  const began = performance.now()
  const group = groups.reduce((least, each) => (each.ms < least.ms ? each : least))
  const { choose } = group
  const { name, seeds } = choose(group.members)
  const each = { target: name, input: mutate(choose(seeds), choose, choose(seeds)) }
  const problem = failed.has(name) ? undefined : await runner.run(each)
  if (!failed.has(name)) cases++
  group.ms += performance.now() - began
  if (problem === undefined) continue
  failed.add(name)
  const path = join(to, `${hash('sha256', name + each.input).slice(0, 8)}.json.gz`)
  mkdirSync(to, { recursive: true })
  writeFileSync(path, gzipSync(JSON.stringify(each)))
  console.log(`fuzz: ${name}: ${problem}\n  saved as ${path}`)
}
console.log(`fuzz: seed ${seed}, ${cases} cases, ${failed.size} failed`)
process.exitCode = failed.size === 0 ? 0 : 1
