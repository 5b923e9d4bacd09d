/**
 * Builds the next steps of a fault from the actions of its checks: what to inspect or fix, and on which host.
 * An action is a `fix` or an inspection. `isElsewhere`: its text names its host. `isLasting`: it makes a fix survive a reboot.
 * `isRollout`: it gives the order for changing both directors. `isComparison`: it compares their files.
 * `alike` is the cause of a fault on each host, and `shows` the component that a problem shows to fail.
 */

import { groupAlike } from '@lvs/host/data'
import { type Action, type Hint, mergeHints } from '@lvs/host/findings'
import { joinWords, upperFirst } from '@lvs/plugin/text'
import type { CutOff } from '#diagnose/details.ts'
import { adviseLoading, fitRollout } from '#diagnose/loading.ts'
import { adviseOnPing, adviseOnProxy, listPlacesToInspect } from '#diagnose/places-to-inspect.ts'
import type { Cluster } from '#model/cluster.ts'
import { adviseOnNat } from '#model/evaluate/gateways.ts'
import { adviseOnStaleArp, adviseOnStaleNdp } from '#model/evaluate/stale-neighbours.ts'
import { adviseOnAbsentVip } from '#model/evaluate/standbys.ts'
import { adviseOnStepDown } from '#model/evaluate/stopping-scripts.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { isUnanswered, type PlacedAction, type Problem } from '#model/problem.ts'
import { lowerFirst } from '#predict/sentences.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { OutputLine } from './budget.ts'
import { adviseCutOff } from './cut-off.ts'

/** An action with a label, for a reader who does not know where the check ran. */
export interface NextStep extends Pick<Action, 'kind' | 'command' | 'isRollout'> {
  /** For example `fix it on lvs1` or `next step`. */
  readonly label: string
  /** A command, or a sentence that may end with one. */
  readonly text: string
  /** The text without the command. */
  readonly lead: string
  /** The step as an action of check_lvs_cluster. */
  readonly action: Action
  /** True if the step loads the file that an earlier step has changed. */
  readonly isLoading?: boolean
}

/**
 * Returns the steps for a fault, from the first case that applies:
 * 1. A cause that the evidence contradicts (`isDoubted`), or that has a certain fix, only gets its own actions.
 * 2. Silent hosts that are running (`cutOff`) get a check of the network.
 * 3. An unknown cause, or wrong content without an action, gets places to inspect, unless only one host was checked.
 * 4. Clients without an answer behind NAT get a check of the return path.
 * 5. Otherwise: the actions of the checks, the steps that must follow them, and one for a failure that they may not end.
 */
export function listSteps(fault: Fault, cluster: Cluster, cutOff: CutOff | undefined): NextStep[] {
  const { cause, alike, consequences, uncertain } = fault
  if (cause.isDoubted || cause.hasOwnFix) return listOwnSteps(fault, cluster)
  if (cutOff !== undefined)
    return [makeStep('next step', adviseCutOff(cutOff, cluster.findDirector(cutOff.from)?.addresses), false)]
  const { isOneHost } = cluster
  const lacksHint = cause.shows === 'content' && cause.actions.length === 0
  if ((isUnexplained(cause) || lacksHint) && !isOneHost) {
    const ofNat: PlacedAction[] = adviseOnNat(cause, cluster)
    const places = listPlacesToInspect(alike, cluster, ofNat.length > 0 ? 'then' : 'next step')
    return [
      ...toSteps([...ofNat, ...places]),
      ...adviseOnProxy(cause).map(action => makeStep('or', action, false)),
    ]
  }
  // A server that is known to be silent has no problem with its return path. A problem that shows `answers` only knows that the
  // clients which a director forwards get no response.
  const isServerSilent: boolean = cause.shows !== 'answers' && isUnanswered(cause)
  const ofReturnPath: NextStep[] = isOneHost || isServerSilent ? [] : toSteps(adviseOnNat(cause, cluster))
  // These steps replace those of the check for the real server, which would lack the port, or assume direct routing.
  if (ofReturnPath.length > 0) {
    const withoutFixes = {
      ...cause,
      actions: cause.actions.filter(({ isElsewhere, kind }) => !isElsewhere && kind !== 'fix'),
    }
    const ofDirector =
      withoutFixes.actions.length === 0
        ? []
        : listOwnSteps({ ...fault, cause: withoutFixes, alike: [withoutFixes] }, cluster)
    return [...ofReturnPath, ...ofDirector]
  }
  const steps = listOwnSteps(fault, cluster)
  const unexplained = consequences.filter(
    consequence =>
      uncertain.has(consequence) && (consequence.place === 'service' || consequence.place === 'VIP'),
  )
  // The order of a rollout includes the reload.
  const loading: Action[] = steps.some(({ isRollout }) => isRollout) ? [] : adviseLoading(fault, cluster)
  const further: PlacedAction[] =
    unexplained.length === 0 || isOneHost
      ? []
      : listPlacesToInspect(unexplained, cluster, 'if that does not help,')
  return [
    ...steps,
    ...toSteps([...adviseOnStaleArp(fault, cluster), ...adviseOnStepDown(fault), ...adviseOnStaleNdp(fault)]),
    ...loading.map(action => ({ ...makeStep('then', action, false), isLoading: true })),
    ...toSteps(further.slice(0, 1)),
  ]
}

function toSteps(all: readonly PlacedAction[]): NextStep[] {
  return all.map(([label, action]) => makeStep(label, action, true))
}

/** Returns steps to inspect the failing services. They replace the steps for a finding that is not proven to be the cause. */
export function listStepsForSymptoms({ consequences }: Fault, cluster: Cluster): NextStep[] {
  const seen: Problem[] = consequences.filter(({ place }) => place === 'service')
  return seen.length === 0 ? [] : toSteps(listPlacesToInspect(seen, cluster))
}

/** The most groups of hosts that get steps of their own. */
const maxGroups = 4

/**
 * Turns the actions of the checks into steps. Each host gets those of all its findings, and hosts with the same commands share
 * them. A cause that was found from outside only has one set of actions, without a host in the label.
 */
function listOwnSteps({ cause, alike, consequences, absorbed = [] }: Fault, cluster: Cluster): NextStep[] {
  // If all directors have sent their configuration, this run has compared them, so no step needs to.
  const areCompared =
    cluster.directors.length > 1 && cluster.directors.every(({ origin }) => origin?.from === 'director')
  const isLocal: boolean = isOnItsHost(cause, cluster)
  // A standby whose fault was merged into this one (`absorbed`) has the same change, and needs the same repair.
  const ofStandbys: Problem[] = absorbed.flatMap(fault =>
    fault.cause.values.reason === cause.rule ? fault.alike : [],
  )
  const problems = [
    cause,
    ...[...alike, ...ofStandbys].filter(
      problem => isLocal && problem !== cause && isOnItsHost(problem, cluster),
    ),
  ]
  const hints = [...Map.groupBy(problems, ({ host }) => host)].map(([host, own]) => {
    // A tracked script only shows that a program does not run. Its unit shows why a plain start would fail.
    const ofUnit = consequences.find(
      consequence =>
        cause.shows === 'tracker' &&
        consequence.host === host &&
        consequence.values.unit &&
        consequence.values.error,
    )
    const all: Hint =
      ofUnit?.actions ??
      mergeHints(own.map(problem => adviseOnAbsentVip(problem, cluster) ?? problem.actions))
    // Drop the comparison that this run has made, unless it is the only action.
    const useful: Hint = all.filter(({ isComparison }) => !(isComparison && areCompared))
    return { host, actions: fitRollout(useful.length > 0 ? useful : all, cause.about, cluster) }
  })
  const groups = groupAlike(hints, ({ actions }) => actions.map(({ command }) => command).join())
  const isRepair = ({ kind, command, isElsewhere }: Action) => kind === 'fix' && command && !isElsewhere
  return groups.slice(0, maxGroups).flatMap((group, groupIndex) => {
    const actions: Hint = group[0].actions
    // A further group of hosts only gets steps if it has a command that repairs them.
    if (groupIndex > 0 && !actions.some(isRepair)) return []
    const where = isLocal ? ` on ${joinWords(group.map(({ host }) => host))}` : ''
    return (actions.length > 0 ? actions : adviseOnPing(cause, cluster)).map((action, at) => {
      if (at > 0) return makeStep(labelLaterStep(action), action, false)
      const place = action.isElsewhere ? '' : where
      return makeStep(`${action.kind === 'fix' ? 'fix it' : 'next step'}${place}`, action, place !== '')
    })
  })
}

export function labelLaterStep({ isLasting, isAlternative }: Action): string {
  return isLasting ? 'to keep it' : isAlternative ? 'or' : 'also'
}

/**
 * Builds a step from an action. If the label names a host (`namesHost`), or the action is only a command (`isSelfEvident`), the
 * text of `action` begins with the label.
 */
export function makeStep(label: string, action: Action, namesHost: boolean): NextStep {
  const { kind, command, isSelfEvident, isAlternative, isRollout } = action
  const words = isAlternative ? lowerFirst(action.text) : action.text
  const lead = command === undefined ? words : isSelfEvident ? '' : `${words}: `
  const start = upperFirst(label)
  const labelled = { kind, text: isSelfEvident ? start : `${start}: ${words}`, command }
  const isLabelled = namesHost || (isSelfEvident && !isAlternative)
  return {
    label,
    lead,
    text: lead + (command ?? ''),
    kind,
    command,
    isRollout,
    action: isLabelled ? labelled : action,
  }
}

/**
 * Formats the steps as output lines, such as `fix it on lvs1: systemctl start keepalived`.
 * The kind of a line is its priority if space is short: the first `step`, a `sequel` (a command that completes the first fix),
 * any other `repair`, and last an `option`. A line with `isForStep` is kept together with the first one.
 */
export function listStepLines(
  steps: readonly NextStep[],
  write = ({ label, text }: NextStep): string => `${label}: ${text}`,
): OutputLine[] {
  const lines: OutputLine[] = steps.map((step, at) => {
    const isNeeded: boolean = step.kind === 'fix' && !step.action.isAlternative
    const isSequel: boolean = steps[0]?.kind === 'fix' && step.command !== undefined && !step.action.isLasting
    const later: OutputLine['kind'] = isSequel ? 'sequel' : 'repair'
    return {
      kind: at === 0 ? 'step' : isNeeded ? later : 'option',
      text: write(step),
      command: step.command,
      ...(step.isRollout && { isForStep: true }),
    }
  })
  // An edit (a first step without a command) shares its line with the reload, so that the line limit
  // cannot keep only one of them.
  const loadingAt: number = steps.findIndex(({ isLoading }) => isLoading)
  const [edit, load] = [lines[0], lines[loadingAt]]
  if (edit === undefined || load === undefined || loadingAt === 0 || edit.command !== undefined) return lines
  const stop: string = edit.text.at(-1) === '?' ? '' : '.'
  const text: string = `${edit.text}${stop} ${upperFirst(load.text)}`
  return lines.toSpliced(loadingAt, 1).with(0, { ...load, kind: 'step', text })
}

/**
 * True if the check has found the problem on the host itself, so its actions are for that host.
 * False if it was seen from outside, in a comparison with a `peer`, or if it is about another host (`about.host`).
 */
function isOnItsHost({ rule, place, host, peer, about, check }: Problem, { index }: Cluster): boolean {
  const isOfCluster: boolean = check === 'check_lvs_cluster' && !hasTrait(rule, 'of own host')
  const isOutside = place === 'service' || place === 'monitoring host' || isOfCluster
  return !isOutside && !index.isVip(host) && peer === undefined && about.host === undefined
}
