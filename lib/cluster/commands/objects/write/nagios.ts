import { renderLine } from '@lvs/plugin/runner'
import { noFurtherAlarm } from '#report/notifications/numbered.ts'
import type { Site } from '#site/file/site.ts'
import { narrowToHost } from '#site/file/ssh-login.ts'
import { type CheckCall, type Checks, checkOf, modeOf, optionWordsOf } from '#site/options/call.ts'
import { writeSharing } from '#site/options/sharing.ts'
import { listAgentHosts } from '#site/plan/agent-system.ts'
import type { Plan, PlanAlarmServices, PlanHost, PlanReminder, PlanService } from '#site/plan/plan.ts'
import { nagiosCommandName, nameHostCheck, ownCommandName } from './command-names.ts'
import { macroFree, nagiosArgument, nagiosText } from './escape.ts'
import { listMailContacts } from './mail-contacts.ts'
import { splitAddress } from './nagios-commands.ts'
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
export function renderNagios(plan: Plan, site: Site, checks: Checks): string {
  const callOf = chooseCalls(plan, site, checks)
  const prefix = `lvs-${site.cluster}`
  return [
    ...renderMailContacts(site),
    ...renderTemplates(site, prefix),
    ...plan.groups.map(({ kind, name, alias }) => {
      const type = kind === 'hosts' ? 'hostgroup' : 'servicegroup'
      return define(type, { [`${type}_name`]: name, alias: nagiosText(alias) })
    }),
    ...plan.hosts
      .filter(({ exists }) => !exists)
      .map(host => renderHost(host, prefix, renderCall(host.call, checks))),
    ...plan.services.map(service =>
      renderService({ ...service, call: callOf(service) }, narrowToHost(service.host, site), checks),
    ),
    ...renderDependencies(plan),
    ...(plan.whole === undefined ? [] : renderClusterServices(plan.whole, plan, site, checks)),
  ].join('\n')
}

/**
 * Renders the services for the whole cluster. Their host is always up, so nothing suppresses their alarms.
 * Its check is the watchdog of the services that notify. It runs as often as the numbered services, if Nagios allows that.
 * That command is not in the shared file, because an older version may write that file for another cluster.
 */
function renderClusterServices(service: PlanService, plan: Plan, site: Site, checks: Checks): string[] {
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
  // A macro for one host does not work if its name contains a colon, as that of an IPv6 address does.
  const group = {
    hostgroup_name: `lvs-${cluster}-servers`,
    alias: `LVS ${cluster}: directors and real servers`,
    members: listAgentHosts(plan).join(','),
  }
  const downtimes = `--downtimes '$HOSTDOWNTIME:${group.hostgroup_name}:,$ $HOSTNAME:${group.hostgroup_name}:,$'`
  const render = (service: PlanService | undefined, more: Directives, macros: readonly string[]): string[] =>
    service === undefined ? [] : [renderService(service, site, checks, more, macros)]
  return [
    define('command', command),
    define('host', host),
    define('hostgroup', group),
    ...render(service, { notifications_enabled: 0 }, [downtimes]),
    // A director that does not respond has an alarm of its own.
    ...render(plan.configuration, { notification_options: 'w,c,r' }, []),
    ...render(plan.standby, {}, [downtimes]),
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
 * @param snapshotInterval that of the service Clients. Another service may run more often, but then waits for the same hosts
 */
function renderWatchdog({ host, name, interval = 0, retry = 0 }: PlanService, snapshotInterval = 0): string {
  const maxAge: number = 2 * Math.max(checkSeconds, interval, retry, snapshotInterval)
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
  const isCalm = `test '$SERVICESTATE:${main.host}:${main.name}$,$SERVICESTATE$' = OK,OK`
  const calm: string = renderLine(service, 'OK', noFurtherAlarm).trimEnd()
  const command = {
    command_name: `lvs-${site.cluster}-${about}-news`,
    command_line: `${isCalm} && echo '${calm}' || exec $USER1$/${name} $ARG1$`,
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

function listNotifying({ contacts, period }: PlanAlarmServices | PlanReminder, site: Site): Directives {
  // An empty list would inherit that of the template.
  const list = (names: readonly string[] | undefined) => names && (names.map(nagiosText).join(',') || 'null')
  const hours = period && nagiosText(period)
  return {
    notifications_enabled: 1,
    retain_status_information: 1,
    contacts: list(contacts?.users),
    contact_groups: list(contacts?.groups),
    notification_period: hours,
    // Nagios cannot notify at an hour at which it does not check.
    check_period: site.period === '24x7' ? undefined : hours,
  }
}

/** Renders the options --memory and --previous. The single quotes are safe, because the output of `--about` contains none. */
function renderPrevious({ services }: PlanAlarmServices, { notify, cluster }: Site): string {
  const macro = (name: string, service?: PlanService) => `$${name}:${service?.host}:${service?.name}$`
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

export type Directives = Readonly<Record<string, string | number | undefined>>

/** Converts seconds into units of interval_length, which is a minute by default. */
function minutes(seconds: number): number {
  return Number((seconds / 60).toFixed(3))
}

export function define(type: string, directives: Directives): string {
  const lines = Object.entries(directives)
    .filter(([, value]) => value !== undefined && value !== '')
    .map(([name, value]) => `    ${name.padEnd(30)}  ${value}\n`)
  return `define ${type} {\n${lines.join('')}}\n`
}

/**
 * Renders the contacts of `contacts.mail`.
 * They get commands of their own, because the sample command of Nagios sends only the first line of an alarm.
 */
export function renderMailContacts(site: Site): string[] {
  const nameCommand = (type: string): string => `lvs-${site.cluster}-${type}-mail`
  const renderCommand = (type: 'host' | 'service', subject: string): string => {
    const kind: string = type.toUpperCase()
    const head = `$NOTIFICATIONTYPE$: ${subject} is $${kind}STATE$`
    const body: string = [`$${kind}OUTPUT$`, `$LONG${kind}OUTPUT$`, '', head, '$LONGDATETIME$', ''].join(
      '\\n',
    )
    return define('command', {
      command_name: nameCommand(type),
      command_line: `/usr/bin/printf "%b" "${body}" | /usr/bin/mail -s "${head}" $CONTACTEMAIL$`,
    })
  }
  const contacts: string[] = listMailContacts(site).map(({ name, address }) =>
    define('contact', {
      contact_name: name,
      email: address,
      host_notification_period: nagiosText(site.period),
      host_notification_options: 'd,u,r',
      host_notification_commands: nameCommand('host'),
      service_notification_period: nagiosText(site.period),
      service_notification_options: 'w,u,c,r',
      service_notification_commands: nameCommand('service'),
    }),
  )
  if (contacts.length === 0) return []
  return [
    renderCommand('host', '$HOSTNAME$'),
    renderCommand('service', '$HOSTALIAS$/$SERVICEDESC$'),
    ...contacts,
  ]
}

/** The templates PREFIX-host and PREFIX-service. */
export function renderTemplates(
  { check, contacts, period, templates, alarms }: Site,
  prefix: string,
): string[] {
  const template = (type: 'host' | 'service', notificationOptions: string) =>
    define(type, {
      name: `${prefix}-${type}`,
      use: templates[type].map(nagiosText).join(','),
      register: 0,
      check_interval: minutes(check.interval),
      retry_interval: minutes(check.retry),
      max_check_attempts: check.attempts,
      check_period: nagiosText(period),
      notification_period: nagiosText(period),
      // One notification for an alarm, and one for its end.
      notification_interval: 0,
      // No notification is sent while an object is flapping, not even for a lasting outage.
      flap_detection_enabled: 0,
      contacts: contacts?.users.map(nagiosText).join(','),
      contact_groups: (contacts?.groups ?? ['admins']).map(nagiosText).join(','),
      notification_options: notificationOptions,
      notifications_enabled: alarms === 'cluster' ? 0 : undefined,
    })
  // No notification for unreachable hosts: their parents have an alarm of their own.
  return [template('host', 'd,r,f,s'), template('service', 'w,u,c,r,f,s')]
}

export function renderHost(host: PlanHost, prefix: string, command: string): string {
  return define('host', {
    use: `${prefix}-host`,
    host_name: host.name,
    alias: nagiosText(host.alias),
    address: nagiosText(host.address),
    hostgroups: host.groups.join(','),
    parents: host.parents.join(','),
    check_command: command,
  })
}

/**
 * Renders a service.
 * @param service its call is that of the monitoring host; without one, check_nrpe queries the agent
 * @param macros more words for the check, which Nagios completes
 * @param commandName replaces the usual command of the check
 */
function renderService(
  service: PlanService,
  { cluster, nrpe }: Site,
  checks: Checks,
  more: Directives = {},
  macros: readonly string[] = [],
  commandName?: string,
): string {
  const { call, command, interval, retry, shared } = service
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
      call === undefined ? agent.join('!') : renderCall(call, checks, [...sharing, ...macros], commandName),
    check_interval: interval && minutes(interval),
    retry_interval: retry && minutes(retry),
    max_check_attempts: service.attempts,
    ...more,
    ...listNotes(service),
  })
}

export function listNotes({ notes, notesUrl }: PlanService): Directives {
  return { notes: notes && nagiosText(notes), notes_url: notesUrl && nagiosText(macroFree(notesUrl)) }
}

/** Renders a call as `COMMAND!WORDS`. The address is not among the words, because the command takes that of the host. */
export function renderCall(
  call: CheckCall,
  checks: Checks,
  macros: readonly string[] = [],
  commandName?: string,
): string {
  const check = checkOf(call, checks)
  const words = [...optionWordsOf(splitAddress(call, check).rest, check).map(nagiosArgument), ...macros]
  const usual: string = ownCommandName(nagiosCommandName(check, call.mode))
  const name = commandName ?? (modeOf(check, call.mode).hostCheckLimit ? nameHostCheck(usual) : usual)
  return words.length === 0 ? name : `${name}!${words.join(' ')}`
}

function renderDependencies({ services }: Plan): string[] {
  const byHost = Map.groupBy(services, ({ host }) => host)
  return services.flatMap(({ host, name, call }) => {
    const dependents =
      call === undefined ? (byHost.get(host) ?? []).filter(service => service.command !== undefined) : []
    return dependents.length === 0 ? [] : renderDependency(name, dependents, { host_name: host }, host)
  })
}

/** While an agent does not answer, the services that need it are neither checked nor notified. */
export function renderDependency(
  agent: string,
  dependents: readonly PlanService[],
  hosts: Directives,
  dependentHost?: string,
): string {
  return define('servicedependency', {
    ...hosts,
    service_description: nagiosText(agent),
    dependent_host_name: dependentHost,
    dependent_service_description: dependents.map(dependent => nagiosText(dependent.name)).join(','),
    execution_failure_criteria: 'u,c',
    notification_failure_criteria: 'u,c',
  })
}
