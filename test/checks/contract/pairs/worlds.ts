import { readConfigOf } from '../../../../lib/host/keepalived-conf/read.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { sourceFile, sourcesOf } from '../../../support/config-sources.ts'
import { onDebian, probesThatAnswer } from '../../../support/probes.ts'
import { decode, nameQuestion, readRecordings, routeProbes } from '../../readers/recording.ts'
import type { World } from './observe.ts'

export const missing = failure('missing', 'it does not exist')
export const nothing: Probes = probesThatAnswer(missing)

const recordings = readRecordings()

/** The pids of keepalived in a recording: the parent first. */
export function listKeepalivedPids(title: string): number[] {
  return Object.entries(recordings.get(title) ?? {})
    .filter(([question]) => /^readFile \/proc\/\d+\/stat$/.test(question))
    .flatMap(
      ([, answers]) =>
        /^(\d+) \(keepalived\)/.exec(`${Object(decode(answers.at(-1) ?? '')).value}`)?.[1] ?? [],
    )
    .map(Number)
    .toSorted((one, other) => one - other)
}

/** Records each question without its deadline. Equal questions get the same answer, which is made only once. */
export function worldOf(probes: Probes): World {
  const answers = new Map<string, unknown>()
  return record => {
    const routed = Object.entries<(...asked: unknown[]) => unknown>({ ...probes } as never).map(
      ([probe, ask]) => [
        probe,
        (...asked: unknown[]) => {
          const question = JSON.stringify([probe, ...asked.filter(each => !('signal' in Object(each)))])
          record(question)
          return answers.getOrInsertComputed(question, () => ask(...asked))
        },
      ],
    )
    const read: Probes['store']['read'] = (name, limit) => {
      record('store', name)
      return probes.store.read(name, limit)
    }
    return { ...Object.fromEntries(routed), store: { ...probes.store, read } }
  }
}

/** A keepalived.conf under any name. It is parsed only once. */
export function configOf(text: string, path = '/etc/keepalived/keepalived.conf'): Probes['configFiles'] {
  const files = {
    sources: { ...sourcesOf(text), main: [sourceFile(path, text)] },
    configId: 'lvs1',
    version: '2.2.7',
    diagnostics: [],
  }
  const answer = success({ ...files, read: readConfigOf(files) })
  return async () => answer
}

/**
 * A host of the lab, as test/checks/readers has recorded it.
 * @param titles the situations, of which the first has priority
 * @param texts further files and outputs, by their questions. undefined removes one
 */
export function recordedHost(
  titles: readonly string[],
  texts: Readonly<Record<string, unknown>> = {},
): Probes {
  const answer = (question: string): unknown => {
    if (Object.hasOwn(texts, question)) return texts[question] ?? missing
    const text = titles
      .map(title => recordings.get(title)?.[question]?.at(-1))
      .find(each => each !== undefined)
    const found = Object(text === undefined ? missing : decode(text))
    if (!question.startsWith('configFiles') || !found.ok) return found
    return success({ ...found.value, read: readConfigOf(found.value) })
  }
  const probes = routeProbes(nothing, async (probe, asked) =>
    answer(nameQuestion(probe, asked).replace('/usr/sbin/', '')),
  )
  const { store, environment } = nothing
  return { ...probes, store, monitoringStateDirectories: async () => [], thisHost: onDebian, environment }
}
