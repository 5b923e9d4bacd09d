import { join } from 'node:path'
import { isNewer } from '../../lib/host/keepalived-conf/version.ts'
import { makeDirectory } from '../support/temporary.ts'
import { probeCases, validCases } from './configurations.ts'
import {
  type ConfigCase,
  type Judged,
  type Judgement,
  type Oracle,
  place,
  startOracle,
} from './keepalived.ts'
import { mutate } from './mutate.ts'
import { unpack } from './packed.ts'
import { sinceCases, valueCases } from './values.ts'

/** Configurations with the messages of one version of keepalived. It needs neither that program nor root. */
export interface Recording extends Pick<Oracle, 'judge'>, Disposable {
  readonly cases: readonly ConfigCase[]
}

/** A case in JSON. It contains its files: tomorrow the same test may change other lines. */
interface Recorded {
  readonly name: string
  readonly main: string
  readonly files: readonly (readonly [path: string, text: string, executable?: true])[]
  readonly judgement: Judgement
}

/** The keepalived of Debian 12. */
const installedVersion = '2.2.7'

/** Asks a keepalived about all configurations of the oracle, and returns its answers. */
export async function recordJudgements(program: string, version: string): Promise<readonly Recorded[]> {
  await using oracle = await startOracle(program)
  // The parser is the same for all versions, and each replayed case takes time. So only the newer ones get all cases.
  const hasAll: boolean = version === installedVersion || !isNewer('2.3.0', version)
  const many = hasAll ? [...mutate(validCases, 16), ...valueCases(3, version)] : []
  const left = [...validCases, ...probeCases, ...sinceCases(), ...many]
  const recorded: Recorded[] = []
  const judge = async (each: ConfigCase, tries: number): Promise<Judged> => {
    const judged = await oracle.judge(each)
    // On a busy machine an answer may take too long. A keepalived that never ends takes too long every time.
    return judged.judgement.signal === 'SIGKILL' && tries > 1 ? judge(each, tries - 1) : judged
  }
  const work = async () => {
    for (let each = left.shift(); each !== undefined; each = left.shift()) {
      const { name, main, files } = each
      const { folder, judgement } = await judge(each, 5)
      recorded.push({
        name,
        main,
        files: [...files].map(([path, { text, executable }]) =>
          executable ? [path, text, executable] : [path, text],
        ),
        judgement: JSON.parse(JSON.stringify(judgement).replaceAll(`${folder}/`, '')),
      })
    }
  }
  await Promise.all([work(), work(), work()])
  const order = (one: Recorded, another: Recorded) => (one.name < another.name ? -1 : 1)
  return recorded.toSorted(order)
}

/** Answers like the keepalived that was recorded. `using` removes its files. */
export function replay(version: string): Recording {
  const recorded = unpack<readonly Recorded[]>(version, 'judgements')
  const root = makeDirectory()
  const judgements = new Map<ConfigCase, Judgement>()
  for (const { name, main, files, judgement } of recorded) {
    const contents = files.map(([path, text, executable]) => [path, { text, executable }] as const)
    judgements.set({ name, main, files: new Map(contents) }, judgement)
  }
  let count = 0
  return {
    cases: [...judgements.keys()],
    judge: async each => {
      const judgement = judgements.get(each)
      if (judgement === undefined) throw new Error(`${each.name} was not recorded`)
      const folder = join(root.path, `case-${++count}`)
      place(folder, each)
      return { folder, judgement }
    },
    [Symbol.dispose]: () => root[Symbol.dispose](),
  }
}

/**
 * The installed keepalived always gives the same answer to the same files. So this oracle starts it only for the cases that
 * its recording lacks, and for those that `isLive` selects.
 */
export async function startRememberingOracle(isLive: (each: ConfigCase) => boolean): Promise<Oracle> {
  const stack = new AsyncDisposableStack()
  const live: Oracle = stack.use(await startOracle())
  const recording: Recording = stack.use(replay(installedVersion))
  const known = new Map(recording.cases.map(each => [describeFiles(each), each]))
  return {
    judge: async each => {
      const recorded: ConfigCase | undefined = known.get(describeFiles(each))
      if (recorded === undefined) return live.judge(each)
      const judged: Judged | undefined = isLive(each) ? await live.judge(each) : undefined
      // On a busy machine, keepalived may exceed its time limit with any file.
      const isUsable = judged !== undefined && judged.judgement.signal !== 'SIGKILL'
      return isUsable ? judged : recording.judge(recorded)
    },
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  }
}

function describeFiles({ main, files }: ConfigCase): string {
  return JSON.stringify([
    main,
    [...files].map(([path, { text, executable }]) => [path, text, executable === true]),
  ])
}
