/** The wording and the advice that several concerns share. */

import { fitToDirectors, type SysctlSetting, setSysctls } from '@lvs/checks/rules'
import { shortenKey } from '@lvs/host/addresses'
import { describeAge, keysOf, type LineMark, undefinedIfEmpty } from '@lvs/host/data'
import {
  type Action,
  addLastingSteps,
  elsewhere,
  fix,
  inspect,
  type ProblemSubjects,
} from '@lvs/host/findings'
import type { PredictedServiceImpact } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { count, joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { nameService } from '#model/names.ts'
import type { Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import type { RuleId } from '#rules/findings.ts'

/** Formats seconds as `0.6 s`, `45 s` or `5 min`. */
export function formatSeconds(seconds: number): string {
  return seconds < 10 ? `${Number(Math.max(0.1, seconds).toFixed(1))} s` : describeAge(seconds)
}

/** Formats a place as `lvs1:/etc/keepalived/keepalived.conf:14`. A copy is on this host, so it needs no host name. */
export function formatPlace(
  { findDirector, ownFiles }: Cluster,
  director: string,
  { file, line }: LineMark,
): string {
  const isThere = findDirector(director)?.description !== undefined && !ownFiles?.has(`${director}:${file}`)
  return `${isThere ? `${director}:` : ''}${file}:${line}`
}

/** Names services as `192.0.2.10:80, 192.0.2.10:53/udp and fwmark 1`, or by their websites. */
export function nameServices(services: readonly Pick<PredictedServiceImpact, 'key' | 'websites'>[]): string {
  const names = services.flatMap(
    ({ key, websites }) => websites ?? shortenKey(key).replace(/^FWM /, 'fwmark '),
  )
  return joinWords(uniq(names), 3)
}

export function aboutServices(
  services: readonly Pick<PredictedServiceImpact, 'key' | 'vip'>[],
  host?: string,
  realServers: readonly string[] = [],
): ProblemSubjects {
  return {
    host,
    vips: uniq(services.flatMap(({ vip }) => vip ?? [])),
    services: uniq(keysOf(services)),
    realServers: undefinedIfEmpty(realServers),
  }
}

export const findCause: Action = inspect('Find the cause', 'lvs-checks status')

/**
 * Returns the steps that set sysctls on all directors, including the one that makes them permanent.
 * A prediction is not a finding, so no reporter adds that step.
 */
export function setOnDirectors(settings: readonly SysctlSetting[], text = 'Run on all directors'): Action[] {
  return addLastingSteps([setSysctls(settings, text)]).map(elsewhere)
}

export const expireTemplates: Action[] = setOnDirectors([['net.ipv4.vs.expire_quiescent_template', 1]])

export function checkDrift(director: string): Action {
  return elsewhere(inspect(`On ${director}, run`, 'check_ipvs_drift'))
}

/** Adapts a command to the container or the unit of keepalived on this director. */
export function fitToHost({ findDirector }: Cluster, host: string, action: Action): Action {
  return fitToDirectors([{ host, manager: findDirector(host)?.manager }], () => action)[0] ?? action
}

export function makeGap(subject: string, reason: string, action?: Action): Gap {
  return { subject, reason, actions: action === undefined ? [] : [action] }
}

/** Builds a concern with the state UNKNOWN. `more` overrides its defaults. */
export function cannotPredict(because: string, actions: readonly Action[], more: Partial<Concern>): Concern {
  const text: string = 'the result is unknown'
  return { ...unpredictable, text, because, actions: actions.map(elsewhere), about: {}, ...more }
}

export function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1)
}

/** Puts "On HOST," before an action, unless its text names a host already (`isElsewhere`). */
export function addHost(action: Action, host: string): Action {
  if (action.isElsewhere) return action
  const text = `On ${host}, ${lowerFirst(action.text)}`
  return elsewhere({ ...action, isSelfEvident: undefined, text })
}

/** The rule and the state of a concern whose result is unknown. */
export const unpredictable = { rule: 'cannot-predict', state: 'UNKNOWN' } as const

/** The rule and the state of a concern whose clients are certain to fail. */
export const serviceFails = { rule: 'service-would-fail', state: 'CRITICAL' } as const

export function adviseUpgrade(hosts: string): Action {
  return fix(`Upgrade nagios-plugins-lvs on ${hosts}`)
}

export function findCauseOn(director: string): Action {
  return inspect(`Find the cause on ${director}`, 'lvs-checks status')
}

export function checkLogAccess(director: string): Action {
  return inspect(`Find out on ${director} why the agent has no log`, 'lvs-checks permissions')
}

export function describeUnknownVipOwner(names: string): string {
  return `the next owner of ${names} is unknown`
}

/** Returns a sentence such as `1 open connection breaks`. */
export function describeBroken(connections: number): string {
  return `${count(connections, 'open connection')} ${plural(connections, 'breaks', 'break')}`
}

/** Names services of the model. `nameServices` names those of the simulation. */
export function joinServices(services: readonly Service[]): string {
  return joinWords(services.map(nameService), 3)
}

/** Lists the real servers that get clients although they are dead or drained. */
export function listWrong(group: readonly PredictedServiceImpact[]): string[] {
  return uniq(group.flatMap(({ wrong = [] }) => wrong))
}

/** The number of services or VIPs that the advice for `failover-tested` names. */
export const maxVouched: number = 4

/** Returns the step that lists services or VIPs as tested in the site file. `how` describes the test. */
export function adviseVouching(how: string, names: readonly string[]): Action {
  const quoted: string[] = names.slice(0, maxVouched).map(each => `"${each}"`)
  return fix(
    `${how}, write into the site file: failover-tested: [${quoted.join(', ')}${names.length > maxVouched ? ', …' : ''}]`,
  )
}

/** Returns the rule, the reason and the advice for a director whose IPVS table is unknown. */
export function explainUnknownTable(
  host: string,
): Required<Pick<Concern, 'because' | 'actions'>> & { rule: RuleId; describe(names: string): string } {
  return {
    rule: 'table-unknown',
    because: `the agent of ${host} has not sent its IPVS table`,
    actions: [checkDrift(host)],
    describe: (names: string): string => `the real servers of ${names} on ${host} are unknown`,
  }
}
