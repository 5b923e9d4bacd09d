/**
 * With --handover, each result carries the state that its alarms are based on.
 * Icinga 2 copies it to the node that may run the next check.
 */

import type { ClusterOptions } from '#load/options/options.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import { addHandover, packHandover } from '#wire/handover.ts'
import type { AlarmTopic, Occurrence } from '#wire/occurrences.ts'
import { identifyVisit, makeBadTest } from '#wire/website-answers.ts'
import type { WebsiteAnswer, WebsiteRequest } from '#wire/websites.ts'

/**
 * Adds the line for the next node to a result. `term` is when this node has taken the service over.
 * A run without a snapshot lacks it, and repeats the last line.
 */
export function handOver(finding: Finding, cluster: Cluster, { about, handover }: ClusterOptions): Finding {
  if (!handover || about === undefined) return finding
  const { terms, observer, occurrences, websites, usedPools = [], ended } = cluster
  const term: number | undefined = terms?.[about]
  if (term === undefined) return addHandover(finding, handover)
  const visits: readonly WebsiteRequest[] = websites?.visits ?? []
  const packed: string = packHandover({
    occurrences: occurrences
      .filter(occurrence => isNeeded(occurrence, about) && (occurrence.observer ?? observer) === observer)
      .toSorted((one, other) => other.last - one.last),
    answers: visits.filter(makeBadTest(visits, ended)).flatMap(toEntry),
    usedPools,
  })
  return addHandover(finding, { term, packed })
}

/**
 * True if the service for this value of --about must hand over an occurrence (a saved record of what runs have seen).
 * Clients and Redundancy may run on different nodes, so each carries only its own, and never replaces those of the other.
 */
function isNeeded({ kind, alarms, after }: Occurrence, about: AlarmTopic): boolean {
  switch (kind) {
    case 'alarm':
    case 'outage':
    case 'planned':
    case 'unused page':
      return about === 'clients'
    case 'lost server':
    case 'absence':
    case 'downtime':
    case 'fault':
    case 'replica':
      return about === 'redundancy'
    case 'source':
      // Clients needs the sources on which an alarm is based, and Redundancy those that have begun to fail.
      return (about === 'clients' ? alarms : after) !== undefined
    case 'problem':
      // This kind belongs to the changes of the settings, which stay on their node.
      return false
  }
}

function toEntry(visit: WebsiteRequest): [string, WebsiteAnswer][] {
  return visit.answer === undefined ? [] : [[identifyVisit(visit), visit.answer]]
}
