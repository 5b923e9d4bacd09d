/** Explains why a prediction is uncertain, and what the user can do about it. */

import { promoteSecondaries } from '@lvs/checks/rules'
import { type Action, elsewhere, fix, orElse } from '@lvs/host/findings'
import { maxTrackers } from '@lvs/host/keepalived-conf'
import type { Doubt } from '@lvs/host/simulation'
import { quoteWord } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem } from '#model/names.ts'
import type { Director } from '#model/parts.ts'
import type { Concern, Problem } from '#model/problem.ts'
import type { ReasonId } from '#rules/concerns.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { adviseReload } from './gaps.ts'
import { adviseUpgrade, cannotPredict, checkLogAccess, findCauseOn } from './sentences.ts'

export type DoubtExplanation = Pick<Concern, 'actions' | 'location'> & { readonly because: string }

function because(text: string, ...actions: readonly Action[]): DoubtExplanation {
  return { because: text, actions: actions.map(elsewhere) }
}

/** Turns a doubt of the VRRP simulation into a sentence and advice. */
export function explainDoubt({ director, kind, subject }: Doubt, cluster: Cluster): DoubtExplanation {
  const findCause = findCauseOn(director)
  switch (kind) {
    case 'silent': {
      const silence = cluster.problems.find(
        problem => problem.host === director && problem.state === 'UNKNOWN',
      )
      return because(
        silence ? describeProblem(silence, cluster, 'short') : `${director} has not reported its roles`,
        ...(silence?.actions ?? [findCause]),
      )
    }
    case 'role unknown':
      return because(`the role of ${subject ?? 'an instance'} on ${director} is unknown`, findCause)
    case 'tracker unseen':
      return because(
        `no log shows whether ${subject ?? 'a tracker'} succeeds on ${director}`,
        adviseReload(director, cluster) ?? checkLogAccess(director),
      )
    // The director's election settings (its candidate) are missing: its agent is too old, or it has too many trackers.
    case 'no candidate': {
      const shorten: string = `Remove trackers: the limit for an instance with its sync group is ${maxTrackers}`
      // Without a description, this host has read the file itself.
      if (cluster.findDirector(director)?.description === undefined)
        return because(`an instance of ${director} has more than ${maxTrackers} trackers`, fix(shorten))
      return because(
        `${director} has not described its trackers`,
        adviseUpgrade(director),
        orElse(fix(shorten)),
      )
    }
    case 'version unknown':
      return because(
        'the result depends on the version of keepalived',
        fix('Use --keepalived-version VERSION'),
      )
    case 'address unknown':
      return because(
        'two directors have the same priority, so their addresses decide',
        fix('Use priorities and weights that never lead to a tie'),
      )
    case 'race':
      return because(
        `the result depends on which timer expires first on ${director}`,
        fix('Use priorities that differ more'),
      )
    case 'secondary':
      return because(
        `if ${subject} is the first address of its subnet on ${director}, the kernel may remove the others with it`,
        fix(promoteSecondaries),
      )
    case 'not modelled':
      return because(`the prediction does not cover ${subject ?? 'a setting'}, which ${director} uses`)
  }
}

/**
 * Returns the concerns that leave every prediction in doubt, because the simulation may start from a wrong state:
 * a configuration is unknown, no agent reports its roles, a director may be missing, or a problem contradicts the simulation.
 * If only copies of keepalived.conf were read (`isFilesOnly`), it returns at most the first serious problem of these files.
 */
export function listGeneralDoubts(cluster: Cluster): Concern[] {
  const { directors, problems, isFilesOnly } = cluster
  const doubt = (director: string, reason: ReasonId, because: string, actions: readonly Action[] = []) =>
    cannotPredict(because, actions, { values: { reason, director } })
  const fromProblem = (problem: Problem) =>
    doubt(problem.host, problem.rule, describeProblem(problem, cluster, 'short'), problem.actions)
  if (isFilesOnly)
    return (
      problems
        // A file that drops packets to a VIP (`arrival`) is no general doubt: path/drops.ts reports that for each service.
        .filter(({ state, breaks }) => state !== 'WARNING' && !breaks?.includes('arrival'))
        .slice(0, 1)
        .map(fromProblem)
    )
  const doubts = directors.flatMap(({ name, description, copy, next, silence, isUp }) => {
    // The director has not sent its configuration, and this host has no `copy`. That only matters if the director may be up.
    if (description === undefined && copy === undefined && isUp.or(true))
      return doubt(name, 'undescribed', describeSilence(name, silence), silence?.hint)
    // `loaded: 'no'`: the files on disk are newer than the loaded ones. `next` is only set if both versions are known.
    if (description?.loaded !== 'no' || next !== undefined) return []
    const because = `keepalived on ${name} has not loaded its edited file, and the loaded one is unknown`
    return doubt(name, 'not loaded', because, [
      fix('Restore the file, run this command, and edit the file again'),
    ])
  })
  const [first] = directors
  const isEachAgentSilent = cluster.situation.directors.every(({ keepalived }) => keepalived === 'unknown')
  if (isEachAgentSilent && first && doubts.length === 0) {
    const { because, actions } = explainDoubt({ director: first.name, kind: 'silent' }, cluster)
    doubts.push(doubt(first.name, 'silent', because, actions))
  }
  // `isAlone`: the only known director uses multicast. `strangers` are unicast peers that belong to no known director.
  for (const { host, isAlone, strangers: [stranger] = [] } of directors.flatMap(
    director => director.origin ?? [],
  )) {
    const because = isAlone
      ? `only ${host} is known, but it may have a standby`
      : `the unicast peer ${stranger} of ${host} does not report its configuration`
    const addOthers = fix('Name all directors', `lvs-checks what-if ${quoteWord(host)} OTHER`)
    if (isAlone || (stranger !== undefined && directors.length === 1))
      doubts.push(doubt(host, 'alone', because, [addOthers]))
  }
  // The variant `adverts` is a fault that drops VRRP adverts. The simulation only covers lost adverts between two directors.
  const lostAdverts = directors.length > 2 ? problems.filter(({ variant }) => variant === 'adverts') : []
  return [...doubts, ...[...problems.filter(contradictsRoles), ...lostAdverts].map(fromProblem)]
}

export function describeSilence(host: string, silence: Director['silence']): string {
  return `${host} does not report its configuration: ${silence?.text ?? 'no answer'}`
}

/**
 * True if a problem breaks what the simulation assumes: that one keepalived runs on a director, and that VIPs follow its roles.
 * `breaks` lists the components that fail: `keepalived` (its processes), or `sole owner` (a second director has the VIP).
 */
export function contradictsRoles({ rule, place, state, breaks = [] }: Problem): boolean {
  const isSerious: boolean = state === 'CRITICAL' || (state === 'WARNING' && breaks.includes('keepalived'))
  if (place !== 'director' || !isSerious) return false
  return breaks.includes('sole owner') || hasTrait(rule, 'contradicts role')
}
