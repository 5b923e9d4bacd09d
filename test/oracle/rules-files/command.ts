/** `npm run oracle -- rules-files` lets the real ipvsadm-restore judge how we read random rules files. */
import { randomInt } from 'node:crypto'
import { readOptions } from '../../../scripts/options.ts'
import { buildGuest } from '../../lab/machine/build.ts'
import { stayOffline } from '../../support/offline.ts'
import { findDifferences } from './compare.ts'
import { makeBoundaryFiles, makeFiles } from './generate.ts'
import { type Loaded, loadFiles } from './load.ts'
import { writeRecording } from './recording.ts'

const usage: string = `npm run oracle -- rules-files [COUNT] [--seed N] [--record]

  --record  keeps the answers of ipvsadm for npm test, also for the limits of all values`

const { values, positionals } = readOptions(usage, { seed: 'string', record: 'flag' }, 1)
const count = Number(positionals[0] ?? 500)
const seed = Number(values.seed ?? process.env.TEST_SEED ?? randomInt(1_000_000))
if (!Number.isInteger(count) || !Number.isInteger(seed))
  throw new Error('COUNT and --seed must be whole numbers')

await buildGuest(console.log)
stayOffline()
const loaded: Loaded[] = await loadFiles([
  ...makeFiles(seed, count),
  ...(values.record ? makeBoundaryFiles() : []),
])
if (values.record) writeRecording(loaded)
let different = 0
for (const each of loaded) {
  const differences: string[] = findDifferences(each)
  if (differences.length === 0) continue
  different++
  const lines: string[] = each.file.split('\n').map((line, at) => `${at + 1}\t${JSON.stringify(line)}`)
  console.log([...differences, ...lines, ''].join('\n'))
}
const stopped: number = loaded.filter(({ stop }) => stop !== undefined).length
const refused: number = loaded.filter(each => each.stop === undefined && each.refused.length > 0).length
console.log(
  `seed ${seed}: ${different} of ${loaded.length} files differ. ipvsadm stopped in ${stopped}, and refused a line of ${refused} others.`,
)
process.exitCode = different === 0 ? 0 : 1
