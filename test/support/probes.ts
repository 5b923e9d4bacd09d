import { type Outcome, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import type { StateDirectory, StoredText } from '../../lib/host/state/state-directory.ts'

/** A Debian host, whatever system runs the tests. */
export const onDebian: Probes['thisHost'] = async () => ({ family: 'debian', user: 'nagios' })

const nothingKept = async (): Promise<Outcome<never>> => ({ ok: false, kind: 'missing', text: 'no cache' })

/** Probes that all run the same function. */
export function probesThat(act: () => Promise<Outcome<never>>, environment?: () => Outcome<never>): Probes {
  return {
    ping: act,
    tcp: act,
    udp: act,
    udpExchange: act,
    resolve: act,
    http: act,
    command: act,
    findProgram: act,
    readFile: act,
    readFileStart: act,
    readFileEnd: act,
    listDirectory: act,
    configFiles: act,
    describeFile: act,
    describeSpace: act,
    hasReader: act,
    statistics: act,
    match: act,
    store: { write: act, read: act, list: async () => [], remove: async () => undefined },
    monitoringStateDirectories: async () => [],
    thisHost: onDebian,
    environment:
      environment ??
      (name => ({ ok: false, kind: 'missing', text: `the environment variable ${name} is not set` })),
  }
}

/** Probes that all return this failure. */
export function probesThatAnswer(failure: Outcome<never>): Probes {
  return probesThat(
    () => Promise.resolve(failure),
    () => failure,
  )
}

/** Probes that never answer, not even at the deadline. */
export const deafProbes: Probes = {
  ...probesThat(() => new Promise(() => undefined)),
  store: probesThat(nothingKept).store,
}

/** A store in memory. */
export function makeStateDirectory(
  files: Map<string, string> = new Map(),
  savedAt: number = 0,
): StateDirectory {
  return {
    write: async (name, text) => {
      files.set(name, text)
      return success(`/store/${name}`)
    },
    read: async (name, limit) => {
      const text = files.get(name)
      if (!text) return nothingKept()
      return Buffer.byteLength(text) > limit
        ? { ok: false, kind: 'malformed', text: 'too long' }
        : success({ text, time: savedAt })
    },
    list: async prefix =>
      [...files.keys()]
        .filter(name => name.startsWith(prefix))
        .sort()
        .map(name => ({ name, bytes: Buffer.byteLength(files.get(name) ?? '') })),
    remove: async name => void files.delete(name),
  }
}

/** A store in memory that knows when each file was saved. */
export function makeTimedStateDirectory(
  files: Map<string, StoredText>,
  now: () => number = Date.now,
): StateDirectory {
  return {
    write: async (name, text) => {
      files.set(name, { text, time: now() })
      return success(`/store/${name}`)
    },
    read: async name => {
      const found: StoredText | undefined = files.get(name)
      return found === undefined ? nothingKept() : success(found)
    },
    list: async () => [],
    remove: async name => void files.delete(name),
  }
}
