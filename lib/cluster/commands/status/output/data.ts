/** Renders the result of `lvs-checks status` for programs: as JSON and as Prometheus metrics. */

import { version } from '@lvs/checks/runtime'
import { exitCodes } from '@lvs/plugin'
import { renderFacts, renderPrometheus } from '@lvs/plugin/runner'
import { formatHint, formatPhrase } from '@lvs/plugin/text'
import type { NoFailoverReason } from '#diagnose/missed-failover/reason.ts'
import type { Cluster } from '#model/cluster.ts'
import type { EvidenceEntry } from '#model/evidence/evidence.ts'
import type { Fault } from '#model/fault.ts'
import { aboutOf, hostsOf, type Problem } from '#model/problem.ts'
import { publishDifference } from '#model/settings/sentences.ts'
import { families } from '#report/metrics/families.ts'
import { listClusterSamples } from '#report/metrics/samples.ts'
import { measureCluster } from '#report/rates.ts'
import type { Status } from './status.ts'

/** Renders everything as one JSON object. Its key `facts` is enough to reproduce the result. */
export function renderStatusJson(worst: Status, others?: readonly Status[]): string {
  return `${renderFacts({ ...describeStatus(worst), otherClusters: others?.map(describeStatus) })}\n`
}

/** Returns the JSON of one cluster. docs/reference/json.md documents its keys. */
function describeStatus(status: Status): object {
  const { snapshot, cluster, state, sentence, causes, planned, alarms, remarks, picture, timeline } = status
  const describe = (problem: Problem) => {
    const { rule, variant, state, host, peer, check, text, clients, values, actions } = problem
    const words = { text: formatPhrase(text), hint: formatHint(actions) }
    const about = aboutOf(problem)
    return { rule, variant, state, host, peer, check, ...words, about, clients, values, actions }
  }
  const describeCause = (fault: Fault) => {
    const { sentence, lines, steps, details, rootCause } = status.explain(fault)
    // `stay` says why a VIP does not fail over. `inquiry` has the changed and differing settings that may be the cause.
    const { stay, inquiry } = details
    return {
      sentence,
      explanation: lines,
      state: fault.state,
      rule: fault.cause.rule,
      certainty: rootCause.certainty,
      hosts: hostsOf(fault.alike),
      hurtsUsers: fault.hurtsUsers,
      clients: fault.clients,
      steps: steps.map(({ label, text, kind, command }) => ({ label, text, kind, command })),
      stay: stay && { ...stay, reason: stay.reason && describeReason(stay.reason) },
      suspects: inquiry && [...inquiry.changes, ...inquiry.differences].map(publishDifference),
      statements: fault.alike.map(describe),
      consequences: fault.consequences.map(one => ({
        ...describe(one),
        isCertain: !fault.uncertain.has(one),
      })),
    }
  }
  return {
    cluster: cluster.name,
    version,
    time: new Date(cluster.ended).toISOString(),
    state,
    exitCode: exitCodes[state],
    sentence,
    alarms,
    causes: causes.map(describeCause),
    planned: planned.map(describeCause),
    remarks,
    traffic: measureCluster(cluster),
    evidence: publishEvidence(cluster),
    picture,
    timeline,
    facts: snapshot,
  }
}

function publishEvidence({ evidence, services, vips }: Cluster): object {
  const publish = ([name, entries]: readonly [string, readonly EvidenceEntry[]]) => ({ name, entries })
  return {
    sources: evidence.sources,
    vips: vips.map(({ address }) => publish([address, evidence.ofVip(address)])),
    services: services.map(({ key }) => publish([key, evidence.ofService(key)])),
    websites: [...evidence.websites].map(publish),
    servers: [...evidence.listServers()].map(publish),
  }
}

export function renderStatusMetrics(worst: Status, others: readonly Status[] = []): string {
  const samples = [worst, ...others].flatMap(listClusterSamples)
  return renderPrometheus(samples, families)
}

/**
 * Converts the reason why a VIP does not fail over to its JSON form.
 * The JSON has its own names for these reasons: docs/reference/json.md lists them.
 */
export function describeReason(reason: NoFailoverReason): {
  readonly kind: string
  readonly [key: string]: unknown
} {
  switch (reason.kind) {
    case 'FAULT':
    case 'stopped':
    case 'host down':
      return {
        kind: 'standby-unable',
        standby: reason.director,
        role: reason.kind === 'host down' ? 'down' : reason.kind,
      }
    case 'preempt delay':
      return { kind: 'preempt-delay', standby: reason.director, seconds: reason.seconds }
    case 'tracker ignored':
      return { kind: 'ignored', trackers: reason.trackers }
    case 'weight':
    case 'nopreempt': {
      const { director: standby, holderPriority: master, priority: backup, failing, weight } = reason
      const { trackers, instance, neededWeight, isForeseen } = reason
      // `weight`: the priority of the standby is not above that of the MASTER. `failing` are the trackers that lower it too.
      if (reason.kind === 'weight' && failing.length > 0)
        return { kind: 'standby-fails-too', standby, trackers: failing }
      // A weight of 0 means that the losing instance, another member of the sync group, does not track what has failed.
      const kind = reason.kind === 'weight' && weight === 0 ? 'group-member' : reason.kind
      return { kind, standby, trackers, instance, master, backup, neededWeight, isForeseen }
    }
    default:
      return reason
  }
}
