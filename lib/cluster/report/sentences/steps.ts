/** Builds the next steps of a fault from the actions of its checks: what to inspect or fix, and on which host. */

import { adviseNonlocalBind, fitToDirectors, showSnat } from '@lvs/checks/advice'
import { formatLogCommand } from '@lvs/checks/balancers'
import {
  type Action,
  addLastingSteps,
  daemon,
  familyOf,
  fix,
  groupAlike,
  type Hint,
  inspect,
  mergeHints,
  namesOf,
  orderBy,
  type ProblemSubjects,
  repeatFor,
  shortenKey,
  unique,
} from '@lvs/checks/core'
import { formatHint, joinWords, quoteWord, upperFirst } from '@lvs/plugin/text'
import type { CutOff } from '#diagnose/details.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { chooseSsCommand } from '#model/names.ts'
import type { Problem } from '#model/problem.ts'
import { lowerFirst } from '#predict/sentences.ts'
import { hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { OutputLine } from './budget.ts'
import { adviseCutOff } from './cut-off.ts'

/** An action with a label, for a reader who does not know where the check ran. */
export interface NextStep extends Pick<Action, 'kind' | 'command' | 'isRollout'> {
  /** For example `fix it on lvs1` or `look next`. */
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

export function listSteps(fault: Fault, cluster: Cluster, cutOff: CutOff | undefined): NextStep[] {
  const { cause, alike, consequences, uncertain } = fault
  if (cause.isDoubted || cause.hasOwnFix) return listOwnSteps(fault, cluster)
  if (cutOff !== undefined)
    return [makeStep('next step', adviseCutOff(cutOff, cluster.findDirector(cutOff.from)?.addresses), false)]
  const { isOneHost } = cluster
  const lacksHint = cause.shows === 'content' && cause.actions.length === 0
  if ((isUnexplained(cause) || lacksHint) && !isOneHost) {
    const ofNat: NextStep[] = adviseOnNat(cause, cluster)
    const places: NextStep[] = listPlacesToInspect(alike, cluster, ofNat.length > 0 ? 'then' : 'next step')
    return [...ofNat, ...places, ...adviseOnProxy(cause)]
  }
  // A server that is known to be silent has no problem with its return path.
  const isExplained: boolean = cause.shows !== 'answers' && isSilence(cause)
  const ofReturnPath: NextStep[] = isOneHost || isExplained ? [] : adviseOnNat(cause, cluster)
  // Its own step for the real server would lack the port, or assume direct routing.
  if (ofReturnPath.length > 0) {
    const own = {
      ...cause,
      actions: cause.actions.filter(({ isElsewhere, kind }) => !isElsewhere && kind !== 'fix'),
    }
    const ofDirector =
      own.actions.length === 0 ? [] : listOwnSteps({ ...fault, cause: own, alike: [own] }, cluster)
    return [...ofReturnPath, ...ofDirector]
  }
  const steps = listOwnSteps(fault, cluster)
  const open = consequences.filter(
    consequence =>
      uncertain.has(consequence) && (consequence.place === 'service' || consequence.place === 'VIP'),
  )
  return [
    ...steps,
    ...[...adviseOnStaleArp(fault, cluster), ...adviseOnStepDown(fault)].map(([host, action]) =>
      makeStep(`then on ${host}`, action, true),
    ),
    ...adviseOnStaleNdp(fault),
    ...(steps.some(({ isRollout }) => isRollout) ? [] : adviseLoading(fault, cluster)),
    ...(open.length === 0 || isOneHost
      ? []
      : listPlacesToInspect(open, cluster, 'if that does not help,').slice(0, 1)),
  ]
}

/** Returns steps to inspect the failing services. They replace the steps for a finding that is not proven to be the cause. */
export function listStepsForSymptoms({ consequences }: Fault, cluster: Cluster): NextStep[] {
  const seen: Problem[] = consequences.filter(({ place }) => place === 'service')
  return seen.length === 0 ? [] : listPlacesToInspect(seen, cluster)
}

/**
 * Joins the order of `rollOut` with the fix before it, because a notification or the page may show only one step.
 * Omits the order if the directors disagree already, or if only one of them runs keepalived.
 */
function fitRollout(hint: Hint, { vips }: ProblemSubjects, { faults, directors, isOneHost }: Cluster): Hint {
  const [first, second, ...others] = hint
  if (first === undefined || !second?.isRollout) return hint
  const isSplit: boolean = faults
    .flatMap(({ cause, consequences }) => [cause, ...consequences])
    // A log can also show a split brain that has ended.
    .filter(
      ({ shows, breaks, state }) => shows === 'sole owner' && breaks?.includes('VIP') && state !== 'UNKNOWN',
    )
    .some(({ about }) => vips?.some(vip => about.vips?.includes(vip)) ?? true)
  const isAlone: boolean = !isOneHost && directors.filter(({ keepalived }) => keepalived.or(true)).length < 2
  if (isSplit || isAlone) return [first, ...others]
  if (first.command !== undefined) return hint
  return [{ ...first, text: formatHint([first, second]) ?? '', isRollout: true }, ...others]
}

/**
 * Returns the step that loads a corrected keepalived.conf.
 * keepalived reads its file and tests its scripts only at a start or a reload.
 */
function adviseLoading({ cause, alike }: Fault, { directors }: Cluster): NextStep[] {
  const { check, rule, state, actions } = cause
  const isChange: boolean = isMistakeInFile(check, rule) && state !== 'UNKNOWN' && actions[0]?.kind === 'fix'
  // A later command among its own actions loads the file. For a difference of two directors, any command does.
  if (
    !isChange ||
    actions.slice(cause.peer === undefined ? 1 : 0).some(({ kind, command }) => kind === 'fix' && command)
  )
    return []
  const hosts: string[] = alike.flatMap(({ host, peer }) => [host, peer ?? []].flat())
  // A running keepalived has the clients, so its step comes first.
  const changed = directors
    .filter(({ name }) => hosts.includes(name))
    .toSorted(orderBy(each => !each.keepalived.or(true)))
  return [...Map.groupBy(changed, ({ keepalived }) => keepalived.or(true))].flatMap(([isRunning, same]) =>
    fitToDirectors(
      same.map(({ name, manager }) => ({ host: name, manager })),
      names => fix(`Load the change on ${names}`, isRunning ? daemon.reload : daemon.start),
    ).map(action => ({ ...makeStep('then', action, false), isLoading: true })),
  )
}

const maxGroups = 4

/**
 * Turns the actions of the checks into steps.
 * Each host gets those of all its findings, and hosts with the same commands share them.
 */
function listOwnSteps({ cause, alike, consequences, absorbed = [] }: Fault, cluster: Cluster): NextStep[] {
  const areCompared =
    cluster.directors.length > 1 && cluster.directors.every(({ origin }) => origin?.from === 'director')
  const isLocal: boolean = isOnItsHost(cause, cluster)
  // A standby with the same change needs the same repair.
  const ofStandbys: Problem[] = absorbed.flatMap(fault =>
    fault.cause.values.reason === cause.rule ? fault.alike : [],
  )
  const same = [
    cause,
    ...[...alike, ...ofStandbys].filter(
      problem => isLocal && problem !== cause && isOnItsHost(problem, cluster),
    ),
  ]
  const hints = [...Map.groupBy(same, ({ host }) => host)].map(([host, own]) => {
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
    const useful: Hint = all.filter(({ isComparison }) => !(isComparison && areCompared))
    return { host, actions: fitRollout(useful.length > 0 ? useful : all, cause.about, cluster) }
  })
  const groups = groupAlike(hints, ({ actions }) => actions.map(({ command }) => command).join())
  const isRepair = ({ kind, command, isElsewhere }: Action) => kind === 'fix' && command && !isElsewhere
  return groups.slice(0, maxGroups).flatMap((group, number) => {
    const actions: Hint = group[0].actions
    if (number > 0 && !actions.some(isRepair)) return []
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
 * Builds a step from an action. `namesHost` says that the label names a host.
 * Otherwise the label adds nothing to a whole sentence.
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

/** Formats the steps as output lines, such as `fix it on lvs1: systemctl start keepalived`. */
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
  // An edit shares its line with the reload, so that the line limit cannot keep one without the other.
  const at: number = steps.findIndex(({ isLoading }) => isLoading)
  const [edit, load] = [lines[0], lines[at]]
  if (edit === undefined || load === undefined || at === 0 || edit.command !== undefined) return lines
  const stop: string = edit.text.at(-1) === '?' ? '' : '.'
  const text: string = `${edit.text}${stop} ${upperFirst(load.text)}`
  return lines.toSpliced(at, 1).with(0, { ...load, kind: 'step', text })
}

/** True if the check has found the problem on the host itself, not from outside. */
function isOnItsHost({ rule, place, host, peer, about, check }: Problem, { index }: Cluster): boolean {
  const isOfCluster: boolean = check === 'check_lvs_cluster' && !hasTrait(rule, 'of own host')
  const isOutside = place === 'service' || place === 'monitoring host' || isOfCluster
  return !isOutside && !index.isVip(host) && peer === undefined && about.host === undefined
}

/** True if nothing has answered the connection of a test request. */
function isSilence({ rule, values }: Problem): boolean {
  return (values.reason ?? rule) === 'no-answer' && values.isConnected !== true
}

/**
 * Returns the steps to check the return path of a NAT service. Health checks pass without a return path.
 * No agent can see SNAT, and the agents behind NAT are often out of reach.
 */
function adviseOnNat(problem: Problem, cluster: Cluster): NextStep[] {
  const { rule, shows, values, services, servers: named } = problem
  const [service] = services ?? []
  const servers = service?.servers.filter(({ method, isSorry }) => method === 'NAT' && !isSorry) ?? []
  const [holder] = cluster.findVip(service?.vip).holders
  // If only the port of the response is wrong, the problem names no server.
  const isUnheard: boolean =
    shows === 'answers' || (rule === 'wrong-source' && named !== undefined) || isSilence(problem)
  // A real server that fails a direct connection has no problem with its return path.
  if (servers.length === 0 || holder === undefined || !isUnheard || values.direct) return []
  const hosts: string[] = [...(named ?? new Set(servers.map(({ address }) => cluster.index.nameOf(address))))]
  const route = inspect(`With NAT, the answers must pass ${holder}. Check the gateway`, 'ip route')
  const snat = inspect('If it should use SNAT or MASQUERADE, check both settings', showSnat)
  return [
    makeStep(`next step on ${joinWords(hosts, 3)}`, route, true),
    makeStep(`then on ${holder}, as root`, snat, true),
  ]
}

/**
 * Suggests the option for the PROXY protocol if all connections break off.
 * A server closes each connection that lacks the header it expects, and keepalived cannot send the header either.
 */
function adviseOnProxy({ clients, rule, values, services }: Problem): NextStep[] {
  const [service] = services ?? []
  if (service === undefined || service.sendsProxyHeader || service.question !== undefined) return []
  const asksForPage = service.servers.some(({ port, checks = [] }) =>
    checks.some(check => check.page !== undefined && (check.port || port) === port),
  )
  if (asksForPage || clients !== 'all fail' || (values.reason ?? rule) !== 'broken-off') return []
  const text: string =
    'If its clients send the PROXY protocol, add proxy-protocol: 1 to its options in the site file'
  return [makeStep('or', inspect(text), false)]
}

/** Returns an action for a real server whose finding has none, as with a host that is slow, or behind a router. */
function adviseOnPing({ place, host }: Problem, { realServers }: Cluster): Action[] {
  if (place !== 'real server') return []
  const address = realServers.find(({ name }) => name === host)?.addresses[0] ?? host
  return [
    inspect(`Check whether ${host} is running, and how fast a director reaches it`, `ping -c 5 ${address}`),
  ]
}

type PlaceToInspect = readonly [where: string, command: string, words?: string]

/** Lists the steps for a failure without a known cause. Each step shows something that this run has not seen. */
function listPlacesToInspect(failing: readonly Problem[], cluster: Cluster, first = 'next step'): NextStep[] {
  const { index, findVip } = cluster
  // On these hosts, root would see more.
  const unexamined = new Set(
    [...cluster.directors, ...cluster.realServers].flatMap(({ name, agent, filterGrant }) =>
      agent.or(false) && filterGrant === undefined ? [] : name,
    ),
  )
  const [vip = failing[0]?.host ?? ''] = failing[0]?.vips ?? []
  const [service] = failing[0]?.services ?? []
  const holding = findVip(vip).holders
  const directors = holding.length > 0 ? holding : namesOf(cluster.directors)
  const servers = unique(
    failing.flatMap(({ services = [] }) => [...services].flatMap(service => index.serversOf(service))),
  )
  const on = (hosts: readonly string[]) => `on ${joinWords(hosts, 3)}, as root`
  const isLocal = service !== undefined && service.scheduler === undefined
  // The program of a real server that answers a direct request is not the cause of silence.
  const isCleared = (name: string): boolean =>
    failing.slice(0, 1).some(isSilence) &&
    service?.servers.some(
      server => index.nameOf(server.address) === name && service.findDirect(server)?.answers,
    ) === true
  const serving = isLocal ? directors : servers.filter(name => !isCleared(name))
  const sockets = service && chooseSsCommand(service) + (isLocal ? ` sport = :${service.port}` : '')
  const own = cluster
    .findDirector(directors[0])
    ?.programs.find(program => service && program.services.includes(service.key))
  const log: string | undefined = own && formatLogCommand(own)
  const program: PlaceToInspect[] =
    log !== undefined
      ? [[on(serving), log, `Read the log of ${own?.name}`]]
      : sockets && serving.length > 0
        ? [[on(serving), sockets, 'Find the program, and read its log']]
        : []
  // A wrong response proves that the network path works.
  if (failing[0]?.shows === 'content' && program.length > 0) return makeSteps(program, first)
  const examine = isLocal
    ? `lvs-checks check_lvs_realserver --local-service ${quoteWord(shortenKey(service.key))} --firewall`
    : 'lvs-checks status'
  const unseen = [directors, servers]
    .map(hosts => hosts.filter(name => unexamined.has(name)))
    .flatMap((hosts): PlaceToInspect[] => (hosts.length === 0 ? [] : [[on(hosts), examine]]))
  const packets = `host ${vip}${service?.port === undefined ? '' : ` and port ${service.port}`}`
  const watch: PlaceToInspect = [
    on(directors),
    `tcpdump -ni any ${packets}`,
    'Watch whether requests arrive and answers leave',
  ]
  // With IPVS, a refusal may come from the director or from a real server.
  return makeSteps([...unseen, ...(isLocal ? [...program, watch] : [watch, ...program])], first)
}

function makeSteps(places: readonly PlaceToInspect[], first: string): NextStep[] {
  return places.map(([where, command, words], at) =>
    makeStep(
      `${at === 0 ? first : 'then'} ${where}`,
      words === undefined ? { ...inspect('Run', command), isSelfEvident: true } : inspect(words, command),
      true,
    ),
  )
}

/**
 * Advises ip_nonlocal_bind if the service of a standby is down, and the VIP owner shows that it listens on the VIP itself.
 * The standby cannot find the files of every program that has failed to start.
 */
function adviseOnAbsentVip(problem: Problem, { findVip, findDirector, settings }: Cluster): Hint | undefined {
  const { host, values, actions, services = [] } = problem
  if (values.role !== 'standby' || !hasTrait(values.reason, 'no socket')) return undefined
  if (values.unit !== undefined || 'listensOn' in values || actions[0]?.command !== undefined)
    return undefined
  const sysctls = settings.read(settings.of(host).sections.find(({ kind }) => kind === 'sysctl')) ?? []
  const isForbidden = (vip: string): boolean =>
    sysctls.some(({ name, value }) => name === `net.ipv${familyOf(vip)}.ip_nonlocal_bind` && value === '0')
  const vips: string[] = [...services].flatMap(({ key, vip }) => {
    const held = findDirector(findVip(vip).holders[0])?.sockets.find(socket => socket.key === key)
    return vip !== undefined && held?.socket === 'VIP only' && isForbidden(vip) ? vip : []
  })
  return vips.length === 0 ? undefined : addLastingSteps([adviseNonlocalBind(vips, undefined)])
}

/** Returns the start of each keepalived that a dead service has stopped. It does not return with the service. */
function adviseOnStepDown({ cause, consequences }: Fault): [host: string, action: Action][] {
  if (!hasTrait(cause.rule, 'no socket')) return []
  return consequences.flatMap(({ rule, shows, host, actions: [start] }) =>
    shows === 'keepalived' && hasTrait(rule, 'absence') && start !== undefined ? [[host, start]] : [],
  )
}

/**
 * Returns an arping action for each VIP owner.
 * Routers and clients keep the MAC of a real server that has answered for a VIP, also after its fix.
 */
function adviseOnStaleArp(
  { cause, consequences }: Fault,
  { findVip }: Cluster,
): [host: string, action: Action][] {
  if (cause.place !== 'real server' || !cause.breaks?.includes('sole owner')) return []
  const taken = consequences
    .filter(({ shows }) => shows === 'address' || shows === 'sole owner')
    .flatMap(({ host, vips = [], values: { interface: device } }) =>
      device === undefined ? [] : [...vips].map(vip => ({ host, vip, device: `${device}` })),
    )
    .filter(({ host, vip }) => familyOf(vip) === 4 && findVip(vip).holders.includes(host))
  return [...Map.groupBy(taken, ({ host }) => host)].map(([host, own]) => {
    const commands: string[] = [...Map.groupBy(own, ({ device }) => device)].map(([device, same]) =>
      repeatFor(
        unique(same.map(({ vip }) => quoteWord(vip))),
        vip => `arping -U -c 2 -I ${quoteWord(device)} ${vip}`,
      ),
    )
    return [host, fix('Correct the ARP caches of routers and clients', commands.join('; '))]
  })
}

/** Returns the same step for IPv6. No usual program sends an unsolicited neighbour advertisement. */
function adviseOnStaleNdp({ cause: { place, breaks, about } }: Fault): NextStep[] {
  const vips: string[] = about.vips?.filter(vip => familyOf(vip) === 6) ?? []
  if (place !== 'real server' || !breaks?.includes('sole owner') || vips.length === 0) return []
  const action = fix(
    'Remove the old entry',
    repeatFor(vips.map(quoteWord), vip => `ip neigh flush to ${vip}`),
  )
  return [makeStep('then on routers and clients', action, true)]
}
