/** What a prediction has assumed, because nobody could see it. */

import { fitToDirectors } from '../../checks/fit-hints.ts'
import { type Action, daemon, elsewhere, fix, runCommand } from '../../core/action.ts'
import type { Gap } from '../../core/gap.ts'
import { joinWords } from '../../core/text.ts'
import type { Cluster } from '../model/cluster.ts'
import { describeStatement } from '../model/names.ts'
import { listUnlogged } from '../model/situation.ts'

/** Each failure asks for them. */
const known = new WeakMap<Cluster['problems'], readonly Gap[]>()

export function listGeneralGaps(cluster: Cluster): readonly Gap[] {
  return known.getOrInsertComputed(cluster.problems, () =>
    cluster.isFilesOnly ? [ofFiles] : findGaps(cluster),
  )
}

const ofFiles: Gap = {
  subject: 'the hosts',
  reason: 'the prediction assumes that all of them are healthy',
  actions: [],
}

function findGaps(cluster: Cluster): Gap[] {
  const { directors, services, vips } = cluster
  const gap = (subject: string, reason: string, ...actions: Gap['actions']): Gap[] => [
    { subject, reason, actions },
  ]
  const ofDirectors = directors.flatMap(director => {
    const { name, description, copy, whyNoServices, filterGrant: grant } = director
    const instances = director.instances.or([])
    const trackers = [...new Set(instances.flatMap(listUnlogged).map(each => each.name))]

    return [
      description === undefined && copy
        ? gap(`the configuration of ${name}`, `the copy ${copy} stands for it`)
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
            ...adviseReload(name, cluster),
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
      instances.length === 0 ? [] : listUnread(name, cluster),
    ].flat()
  })
  if (services.length > 0 || vips.length === 0) return ofDirectors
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
export function adviseReload(host: string, { findDirector, problems }: Cluster): Action[] {
  const director = findDirector(host)
  const [manager, instances = []] = [director?.manager, director?.instances.or([])]
  const hasNoLog = problems.some(
    each => each.host === host && (each.rule === 'log-unreadable' || each.rule === 'log-silent'),
  )
  if (hasNoLog || !instances.flatMap(listUnlogged).some(({ kind }) => kind === 'script')) return []
  return fitToDirectors([{ host, manager }], () =>
    fix(`Make keepalived on ${host} log its scripts again`, daemon.reload),
  )
}

/** A check that has not read or understood a source may have missed a reason why this director cannot serve. */
function listUnread(director: string, cluster: Cluster): Gap[] {
  const unknown = cluster.problems
    .filter(({ host, state }) => host === director && state === 'UNKNOWN')
    .map(each => ({
      subject: `a part of ${each.check}`,
      reason: describeStatement(each, cluster, true),
      actions: each.actions,
    }))
  const unchecked = cluster.gaps.filter(({ host }) => host === director)
  return [...Map.groupBy([...unknown, ...unchecked], ({ subject }) => subject).values()].flatMap(same =>
    same.slice(0, 1).map(({ subject, reason, actions }) => ({
      subject: `${subject} on ${director}`,
      reason,
      actions: actions.map(elsewhere),
    })),
  )
}
