/** Renders the objects of Icinga 2 that each generated file has. */

import { familyOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { type CheckCall, type Checks, checkOf } from '#plan/call.ts'
import type { PlanHost, PlanService, WrittenHost } from '#plan/plan.ts'
import type { Site } from '#site/site.ts'
import { icingaCommandName, icingaVariable, icingaVariables, ownCommandName } from './command-names.ts'
import { icingaString, macroFree } from './escape.ts'
import { assign, literal, object, variable } from './icinga2-syntax.ts'
import { listMailContacts } from './mail-contacts.ts'
import { splitAddress } from './nagios-commands.ts'

/** Formats a User object of Icinga 2 for each e-mail address in the site file. */
export function renderIcingaContacts(site: Site): string[] {
  return listMailContacts(site).map(({ name, address }) => object('User', name, [assign('email', address)]))
}

/** The templates PREFIX-host and PREFIX-service. */
export function renderIcingaTemplates(
  { check, contacts, templates }: Site,
  prefix: string,
  notifies = true,
): string[] {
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
        ...(notifies ? [] : ['enable_notifications = false']),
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
export function renderIcingaHosts(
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
      ...alike.map(host => renderIcingaHost(host, prefix, command)),
    ]
  })
}

export function renderIcingaHost(host: WrittenHost, prefix: string, command: string): string {
  return object('Host', host.name, [
    `import ${icingaString(`${prefix}-host`)}`,
    assign('display_name', host.alias),
    ...(host.address ? [assign(familyOf(host.address) === 6 ? 'address6' : 'address', host.address)] : []),
    ...(host.groups.length === 0 ? [] : [assign('groups', host.groups)]),
    assign('check_command', command),
  ])
}

/** Formats the notes and the URL of a service for Icinga 2. */
export function renderIcingaNotes({ notes, notesUrl }: PlanService): string[] {
  return [
    ...(notes === undefined ? [] : [assign('notes', notes)]),
    ...(notesUrl === undefined ? [] : [assign('notes_url', macroFree(notesUrl))]),
  ]
}

/**
 * Renders check_command and the variables of a call.
 * @param nameOf changes the usual name of a command
 */
export function renderIcingaCall(call: CheckCall, checks: Checks, nameOf = ownCommandName): string[] {
  const name: string = nameOf(icingaCommandName(checkOf(call, checks), call.mode))
  return [assign('check_command', name), ...renderVariables(call, checks)]
}

function renderVariables(call: CheckCall, checks: Checks): string[] {
  return Object.entries(icingaVariables(call, checkOf(call, checks))).map(([key, value]) =>
    variable(key, value),
  )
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
