/** Renders the objects of Nagios that each generated file has. */

import { type CheckCall, type Checks, checkOf, modeOf, optionWordsOf } from '#plan/call.ts'
import type { PlanService, WrittenHost } from '#plan/plan.ts'
import type { Site } from '#site/site.ts'
import { nagiosCommandName, nameHostCheck, ownCommandName } from './command-names.ts'
import { macroFree, nagiosArgument, nagiosText } from './escape.ts'
import { listMailContacts } from './mail-contacts.ts'
import { splitAddress } from './nagios-commands.ts'

/** The lines of a Nagios object by their names. */
export type Directives = Readonly<Record<string, string | number | undefined>>

/** Converts seconds into units of interval_length, which is a minute by default. */
export function minutes(seconds: number): number {
  return Number((seconds / 60).toFixed(3))
}

/** Formats a Nagios object. It omits each directive without a value. */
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
export function renderNagiosContacts(site: Site): string[] {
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
export function renderNagiosTemplates(
  { check, contacts, period, templates }: Site,
  prefix: string,
  notifies = true,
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
      notifications_enabled: notifies ? undefined : 0,
    })
  // No notification for unreachable hosts: their parents have an alarm of their own.
  return [template('host', 'd,r,f,s'), template('service', 'w,u,c,r,f,s')]
}

/** Formats the Nagios object of a host. `command` is its host check. */
export function renderNagiosHost(host: WrittenHost, prefix: string, command: string): string {
  return define('host', {
    use: `${prefix}-host`,
    host_name: host.name,
    alias: nagiosText(host.alias),
    address: host.address && nagiosText(host.address),
    hostgroups: host.groups.join(','),
    parents: host.parents.join(','),
    check_command: command,
  })
}

/** Returns the directives for the notes and the URL of a service. */
export function listNotes({ notes, notesUrl }: PlanService): Directives {
  return { notes: notes && nagiosText(notes), notes_url: notesUrl && nagiosText(macroFree(notesUrl)) }
}

/**
 * Renders a call as `COMMAND!WORDS`. The address is not among the words, because the command takes that of the host.
 * A mode with `hostCheckLimit` then only tests whether the host is up, and uses the command that says so.
 */
export function renderNagiosCall(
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
