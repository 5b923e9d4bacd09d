import { familyOf, groupAlike } from '@lvs/checks/core'
import { renderLine } from '@lvs/plugin/runner'
import { namesOf } from '#core/lists.ts'
import { noFurtherAlarm } from '#report/notifications/numbered.ts'
import type { Site } from '#site/file/site.ts'
import { narrowToHost } from '#site/file/ssh-login.ts'
import { type CheckCall, type Checks, checkOf } from '#site/options/call.ts'
import { type Sharing, writeSharing } from '#site/options/sharing.ts'
import type { Plan, PlanAlarmServices, PlanHost, PlanService } from '#site/plan/plan.ts'
import { icingaCommandName, icingaVariable, icingaVariables, ownCommandName } from './command-names.ts'
import { icingaString, macroFree } from './escape.ts'
import { mainServiceVariable } from './icinga2-commands.ts'
import {
  hasOwnNotifications,
  renderDowntimes,
  renderNotifications,
  renderPrevious,
  renderRepeat,
} from './icinga2-notifications.ts'
import { assign, literal, object, variable } from './icinga2-syntax.ts'
import { renderHandover, renderMemory } from './icinga2-zone.ts'
import { listMailContacts } from './mail-contacts.ts'
import { splitAddress } from './nagios-commands.ts'
import { chooseCalls } from './relay.ts'

/**
 * Renders the objects of a cluster for Icinga 2.12 and later.
 * In older versions, a VIP would not notify if one director is down.
 */
export function renderIcinga2(plan: Plan, site: Site, checks: Checks): string {
  const hosts = plan.hosts.filter(({ exists }) => !exists)
  const byHost = Map.groupBy(plan.services, ({ host }) => host)
  const callOf = chooseCalls(plan, site, checks)
  return [
    ...(site.icinga2 === undefined ? renderMailContacts(site) : []),
    ...renderTemplates(site, `lvs-${site.cluster}`),
    ...plan.groups.map(({ kind, name, alias }) =>
      object(kind === 'hosts' ? 'HostGroup' : 'ServiceGroup', name, [assign('display_name', alias)]),
    ),
    ...renderHosts(hosts, `lvs-${site.cluster}`, checks, ownCommandName),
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

/** Renders the services for the whole cluster. Their host is always up, so nothing suppresses their alarms. */
function renderClusterServices(whole: PlanService, plan: Plan, site: Site, checks: Checks): string[] {
  const { cluster } = site
  const withoutRule = hasOwnNotifications(plan) ? ['vars.notification = null'] : []
  const host = object('Host', whole.host, [
    `import ${icingaString(`lvs-${cluster}-host`)}`,
    assign('display_name', `LVS ${cluster}`),
    assign('check_command', 'dummy'),
    assign('vars.dummy_text', `The service ${whole.name} shows the state of the cluster`),
    ...withoutRule,
  ])
  const downtimes = renderDowntimes(plan, 'lvs_cluster')
  const context = plan.questions.flatMap(question =>
    question.services.map((service, at) =>
      renderService(service, site, checks, [
        'enable_notifications = true',
        ...withoutRule,
        // On an overloaded host, each killed check would send a notification. Only the service Clients should report that.
        ...(service === plan.questions[0]?.services[0] ? [] : ['check_timeout = 10m']),
        ...renderPrevious(question),
        ...renderMemory(site),
        ...(at === 0 ? [...renderHandover(service), ...downtimes] : renderNumbered(question, checks)),
      ]),
    ),
  )
  const render = (service: PlanService | undefined, more: readonly string[]): string[] =>
    service === undefined ? [] : [renderService(service, site, checks, more)]
  const { certificates } = plan
  return [
    host,
    ...render(whole, ['enable_notifications = false', ...downtimes]),
    ...render(plan.configuration, []),
    ...render(plan.standby, downtimes),
    ...render(plan.failover, renderDowntimes(plan, 'lvs_failover')),
    ...context,
    ...render(certificates, ['enable_notifications = true', ...withoutRule]),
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

export function renderMailContacts(site: Site): string[] {
  return listMailContacts(site).map(({ name, address }) => object('User', name, [assign('email', address)]))
}

/** The templates PREFIX-host and PREFIX-service. */
export function renderTemplates({ check, contacts, templates, alarms }: Site, prefix: string): string[] {
  const template = (type: 'Host' | 'Service', own: readonly string[]) =>
    object(
      type,
      `${prefix}-${type.toLowerCase()}`,
      [
        ...own.map(name => `import ${icingaString(name)}`),
        `check_interval = ${check.interval}s`,
        `retry_interval = ${check.retry}s`,
        assign('max_check_attempts', check.attempts),
        // No notification is sent while an object is flapping, not even for a lasting outage.
        'enable_flapping = false',
        ...(alarms === 'cluster' ? ['enable_notifications = false'] : []),
        // The notification rules that Debian installs read this variable.
        'vars.notification["mail"] = {',
        `  users = ${literal(contacts?.users ?? [])}`,
        `  groups = ${literal(contacts?.groups ?? ['icingaadmins'])}`,
        '}',
      ],
      'template',
    )
  return [template('Host', templates.host), template('Service', templates.service)]
}

/**
 * The hosts, and a CheckCommand for each kind of host check. The options of a host check belong to its command, because
 * each service inherits the variables of its host: with the address, a user's own `lvs_director` would only be a ping.
 * @param nameOf changes the usual name of a command
 */
export function renderHosts(
  hosts: readonly PlanHost[],
  prefix: string,
  checks: Checks,
  nameOf = (name: string) => name,
): string[] {
  const renderHostCheck = ({ call }: PlanHost): string[] => {
    const check = checkOf(call, checks)
    const { address, rest } = splitAddress(call, check)
    return [
      `import ${icingaString(nameOf(icingaCommandName(check, call.mode)))}`,
      'import "ipv4-or-ipv6"',
      assign(`vars.${icingaVariable(check, call.mode, address)}`, '$check_address$'),
      ...renderVariables(rest, checks),
    ]
  }
  const kinds = new Set<string>()
  return groupAlike(hosts, host => renderHostCheck(host).join()).flatMap(alike => {
    const [{ kind, name }] = alike
    const command = `${prefix}-${kind.toLowerCase().replace(' ', '')}-alive${kinds.has(kind) ? `-${name}` : ''}`
    kinds.add(kind)
    return [
      object('CheckCommand', command, renderHostCheck(alike[0])),
      ...alike.map(host => renderHost(host, prefix, command)),
    ]
  })
}

export function renderHost(host: PlanHost, prefix: string, command: string): string {
  return object('Host', host.name, [
    `import ${icingaString(`${prefix}-host`)}`,
    assign('display_name', host.alias),
    assign(familyOf(host.address) === 6 ? 'address6' : 'address', host.address),
    ...(host.groups.length === 0 ? [] : [assign('groups', host.groups)]),
    assign('check_command', command),
  ])
}

/**
 * Renders a service.
 * @param service its call is that of the monitoring host; without one, check_nrpe queries the agent
 */
function renderService(
  service: PlanService,
  { cluster, nrpe }: Site,
  checks: Checks,
  more: readonly string[] = [],
): string {
  const { host, name, groups, call, command, interval, retry, attempts, shared } = service
  return object('Service', name, [
    `import ${icingaString(`lvs-${cluster}-service`)}`,
    assign('host_name', host),
    assign('groups', groups),
    ...(call === undefined ? renderAgentCall(command, nrpe) : renderCall(call, checks)),
    ...(call === undefined || shared === undefined ? [] : [renderSharing(call, shared, checks)]),
    ...(interval === undefined ? [] : [`check_interval = ${interval}s`]),
    ...(retry === undefined ? [] : [`retry_interval = ${retry}s`]),
    ...(attempts === undefined ? [] : [assign('max_check_attempts', attempts)]),
    ...renderNotes(service),
    ...more,
  ])
}

export function renderNotes({ notes, notesUrl }: PlanService): string[] {
  return [
    ...(notes === undefined ? [] : [assign('notes', notes)]),
    ...(notesUrl === undefined ? [] : [assign('notes_url', macroFree(notesUrl))]),
  ]
}

/**
 * Renders check_command and the variables of a call.
 * @param nameOf changes the usual name of a command
 */
export function renderCall(call: CheckCall, checks: Checks, nameOf = ownCommandName): string[] {
  const name: string = nameOf(icingaCommandName(checkOf(call, checks), call.mode))
  return [assign('check_command', name), ...renderVariables(call, checks)]
}

function renderVariables(call: CheckCall, checks: Checks): string[] {
  return Object.entries(icingaVariables(call, checkOf(call, checks))).map(([key, value]) =>
    variable(key, value),
  )
}

function renderSharing(call: CheckCall, sharing: Sharing, checks: Checks): string {
  const name: string = icingaVariable(checkOf(call, checks), call.mode, 'shared')
  return assign(`vars.${name}`, writeSharing(sharing, '$service.state_type$,$service.state$'))
}

/** Uses the CheckCommand `nrpe` of Icinga's template library. A timeout is UNKNOWN. */
export function renderAgentCall(command: string | undefined, { port, timeout }: Site['nrpe']): string[] {
  return [
    assign('check_command', 'nrpe'),
    'vars.nrpe_address = "$check_address$"',
    assign('vars.nrpe_port', `${port}`),
    assign('vars.nrpe_timeout', `${timeout}:UNKNOWN`),
    ...(command === undefined ? [] : [variable('nrpe_command', command)]),
  ]
}

/**
 * An Icinga expression that is true from version 2.14.
 * In 2.12 and 2.13, one parent that is up is enough; later versions need a redundancy group for that.
 */
const needsGroup = 'regex("^[rv]?(2\\\\.(1[4-9]|[2-9][0-9])|[3-9])", ApplicationVersion)'

/**
 * Renders the dependencies of a host on the directors.
 * While all of them are down, nobody is notified about the host and its services.
 */
export function renderParents({ name, parents }: PlanHost, services: readonly PlanService[]): string[] {
  // A service that the monitoring host checks may reach its hard state before its host does.
  const remote = services.filter(({ call, command }) => call !== undefined && command === undefined)
  const children = [[], ...remote.map(service => [assign('child_service_name', service.name)])]
  return parents.flatMap(parent =>
    children.map(child =>
      object('Dependency', `director ${parent}`, [
        assign('child_host_name', name),
        ...child,
        assign('parent_host_name', parent),
        `if (${needsGroup}) {`,
        `  ${assign('redundancy_group', 'directors')}`,
        '}',
        'states = [ Up ]',
        ...suppressingDependencyLines,
      ]),
    ),
  )
}

/**
 * The lines with which a dependency suppresses notifications.
 * They also apply in a soft state, because a child may reach its hard state before its parent does.
 */
export const suppressingDependencyLines = ['ignore_soft_states = false', 'disable_notifications = true']

/** While the agent of a host does not answer, the services that need it are neither checked nor notified. */
function renderAgentDependencies(services: readonly PlanService[]): string[] {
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
