import { type Checks, checkOf } from '@lvs/objects/plan'
import { narrowToHost, type Site } from '@lvs/objects/site'
import {
  type Directives,
  define,
  listNotes,
  minutes,
  nagiosArgument,
  nagiosText,
  renderDependency,
  renderNagiosCall,
  renderNagiosContacts,
  renderNagiosHost,
  renderNagiosTemplates,
} from '@lvs/objects/write'
import { renderLine } from '@lvs/plugin/runner'
import { writeSharing } from '#load/options/sharing.ts'
import type { ClusterPlan, ClusterService, PlanAlarmServices, PlanReminder } from '#load/plan/cluster-plan.ts'
import { noFurtherAlarm } from '#report/notifications/numbered.ts'
import { listAgentHosts } from '../agents.ts'
import { chooseCalls } from './relay.ts'

/** The command for NRPE agents, beside those of the checks. */
export const nagiosAgentCommands = `# Runs a command of an NRPE agent, or asks for its version. A timeout is UNKNOWN.
define command {
    command_name    lvs_nrpe
    command_line    $USER1$/check_nrpe -H '$HOSTADDRESS$' -t '$ARG2$:UNKNOWN' -p '$ARG1$' $ARG3$
}
`

/**
 * The objects of a cluster for Nagios Core 3 and 4.
 * @throws RangeError for a text that Nagios cannot read
 */
export function renderNagios(plan: ClusterPlan, site: Site, checks: Checks): string {
  const callOf = chooseCalls(plan, site, checks)
  const prefix = `lvs-${site.cluster}`
  return [
    ...renderNagiosContacts(site),
    // `false`: the templates turn notifications off. The services that notify turn them on again.
    ...renderNagiosTemplates(site, prefix, false),
    ...plan.groups.map(({ kind, name, alias }) => {
      const type = kind === 'hosts' ? 'hostgroup' : 'servicegroup'
      return define(type, { [`${type}_name`]: name, alias: nagiosText(alias) })
    }),
    // The user's own configuration already defines a host that `exists`.
    ...plan.hosts
      .filter(({ exists }) => !exists)
      .map(host => renderNagiosHost(host, prefix, renderNagiosCall(host.call, checks))),
    ...plan.services.map(service =>
      renderService({ ...service, call: callOf(service) }, narrowToHost(service.host, site), checks),
    ),
    ...renderDependencies(plan),
    ...(plan.whole === undefined ? [] : renderClusterServices(plan.whole, plan, site, checks)),
  ].join('\n')
}

/**
 * Renders the services for the whole cluster. Their host is always up, so nothing suppresses their alarms.
 * `service` only shows the state. The services in `plan.questions` notify: first Clients, then Redundancy.
 * Each has a main service, and then numbered ones that notify about a new problem during its alarm.
 * The host check is their watchdog. It runs as often as the numbered services, if Nagios allows that.
 * Its command is not in the shared file of commands, because an older version may write that file for another cluster.
 */
function renderClusterServices(
  service: ClusterService,
  plan: ClusterPlan,
  site: Site,
  checks: Checks,
): string[] {
  const { cluster } = site
  const [clients, numbered] = plan.questions[0]?.services ?? []
  const watchdogs: string[] = plan.questions.flatMap(({ services: [main] }) =>
    main === undefined ? [] : renderWatchdog(main, clients?.interval),
  )
  const command = {
    command_name: `lvs-${cluster}-up`,
    command_line: nagiosText(
      `${watchdogs.join('')}echo The service ${service.name} shows the state of the cluster`,
    ),
  }
  const host = {
    use: `lvs-${cluster}-host`,
    host_name: service.host,
    alias: `LVS ${cluster}`,
    check_command: command.command_name,
    check_interval: minutes(Math.max(hostCacheSeconds, numbered?.interval ?? 0)),
    // A template of the user may have parents. From 4.5.9, Nagios sends nothing for this host while they are down.
    parents: 'null',
    notifications_enabled: 0,
  }
  // --downtimes uses the macros of this group. A macro for one host fails if its name contains a colon, as an IPv6 address does.
  const hostGroup = {
    hostgroup_name: `lvs-${cluster}-servers`,
    alias: `LVS ${cluster}: directors and real servers`,
    members: listAgentHosts(plan).join(','),
  }
  const downtimes = `--downtimes '$HOSTDOWNTIME:${hostGroup.hostgroup_name}:,$ $HOSTNAME:${hostGroup.hostgroup_name}:,$'`
  const render = (
    service: ClusterService | undefined,
    more: Directives,
    macros: readonly string[],
  ): string[] => (service === undefined ? [] : [renderService(service, site, checks, more, macros)])
  return [
    define('command', command),
    define('host', host),
    define('hostgroup', hostGroup),
    ...render(service, { notifications_enabled: 0 }, [downtimes]),
    // UNKNOWN sends no notification: a director that does not respond has an alarm of its own.
    ...render(plan.configuration, { notification_options: 'w,c,r' }, []),
    ...render(plan.failover, { notification_options: 'w,r' }, [downtimes]),
    ...plan.questions.flatMap(question => renderQuestion(question, downtimes, site, checks)),
    ...(plan.certificates === undefined ? [] : [renderReminder(plan.certificates, site, checks)]),
  ]
}

/** The default of cached_host_check_horizon. Nagios 4.4 may drop a host with a shorter interval from its schedule. */
const hostCacheSeconds: number = 15
/** The usual timeout of a check of the whole cluster, in seconds. */
const checkSeconds: number = 30
/** After so many seconds, Nagios has repeated a lost check by itself. A still older result has another reason, such as a period. */
const orphanSeconds: number = 900

/**
 * Renders a shell command that asks Nagios to check a service whose last result is overdue, or from the future.
 * Nagios loses a check if its worker is killed, and delays the next one if the clock is set back while it runs.
 * Its freshness checks miss both: they skip a service that seems to run, and a result from the future is fresh.
 * The command never blocks or fails, because its host must stay up: `1<>` opens the pipe even without a reader.
 * @param snapshotInterval the interval of the service Clients. Another service may run more often, but waits for the same hosts
 */
function renderWatchdog(
  { host, name, interval = 0, retry = 0 }: ClusterService,
  snapshotInterval = 0,
): string {
  const maxAge: number = 2 * Math.max(checkSeconds, interval, retry, snapshotInterval)
  // A result is overdue after two intervals. `$$` is a dollar sign for the shell, and the other `$…$` are macros of Nagios.
  const isOverdue = `$$((age < 0 || age > ${maxAge} && age < ${maxAge + orphanSeconds}))`
  const schedule = `echo '[$TIMET$] SCHEDULE_SVC_CHECK;${host};${name};$TIMET$' 1<>'$COMMANDFILE$'`
  return `(age=$$(($TIMET$ - $LASTSERVICECHECK:${host}:${name}$)); test ${isOverdue} = 1 -a -p '$COMMANDFILE$' && ${schedule}); `
}

/** Renders a service that repeats its notification. UNKNOWN sends none, because another service notifies about the reason. */
function renderReminder(service: PlanReminder, site: Site, checks: Checks): string {
  return renderService(service, site, checks, {
    ...listNotifying(service, site),
    notification_interval: minutes(service.repeat),
    notification_options: 'w,c,r',
  })
}

/**
 * Renders the services of one question (clients or redundancy).
 * The numbered services run most often, but have nothing to report while they and their main service are OK.
 * Their command then prints the result without starting the check.
 */
function renderQuestion(
  question: PlanAlarmServices,
  downtimes: string,
  site: Site,
  checks: Checks,
): string[] {
  const [main, ...numbered] = question.services
  if (main?.call === undefined) return []
  const { name, service } = checkOf(main.call, checks)
  const { about } = main.call.options
  const testBothOk = `test '$SERVICESTATE:${main.host}:${main.name}$,$SERVICESTATE$' = OK,OK`
  const okOutput: string = renderLine(service, 'OK', noFurtherAlarm).trimEnd()
  const command = {
    command_name: `lvs-${site.cluster}-${about}-news`,
    command_line: `${testBothOk} && echo '${okOutput}' || exec $USER1$/${name} $ARG1$`,
  }
  const [notifying, previous] = [listNotifying(question, site), renderPrevious(question, site)]
  return [
    renderService(main, site, checks, notifying, [downtimes, previous]),
    define('command', command),
    ...numbered.map(service =>
      renderService(service, site, checks, notifying, [previous], command.command_name),
    ),
  ]
}

/** Returns the directives of a service that notifies. With `isAdded`, its contacts get notifications beside the usual ones. */
function listNotifying(
  { contacts, period, isAdded }: Omit<PlanAlarmServices, 'services'>,
  site: Site,
): Directives {
  const list = (names: readonly string[] | undefined): string | undefined => {
    const text: string | undefined = names?.map(nagiosText).join(',')
    // An empty list inherits that of the template, and + adds to it.
    return isAdded ? text && `+${text}` : text === '' ? 'null' : text
  }
  const hours = isAdded ? undefined : period && nagiosText(period)
  return {
    notifications_enabled: 1,
    retain_status_information: 1,
    contacts: list(contacts?.users),
    contact_groups: list(contacts?.groups),
    notification_period: hours,
    // Nagios cannot notify at an hour at which it does not check.
    // So the service is checked in its own hours, unless the cluster is checked all the time.
    check_period: site.period === '24x7' ? undefined : hours,
  }
}

/**
 * Renders --previous, which gives a service the last results of its question, and --memory, with which the check saves its alarm
 * state in the state directory instead of its output. The single quotes are safe, because the output of `--about` contains none.
 */
function renderPrevious({ services }: PlanAlarmServices, { notify, cluster }: Site): string {
  const macro = (name: string, service?: ClusterService) => `$${name}:${service?.host}:${service?.name}$`
  const [main] = services
  const macros = [
    macro('SERVICESTATETYPE', main),
    macro('SERVICENOTIFICATIONNUMBER', main),
    ...services.map(service => macro('SERVICESTATE', service)),
    macro('LONGSERVICEOUTPUT', main),
  ]
  const memory: string = notify.memory === 'output' ? '' : `--memory ${nagiosArgument(cluster)} `
  return `${memory}--previous '${macros.join(',')}'`
}

/**
 * Renders a service.
 * @param service its call is that of the monitoring host; without one, check_nrpe queries the agent
 * @param macros more words for the check, which Nagios completes
 * @param commandName replaces the usual command of the check
 */
function renderService(
  service: ClusterService,
  { cluster, nrpe }: Site,
  checks: Checks,
  more: Directives = {},
  macros: readonly string[] = [],
  commandName?: string,
): string {
  const { call, command, interval, retry, shared } = service
  // With `shared`, the service uses the snapshot that the services of its cluster share.
  const sharing =
    shared === undefined ? [] : [`--shared '${writeSharing(shared, '$SERVICESTATETYPE$,$SERVICESTATE$')}'`]
  const agent = ['lvs_nrpe', nrpe.port, nrpe.timeout]
  if (command !== undefined) agent.push(`-c ${nagiosArgument(command)}`)
  return define('service', {
    use: `lvs-${cluster}-service`,
    host_name: service.host,
    service_description: nagiosText(service.name),
    servicegroups: service.groups.join(','),
    check_command:
      call === undefined
        ? agent.join('!')
        : renderNagiosCall(call, checks, [...sharing, ...macros], commandName),
    check_interval: interval && minutes(interval),
    retry_interval: retry && minutes(retry),
    max_check_attempts: service.attempts,
    notifications_enabled: service.notifies && 1,
    ...more,
    ...listNotes(service),
  })
}

/** Makes the services that run on an agent (`command`) depend on the service that checks this agent, which has no `call`. */
function renderDependencies({ services }: ClusterPlan): string[] {
  const byHost = Map.groupBy(services, ({ host }) => host)
  return services.flatMap(({ host, name, call }) => {
    const dependents =
      call === undefined ? (byHost.get(host) ?? []).filter(service => service.command !== undefined) : []
    return dependents.length === 0 ? [] : renderDependency(name, dependents, { host_name: host }, host)
  })
}
