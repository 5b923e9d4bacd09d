import { namesOf } from '@lvs/host/data'
import { type CheckCall, type Checks, checkOf } from '@lvs/objects/plan'
import { narrowToHost, type Site } from '@lvs/objects/site'
import {
  assign,
  icingaString,
  icingaVariable,
  object,
  ownCommandName,
  renderAgentCall,
  renderIcingaCall,
  renderIcingaContacts,
  renderIcingaHosts,
  renderIcingaNotes,
  renderIcingaTemplates,
  renderParents,
  suppressingDependencyLines,
} from '@lvs/objects/write'
import { renderLine } from '@lvs/plugin/runner'
import { type Sharing, writeSharing } from '#load/options/sharing.ts'
import type { ClusterPlan, ClusterService, PlanAlarmServices } from '#load/plan/cluster-plan.ts'
import { noFurtherAlarm } from '#report/notifications/numbered.ts'
import {
  hasOwnNotifications,
  renderDowntimes,
  renderNotifications,
  renderPrevious,
  renderRepeat,
} from './icinga2-notifications.ts'
import { mainServiceVariable } from './icinga2-serve.ts'
import { renderHandover, renderMemory } from './icinga2-zone.ts'
import { chooseCalls } from './relay.ts'

/**
 * Renders the objects of a cluster for Icinga 2.12 and later. In older versions, a VIP would not notify if one director is down.
 * `site.icinga2` is set if satellites run the checks. Contacts and notifications then go into another file.
 */
export function renderIcinga2(plan: ClusterPlan, site: Site, checks: Checks): string {
  // The user's own configuration already defines a host that `exists`.
  const hosts = plan.hosts.filter(({ exists }) => !exists)
  const byHost = Map.groupBy(plan.services, ({ host }) => host)
  const callOf = chooseCalls(plan, site, checks)
  return [
    ...(site.icinga2 === undefined ? renderIcingaContacts(site) : []),
    // `false`: the templates turn notifications off. The services that notify turn them on again.
    ...renderIcingaTemplates(site, `lvs-${site.cluster}`, false),
    ...plan.groups.map(({ kind, name, alias }) =>
      object(kind === 'hosts' ? 'HostGroup' : 'ServiceGroup', name, [assign('display_name', alias)]),
    ),
    ...renderIcingaHosts(hosts, `lvs-${site.cluster}`, checks, ownCommandName),
    ...plan.services.map(service =>
      renderService({ ...service, call: callOf(service) }, narrowToHost(service.host, site), checks),
    ),
    ...hosts.flatMap(host => renderParents(host, byHost.get(host.name) ?? [])),
    ...[...byHost.values()].flatMap(renderAgentDependencies),
    ...(plan.whole === undefined ? [] : renderClusterServices(plan.whole, plan, site, checks)),
    // Satellites may not have the users and the template.
    ...(site.icinga2 === undefined ? renderNotifications(plan, site) : []),
  ].join('\n')
}

/**
 * Renders the services for the whole cluster. Their host is always up, so nothing suppresses their alarms.
 * `whole` only shows the state. The services in `plan.questions` notify: first Clients, then Redundancy.
 * Each has a main service, and then numbered ones that notify about a new problem during its alarm.
 */
function renderClusterServices(
  whole: ClusterService,
  plan: ClusterPlan,
  site: Site,
  checks: Checks,
): string[] {
  const { cluster } = site
  // Debian's notification rule applies to the objects with this variable. It must not notify beside our own Notifications.
  const disableUsualRule = hasOwnNotifications(plan) ? ['vars.notification = null'] : []
  const host = object('Host', whole.host, [
    `import ${icingaString(`lvs-${cluster}-host`)}`,
    assign('display_name', `LVS ${cluster}`),
    assign('check_command', 'dummy'),
    assign('vars.dummy_text', `The service ${whole.name} shows the state of the cluster`),
    ...disableUsualRule,
  ])
  const downtimes = renderDowntimes(plan, 'lvs_cluster')
  const notifyingServices = plan.questions.flatMap(question =>
    question.services.map((service, at) =>
      renderService(service, site, checks, [
        'enable_notifications = true',
        ...disableUsualRule,
        // On an overloaded host, each killed check would send a notification. Only the service Clients should report that.
        ...(service === plan.questions[0]?.services[0] ? [] : ['check_timeout = 10m']),
        // These variables pass the earlier results. Only the main service, the first one, gets a handover and downtimes.
        ...renderPrevious(question),
        ...renderMemory(site),
        ...(at === 0 ? [...renderHandover(service), ...downtimes] : renderNumbered(question, checks)),
      ]),
    ),
  )
  const render = (service: ClusterService | undefined, more: readonly string[]): string[] =>
    service === undefined ? [] : [renderService(service, site, checks, more)]
  const { certificates } = plan
  return [
    host,
    ...render(whole, ['enable_notifications = false', ...downtimes]),
    ...render(plan.configuration, []),
    ...render(plan.failover, renderDowntimes(plan, 'lvs_failover')),
    ...notifyingServices,
    ...render(certificates, ['enable_notifications = true', ...disableUsualRule]),
    // Our own Notification has the interval of the reminder. The user's rules get it from a template.
    ...(certificates === undefined || hasOwnNotifications(plan) ? [] : [renderRepeat(certificates, site)]),
  ]
}

/** Renders the variables with which the CheckCommand answers for a numbered service while that and its main service are OK. */
function renderNumbered({ services: [main] }: PlanAlarmServices, checks: Checks): string[] {
  if (main?.call === undefined) return []
  return [
    assign(`vars.${mainServiceVariable}`, main.name),
    assign('vars.dummy_state', 0),
    assign('vars.dummy_text', renderLine(checkOf(main.call, checks).service, 'OK', noFurtherAlarm).trimEnd()),
  ]
}

/** The endpoints and the zone of satellites, for the master and for each satellite. */
export function renderZone({ icinga2, cluster }: Site): string | undefined {
  if (icinga2 === undefined || icinga2.satellites.length === 0) return undefined
  const { zone, parent, satellites } = icinga2
  const names = namesOf(satellites)
  return `${[
    ...satellites.map(({ name, address, port }) =>
      object(
        'Endpoint',
        name,
        address === undefined ? [] : [assign('host', address), assign('port', `${port}`)],
      ),
    ),
    object('Zone', zone, [assign('endpoints', names), assign('parent', parent)]),
  ].join('\n')}
// The master has the objects of the cluster ${cluster} in zones.d/${zone}/.
`
}

/**
 * Renders a service.
 * @param service its call is that of the monitoring host; without one, check_nrpe queries the agent
 */
function renderService(
  service: ClusterService,
  { cluster, nrpe }: Site,
  checks: Checks,
  more: readonly string[] = [],
): string {
  const { host, name, groups, call, command, interval, retry, attempts, shared } = service
  return object('Service', name, [
    `import ${icingaString(`lvs-${cluster}-service`)}`,
    assign('host_name', host),
    assign('groups', groups),
    ...(call === undefined ? renderAgentCall(command, nrpe) : renderIcingaCall(call, checks)),
    ...(call === undefined || shared === undefined ? [] : [renderSharing(call, shared, checks)]),
    ...(interval === undefined ? [] : [`check_interval = ${interval}s`]),
    ...(retry === undefined ? [] : [`retry_interval = ${retry}s`]),
    ...(attempts === undefined ? [] : [assign('max_check_attempts', attempts)]),
    ...(service.notifies ? ['enable_notifications = true'] : []),
    ...renderIcingaNotes(service),
    ...more,
  ])
}

/** Renders the variable for --shared, with which a service uses the snapshot that the services of its cluster share. */
function renderSharing(call: CheckCall, sharing: Sharing, checks: Checks): string {
  const name: string = icingaVariable(checkOf(call, checks), call.mode, 'shared')
  return assign(`vars.${name}`, writeSharing(sharing, '$service.state_type$,$service.state$'))
}

/**
 * Renders the dependencies of one host: while its agent does not answer, the services on it are neither checked nor notified.
 * The service without a `call` checks the agent itself, and those with a `command` run on the agent.
 */
function renderAgentDependencies(services: readonly ClusterService[]): string[] {
  const agent = services.find(({ call }) => call === undefined)
  if (agent === undefined) return []
  return services
    .filter(({ command }) => command !== undefined)
    .map(({ host, name }) =>
      object('Dependency', agent.name, [
        assign('child_host_name', host),
        assign('child_service_name', name),
        assign('parent_host_name', host),
        assign('parent_service_name', agent.name),
        'states = [ OK, Warning ]',
        'disable_checks = true',
        ...suppressingDependencyLines,
      ]),
    )
}
