import type { Outcome } from '../../lib/probe/outcome.ts'
import type { Probes } from '../../lib/probe/probes.ts'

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
    http: act,
    command: act,
    findProgram: act,
    readFile: act,
    readFileStart: act,
    readFileEnd: act,
    listFolder: act,
    configFiles: act,
    describeFile: act,
    describeSpace: act,
    hasReader: act,
    match: act,
    remember: act,
    recall: act,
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
  remember: nothingKept,
  recall: nothingKept,
}
