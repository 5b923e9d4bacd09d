/** What a prediction has assumed, because nobody could see it. */
import { fitToDirectors } from '../../checks/fit-hints.ts'
import { type Action, elsewhere, fix, runCommand } from '../../core/action.ts'
import type { Gap } from '../../core/gap.ts'
import { joinWords } from '../../core/text.ts'
import type { Gathered } from '../agent/run-check.ts'
import type { Cluster } from './cluster.ts'
import { listUnlogged } from './read-cluster.ts'
import { listTroubles } from './troubles.ts'

/** Each failure asks for them. */
const known = new WeakMap<Gathered, readonly Gap[]>()

export function listGeneralGaps(cluster: Cluster): readonly Gap[] {
  return known.getOrInsertComputed(cluster.facts, () => (cluster.isFilesOnly ? [ofFiles] : findGaps(cluster)))
}

const ofFiles: Gap = {
  subject: 'the hosts',
  reason: 'the prediction assumes that all of them are healthy',
  actions: [],
}

function findGaps({ directors, facts }: Cluster): Gap[] {
  const { views, reports, layout } = facts
  const gap = (subject: string, reason: string, ...actions: Gap['actions']): Gap[] => [
    { subject, reason, actions },
  ]
  const ofDirectors = directors.flatMap(({ name, description, copy }) => {
    const { instances = [], whyNoServices } = views.find(({ host }) => host === name) ?? {}
    const trackers = [...new Set(instances.flatMap(listUnlogged).map(each => each.name))]
    const grant = reports.find(each => each.host === name && each.filterGrant !== undefined)?.filterGrant
    return [
      description === undefined && copy
        ? gap(`the configuration of ${name}`, `the copy ${copy.path} stands for it`)
        : [],
      description?.loaded === 'unknown'
        ? gap(
            `whether ${name} has loaded its files`,
            'they are newer than its keepalived, and no log shows a reload',
          )
        : [],
      trackers.length > 0
        ? gap(
            `the state of ${joinWords(trackers, 3)} on ${name}`,
            'the log shows no failure, but no success either',
            ...adviseReload(name, facts),
          )
        : [],
      grant === undefined
        ? []
        : gap(
            `the packet filter of ${name}`,
            'its agent cannot read it',
            ...(grant ? [runCommand(grant, 'Run there as root')] : []),
          ),
      whyNoServices === undefined ? [] : gap(`the services on ${name}`, whyNoServices),
      // The prediction for a silent director is in doubt anyway.
      instances.length === 0 ? [] : listUnread(name, facts),
    ].flat()
  })
  if (layout.services.length > 0 || layout.vips.length === 0) return ofDirectors
  return [
    ...gap(
      'the services behind the VIPs',
      'none is known',
      fix('Name them in a site file', 'lvs-checks docs site-file'),
    ),
    ...ofDirectors,
  ]
}

/** If the log of this director works, it has lost its old lines. A reload logs the state of each script again. */
export function adviseReload(host: string, facts: Gathered): Action[] {
  const { manager, instances = [] } = facts.views.find(each => each.host === host) ?? {}
  const hasNoLog = listTroubles(facts).some(
    each => each.host === host && (each.rule === 'log-unreadable' || each.rule === 'log-silent'),
  )
  if (hasNoLog || !instances.flatMap(listUnlogged).some(({ kind }) => kind === 'script')) return []
  return fitToDirectors([{ host, manager }], () =>
    fix(`Make keepalived on ${host} log its scripts again`, 'systemctl reload keepalived'),
  )
}

/** A check that has not read or understood a source may have missed a reason why this director cannot serve. */
function listUnread(director: string, facts: Gathered): Gap[] {
  const unknown = listTroubles(facts)
    .filter(({ host, state }) => host === director && state === 'UNKNOWN')
    .map(({ check, sentence, actions }) => ({ subject: `a part of ${check}`, reason: sentence, actions }))
  const unchecked = facts.reports.flatMap(({ host, unchecked = [] }) => (host === director ? unchecked : []))
  return [...Map.groupBy([...unknown, ...unchecked], ({ subject }) => subject).values()].flatMap(same =>
    same.slice(0, 1).map(({ subject, reason, actions }) => ({
      subject: `${subject} on ${director}`,
      reason,
      actions: actions.map(elsewhere),
    })),
  )
}
