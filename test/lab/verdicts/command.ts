/** `npm run oracle -- ipvs-verdicts` lets real clients judge `what-if` in the shapes with IPVS. */
import { randomInt } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { buildFolder, buildGuest } from '../machine/build.ts'
import type { Mutation } from '../random-changes/change.ts'
import type { Listed } from '../runner/catalog.ts'
import { judgeVerdict } from '../runner/judge/verdict.ts'
import { play } from '../runner/play.ts'
import { Pool } from '../runner/pool.ts'
import type { Recording } from '../runner/recordings.ts'
import { renderScenario } from '../runner/transcript.ts'
import { type Drawn, drawTrials, forgetsStep } from './draw.ts'
import { judgedByClients } from './scenario.ts'
import { type Result, score } from './score.ts'
import type { Judged } from './topology.ts'
import { weaken } from './weakness.ts'

const usage: string = `npm run oracle -- ipvs-verdicts [COUNT] [--seed N] [--again NUMBER]... [--verbose]

Draws COUNT events, 100 by default. It keeps each recording, so a second call with the same seed only plays the missing ones.
It judges the others again, with today's code. Only the answer for a reload stays as it was recorded.

  --again NUMBER  plays this event again
  --verbose       also prints the right answers`

const { values, positionals } = readOptions(usage, { seed: 'string', again: 'list', verbose: 'flag' }, 1)
const count: number = Number(positionals[0] ?? 100)
const seed: number = Number(values.seed ?? randomInt(1_000_000))
if (!Number.isInteger(seed) || !Number.isInteger(count) || count < 1) {
  console.log(usage)
  process.exit(3)
}
await buildGuest(console.log)
stayOffline()

const folder: string = join(buildFolder, `verdicts-${seed}`)
mkdirSync(folder, { recursive: true })
console.log(`seed ${seed}, with its recordings in ${folder}`)
await using pool = new Pool()

async function judgeTrial({ weakened, ...trial }: Drawn, number: number): Promise<Result | undefined> {
  const file: string = join(folder, `${number}.json`)
  let drawn: Mutation | undefined
  const risk =
    weakened &&
    (async (cluster: Judged): Promise<void> => {
      drawn = await weaken(cluster, weakened.host, weakened.random)
    })
  const scenario = {
    ...judgedByClients({ ...trial, weakness: risk }),
    name: `${number}`,
    file,
  } as unknown as Listed
  try {
    if (!existsSync(file) || values.again?.includes(`${number}`)) {
      const { recording } = await play(pool, scenario, {})
      writeFileSync(file, JSON.stringify({ recording, mutation: drawn }))
    }
  } catch (error) {
    console.log(`${number}: not played: ${scenario.title}: ${error}`)
    return undefined
  }
  const { recording, mutation }: { recording: Recording; mutation?: Mutation } = JSON.parse(
    readFileSync(file, 'utf8'),
  )
  const judged = await judgeVerdict(scenario, recording)
  const { judgement, verdict, harm } = judged
  const changed: string = mutation ? `; on ${weakened?.host}: ${mutation.title ?? mutation.cause}` : ''
  console.log(`${number}: ${judgement} (${verdict}, harm: ${harm}): ${scenario.title}${changed}`)
  if (values.verbose || judgement !== 'right') console.log(await renderScenario(scenario, recording))
  return { ...judged, isHealthy: mutation === undefined && !forgetsStep(trial.event) }
}

const results = await Promise.all((await drawTrials(seed, count)).map(judgeTrial))
const played: Result[] = results.filter(each => each !== undefined)
const { lines, isGood } = score(played)
console.log(lines.join('\n'))
process.exitCode = isGood && played.length === count ? 0 : 1
