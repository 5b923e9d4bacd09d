/**
 * `status` and `Redundancy` know each "not safe" that `what-if` derives from the same snapshot, unless it only follows
 * from a downtime, a reported fault or the design of the cluster.
 *
 * The product does not decide what follows from a fault. The law adds a weakness to a recording: a "not safe" that is new
 * then follows from that weakness, whatever faults the recording has.
 */

import type { Concern } from '../../../lib/cluster/model/problem.ts'
import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { Law, Trial } from './support/law.ts'
import { Output, readMail } from './support/output.ts'
import { makeProblem, replaceKey } from './support/snapshots.ts'
import {
  lightenScripts,
  mistypeProcess,
  removeDefaultRoute,
  removeHealthChecks,
} from './support/weaknesses.ts'

type Change = (snapshot: Snapshot) => Snapshot

const weaknesses: Readonly<Record<string, Change>> = {
  'light scripts': lightenScripts,
  'no health checks': removeHealthChecks,
  'a mistyped process': mistypeProcess,
  'no default route': removeDefaultRoute,
}

/** None of these repairs a weakness. The law adds them to healthy recordings. */
const distractions: Readonly<Record<string, Change>> = {
  'a stopped third director': addStoppedDirector,
  'a third director in maintenance': snapshot => ({ ...addStoppedDirector(snapshot), planned: [third] }),
  'a standby in maintenance': snapshot => ({
    ...snapshot,
    planned: snapshot.layout.directors.slice(-1).map(({ name }) => name),
  }),
  'a notify script': snapshot =>
    replaceKey(snapshot, 'candidate', (candidate: object) => ({
      notify: { keyword: 'notify_master', program: '/usr/local/bin/send-mail' },
      ...candidate,
    })),
}

export const knownRisks: Law = {
  title: '8: status and Redundancy know each "not safe" of what-if',
  needs: [],
  always: ['incidents/healthy-haproxy/before/status'],
  minTrials: {
    'no health checks': [2, 500],
    'light scripts': [2, 200],
    'a mistyped process': [2, 200],
    'no default route': [2, 200],
  },
  *tryOn(recorded, { dice, isAlways }) {
    const { snapshot, status } = recorded
    // A run without time predicts nothing, but what-if takes that time.
    if (snapshot.isLate || snapshot.isOnlyConfiguration) return
    const known: Map<string, string> = listUnsafe(recorded)
    const isHealthy: boolean = status.causes.length === 0 && !snapshot.planned?.length
    if (isHealthy) yield* demandKnown('as recorded', recorded, known)
    for (const [weakness, weaken] of dice.choose(Object.entries(weaknesses), isAlways ? 4 : 2)) {
      const weakened: Snapshot = weaken(snapshot)
      const output = new Output(weakened)
      const added = new Map([...listUnsafe(output)].filter(([kind]) => !known.has(kind)))
      yield* demandKnown(weakness, output, added)
      if (!isHealthy || added.size === 0 || snapshot.layout.directors.length !== 2) continue
      for (const [distraction, distract] of dice.choose(Object.entries(distractions), isAlways ? 4 : 1))
        yield* demandKnown(`${weakness} beside ${distraction}`, new Output(distract(weakened)), added)
    }
  },
}

/** Returns the kinds of "not safe" in `what-if`, each with its rule. */
function listUnsafe({ views, problems }: Output): Map<string, string> {
  const faults: unknown[] = ['stopped', 'host down', 'FAULT', ...problems.map(({ rule }) => rule)]
  // A server is only the last one while another one is broken or drained.
  const isExcused = ({ rule, isByDesign, values }: Concern): boolean =>
    isByDesign === true || faults.includes(values?.reason) || rule === 'no-server-would-remain'
  return new Map(
    views.failures
      .flatMap(({ concerns }) => concerns)
      .filter(concern => concern.state === 'CRITICAL' && !concern.values?.isPresent && !isExcused(concern))
      .map(({ rule, values }) => [`${rule} ${values?.reason ?? values?.cause ?? ''}`.trim(), rule]),
  )
}

function* demandKnown(kind: string, output: Output, unsafe: Map<string, string>): Generator<Trial> {
  if (unsafe.size === 0) return
  const { views, redundancy, status, snapshot } = output
  const shown: unknown[] = views.metrics.flatMap(({ name, labels }) =>
    name === 'lvs_cluster_weakness_info' ? labels.rule : [],
  )
  const alarms: string[] = [...(readMemory(redundancy.memory ?? '')?.seen.keys() ?? [])]
  // Only work on a director that takes part in the failover may delay the alarm.
  // The alarm about a mistake in a waiting edit takes the place of the sentence that says so.
  const hasFaultyEdit: boolean =
    redundancy.state !== 'OK' && snapshot.sources?.some(({ description }) => description?.edited) === true
  const isWaiting: boolean =
    !kind.includes('third director') && (hasFaultyEdit || /no alarm yet: if /i.test(readMail(redundancy)))
  for (const [name, rule] of unsafe)
    yield {
      kind,
      subject: `${name}, beside ${status.causes.map(cause => cause.rule).join(', ') || 'no fault'}`,
      demands: {
        // The metric names the rule, but it waits like the alarm.
        'status shows it': (isWaiting || shown.includes(rule)) && /^not safe: /m.test(views.text),
        'Redundancy alarms, or says that it waits':
          isWaiting || alarms.some(key => key.includes(`weakness ${rule}`)),
      },
    }
}

const third: string = 'lvs-spare'

/** Adds a director with the configuration of the last one, but with a lower priority. Its keepalived is stopped. */
function addStoppedDirector(snapshot: Snapshot): Snapshot {
  const { layout, sources = [], origins = [], views, reports } = snapshot
  const addresses: string[] = ['192.0.2.249']
  const lower = (priority: number | object): unknown =>
    typeof priority === 'number' ? priority - 1 : priority
  const source = replaceKey(sources.slice(-1), 'priority', lower).map(each => ({
    ...each,
    name: third,
    description: each.description && { ...each.description, hostName: third, addresses },
  }))
  const problems = [makeProblem('keepalived-not-running', 'CRITICAL', 'keepalived is not running')]
  const observed = { keepalivedRuns: false }
  return {
    ...snapshot,
    layout: { ...layout, directors: [...layout.directors, { name: third, addresses }] },
    sources: [...sources, ...source],
    origins: [...origins, ...origins.slice(-1).map(each => ({ ...each, host: third }))],
    views: [...views, { host: third, instances: [] }],
    reports: [
      ...reports,
      {
        host: third,
        check: 'check_lvs_director',
        target: '',
        state: 'CRITICAL',
        problems,
        observed,
        metrics: [],
      },
    ],
  }
}
