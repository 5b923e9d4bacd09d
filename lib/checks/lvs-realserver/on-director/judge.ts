import { describeSkipped, formatLogCommand } from '@lvs/balancers/pools'
import { shortenKey } from '@lvs/host/addresses'
import { fix, inspect, thisHost } from '@lvs/host/findings'
import { isWildcard } from '@lvs/host/network'
import { group, state } from '@lvs/plugin'
import { describeUnmatched } from '@lvs/plugin/runner'
import { formatPhrase, joinWords, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { withoutForecast } from '#advice/forecast.ts'
import type { Finding } from '#findings.ts'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import { describeFirewall } from '#shared/firewall/sentences.ts'
import { reportAwaited } from '#shared/takeover/judge.ts'
import { report as reportConfig } from '../expected/rules.ts'
import type { LocalServerFacts } from '../facts.ts'
import { judgeFirewall } from '../firewall/judge.ts'
import { judgeUnreadableAddresses } from '../interfaces/judge.ts'
import type { RealServerOptions } from '../options.ts'
import type { ClientPathFacts } from '../path/facts.ts'
import { judgePath } from '../path/judge/judge.ts'
import { judgeProgram } from '../proxy/judge/program.ts'
import { aboutTargets } from '../sentences.ts'
import { joinServices, judgeClosedPorts, judgeUnreadableSockets } from '../service/judge.ts'
import { judgeBacklog, judgeQueues } from '../service/judge-queues.ts'
import { report as reportSockets } from '../service/rules.ts'
import {
  isAwaited,
  isUntested,
  listOwnServices,
  type OwnService,
  type ServiceReadiness,
} from './readiness.ts'
import { report } from './rules.ts'

/**
 * Evaluates the services that a director serves itself (--local-service).
 * On a director without the VIP, a problem only reduces redundancy.
 */
export function judgeOnDirector(facts: LocalServerFacts, options: RealServerOptions): Finding {
  const services = listOwnServices(facts)
  const tested = services.filter(service => !isUntested(service))
  const { held = [], standing = [] } = Object.groupBy(tested, ({ isHeld }) => (isHeld ? 'held' : 'standing'))
  const { firewall } = facts
  const unknown = [
    ...judgeUnreadableAddresses(facts),
    ...judgeUnreadableSockets(facts),
    ...(firewall !== 'not asked' && !firewall.ok ? judgeFirewall([], facts, options) : []),
  ]
  // For VIPs that are not here, the results about clients and redirects are dropped: a test connection reaches the other
  // director.
  const asStandby: LocalServerFacts = {
    ...facts,
    redirects: {},
    path: facts.path && { ...facts.path, ways: [], beyond: [], lost: undefined },
  }
  // A standby reports every problem as `standby-unready`. So --state RULE=ok is applied here, while the original rule is known.
  const isExcused = ({ rule }: Finding): boolean =>
    options.state.findLast(each => each.rule === rule)?.state === 'OK'
  const circumstances = {
    held: new Set(held.map(({ key }) => key)),
    unused: new Set(options['unused-pool']),
    isAlone: true,
  } as const
  const problems = [
    ...judgeServices(held, facts, options).map(reportAsVipOwner),
    ...judgeServices(standing, asStandby, options)
      .filter(finding => !isExcused(finding))
      .map(reportAsStandby),
    ...(facts.programs ?? []).flatMap(program => judgeProgram(program, circumstances)),
    ...unknown.map(finding => ({ ...finding, values: { role: 'unknown' as const } })),
    ...judgeAwaited(services.filter(isAwaited), facts),
    ...judgeUntestedServices(services, facts),
  ]
  const extras = { details: [describeFirewall(firewall), ...describeSkipped(facts.programs ?? [])] }
  const text = describeServices(services) || 'the services of this director'
  const pools = facts.programs?.flatMap(({ pools }) => pools.map(({ name }) => name))
  const unmatched = options['unused-pool'].filter(name => !pools?.includes(name))
  const verdict: Finding = problems.length === 0 ? state('OK', text, extras) : group(text, problems, extras)
  return { ...verdict, notes: describeUnmatched('unused-pool', unmatched, 'pool') }
}

/** Reports the services that do not listen on this standby, but may start when their VIP arrives. */
function judgeAwaited(
  services: readonly OwnService[],
  { takeover = {}, sockets }: LocalServerFacts,
): Finding[] {
  const alike = Map.groupBy(services, ({ key }) => JSON.stringify(takeover[key])).values()
  return [...alike].flatMap(same => {
    const evidence = takeover[same[0]?.key ?? '']
    if (evidence === undefined || !sockets?.ok) return []
    const closed = same.map(({ listening }) => listening)
    const about = aboutTargets(closed.map(({ target }) => target))
    const actions = judgeClosedPorts(closed, sockets.value)[0]?.actions
    const lack: string = `nothing listens at ${joinWords(same.map(({ key }) => shortenKey(key)))}`
    return reportAwaited(lack, evidence, { about, actions })
  })
}

/**
 * Reports services that could not be tested. Without the VIP, only keepalived.conf shows whether a port must be open.
 * The sockets of another namespace are hidden.
 */
function judgeUntestedServices(services: readonly OwnService[], facts: LocalServerFacts): Finding[] {
  const unseen = services.filter(({ socket }) => socket === 'unknown')
  const { ownVips = [], ownConfig, ownNamespace, interfaces } = facts
  if (!interfaces.ok) return []
  if (unseen.length === 0)
    return ownConfig === undefined || ownConfig.kind === 'missing'
      ? []
      : [reportConfig('config-unreadable', ownConfig.text, { actions: ownConfig.hint })]
  const names = unseen.map(({ key }) => shortenKey(key))
  const subject = `${withVerb(names, 'was', 'were')} not tested`
  const about = aboutTargets(unseen.map(({ listening }) => listening.target))
  const values = { role: 'untested' }
  if (ownVips.every(({ role }) => role !== 'other namespace')) {
    const text = say`${subject}: ${thisHost} does not have the VIP, and ${ownConfig?.text ?? 'keepalived.conf is unreadable'}`
    const actions = ownConfig?.hint ?? [fix('Name the file with --config')]
    return [reportConfig('config-unreadable', text, { about, values, actions })]
  }
  const command = `ip netns exec ${quoteWord(ownNamespace ?? '')} check_lvs_realserver --local-service ${quoteWord(names.join(','))}`
  const actions = [
    ownNamespace === undefined
      ? fix('Run the check in that namespace')
      : inspect('Run the check there', command),
  ]
  const text = `${subject}: keepalived has its own network namespace`
  return [reportSockets('sockets-unreadable', text, { about, values, actions })]
}

/** Runs the judges of a real server on these services: the path of packets, closed ports, accept queues and the firewall. */
function judgeServices(
  services: readonly OwnService[],
  facts: LocalServerFacts,
  options: RealServerOptions,
): Finding[] {
  const { path, sockets, firewall } = facts
  if (services.length === 0 || sockets?.ok !== true) return []
  const targets = services.map(({ listening }) => listening.target)
  const closed = services.flatMap(({ socket, listening }) => (socket === 'closed' ? listening : []))
  const own = sockets.value.sockets.filter(({ protocol, port, address }) =>
    services.some(
      ({ socket, listening }) =>
        listening.port.protocol === protocol &&
        listening.port.port === port &&
        (socket === 'VIP only'
          ? address === listening.target.vip
          : socket === 'open' && isWildcard({ address })),
    ),
  )
  // check_lvs_director reports IPv6, connection tracking and slow links.
  const others = { ipv6: undefined, conntrack: undefined, slow: undefined }
  const route = judgePath(path && { ...path, ...others, ways: listProvenPaths(path) }, targets)
  const serving = [...route.serving, ...judgeBacklog(path?.rises)]
  const found = [
    ...route.arriving,
    ...judgeClosedPorts(closed, sockets.value),
    ...serving,
    ...(serving.length > 0
      ? []
      : judgeQueues(targets, { ...sockets.value, sockets: own }, path?.rises, false).map(finding =>
          addLoggedError(finding, facts),
        )),
    ...route.leaving,
    ...(firewallIfRead(firewall) ? judgeFirewall(targets, facts, options) : []),
  ]
  return joinServices(
    found.map(finding => ({
      ...finding,
      text: withoutForecast(finding.text),
      about:
        finding.about?.vips === undefined ? { ...finding.about, ...aboutTargets(targets) } : finding.about,
    })),
  )
}

/**
 * Adds the last logged error of the program to a finding.
 * It may show why the program accepts no connections, for example a limit of open files.
 */
function addLoggedError(finding: Finding, { programs = [] }: LocalServerFacts): Finding {
  const program = programs.find(({ services }) =>
    services.some(key => finding.about?.services?.includes(key)),
  )
  if (program?.error === undefined) return finding
  const log: string | undefined = formatLogCommand(program)
  return {
    ...finding,
    text: say`${finding.text}. ${program.name} has logged: ${program.error.text}`,
    actions:
      log === undefined
        ? finding.actions
        : [inspect('Read the whole error', `sudo ${log}`), ...(finding.actions ?? []).slice(0, 1)],
  }
}

/**
 * Returns the client paths, without rp_filter for clients of other networks unless its counter has risen.
 * They may arrive on any interface of a director, so only the counter shows that they are dropped.
 */
function listProvenPaths({ ways: paths, rises }: ClientPathFacts): ClientPathFacts['ways'] {
  if ((rises?.IPReversePathFilter ?? 0) > 0) return paths
  return paths.map(path => (path.isNear ? path : { ...path, rpFilter: undefined }))
}

/**
 * Adapts a finding to the director that holds the VIP.
 * A closed or blocked port affects all clients there: no health check sends them to another server.
 */
function reportAsVipOwner(finding: Finding): Finding {
  const { checksPass: _, blocks, ...values } = finding.values ?? {}
  const isTotal =
    blocks !== undefined || finding.rule === 'service-down' || finding.rule === 'service-not-on-vip'
  return {
    ...finding,
    clients: isTotal ? 'all fail' : finding.clients,
    values: { ...values, blocks, role: 'holder' },
  }
}

function reportAsStandby({ rule, text, about, values, actions }: Finding): Finding {
  return report('standby-unready', say`${thisHost} would not serve after a failover: ${text}`, {
    about,
    values: { ...values, checksPass: undefined, role: 'standby', reason: rule, symptom: formatPhrase(text) },
    actions,
  })
}

const socketStateTexts: Readonly<Record<ServiceReadiness['socket'], string>> = {
  open: 'open',
  'VIP only': 'open',
  forwarded: 'forwarded by the firewall',
  hidden: 'open',
  closed: 'closed',
  'not started': 'not started',
  'name server': 'not started',
  unknown: 'not tested',
}

function describeServices(services: readonly OwnService[]): string {
  const describe = ({ isHeld, socket }: ServiceReadiness): string =>
    `${socketStateTexts[socket]}${isHeld || socket === 'unknown' ? '' : ' on this standby'}`
  return [...Map.groupBy(services, describe)]
    .map(([text, same]) => `${joinWords(same.map(({ key }) => shortenKey(key)))} ${text}`)
    .join(', ')
}
