/**
 * Renders the Icinga 2 configuration of the services that send the notifications of a cluster.
 * A question (clients or redundancy) is a group of such services: a main one, and numbered ones for problems during its alarm.
 */

import { namesOf } from '@lvs/host/data'
import type { Site } from '@lvs/objects/site'
import { assign, literal, object } from '@lvs/objects/write'
import type { ClusterPlan, ClusterService, PlanAlarmServices, PlanReminder } from '#load/plan/cluster-plan.ts'
import { memoryLabel, receiptLabel } from '#wire/alarm-state.ts'
import { listAgentHosts } from '../agents.ts'

/**
 * Renders the variable for `--previous`, which Icinga computes before each check: `HARD,STAMP,CRITICAL,OK,OK,LINE`.
 * It has the state type of the main service, a stamp, the state of each service, and the last output line with the alarm state.
 * The stamp changes with each notification. It is empty while an acknowledgement holds notifications back.
 * `/CRITICAL` after it means that a user would not get the next notification with that state.
 */
export function renderPrevious({ services }: PlanAlarmServices): string[] {
  const [{ host = '' } = {}] = services
  return [
    'vars.lvs_cluster_previous = {{',
    `  var all = ${literal(namesOf(services))}.map(name => get_service(${literal(host)}, name))`,
    '  var main = all[0]',
    '  var isHeldBack = main.acknowledgement != 0 && main.acknowledgement_last_change < main.last_hard_state_change',
    '  var states = [ "OK", "WARNING", "CRITICAL", "UNKNOWN" ]',
    '  var repeats = []',
    '  // From 2.14.1, a user does not get the same state twice in a row. Older versions lack this attribute.',
    '  try {',
    '    for (each in if (main.state == 0) { [] } else { get_objects(Notification) }) {',
    '      if (each.host_name == main.host_name && each.service_name == main.name) {',
    '        repeats += each.last_notified_state_per_user.values()',
    '      }',
    '    }',
    '  } except { }',
    '  var stamp = [ main.last_hard_state_change ]',
    '  for (state in range(1, 4)) { if (state != main.state && state in repeats) { stamp.add(states[state]) } }',
    '  var words = [ [ "SOFT", "HARD" ][main.state_type], if (isHeldBack) { "" } else { stamp.join("/") } ]',
    '  for (each in all) {',
    '    words.add(if (each.last_check_result) { states[each.state] } else { "OK" })',
    '  }',
    '  var lines = if (main.last_check_result) { main.last_check_result.output.split("\\n") } else { [] }',
    `  return words.join(",") + "," + lines.filter(line => regex(${literal(`^(${memoryLabel}|${receiptLabel})`)}, line)).join("")`,
    '}}',
  ]
}

/**
 * Renders the variable for `--downtimes`: `1,1 NAME,NAME`, with the agents and the backends that have a downtime.
 * It skips unknown hosts, because a satellite may not know a host of another zone.
 */
export function renderDowntimes(plan: ClusterPlan, command: 'lvs_cluster' | 'lvs_failover'): string[] {
  return [
    `vars.${command}_downtimes = {{`,
    `  var hosts = ${literal(listAgentHosts(plan))}.map(get_host).filter(each => each && each.downtime_depth > 0)`,
    `  hosts += get_objects(Host).filter(each => each.downtime_depth > 0 && each.vars.lvs_back_end_of == ${literal(plan.cluster)})`,
    '  if (hosts) { return hosts.map(each => "1").join(",") + " " + hosts.map(each => each.name).join(",") }',
    '}}',
  ]
}

/**
 * True if a question has its own contacts or hours, and so needs its own notifications: the rule that Debian installs uses the
 * same ones for all services of a host. Contacts with `isAdded` do not count, because they are notified beside the usual ones.
 */
export function hasOwnNotifications({ questions }: ClusterPlan): boolean {
  return questions.some(({ contacts, period, isAdded }) => !isAdded && (contacts ?? period) !== undefined)
}

/** Notifications for the services of each question, if the site file gives one its own contacts or hours. */
export function renderNotifications(plan: ClusterPlan, site: Site): string[] {
  const needsOwnRules: boolean = hasOwnNotifications(plan)
  // A question without its own Notification is left to the user's rules, which notify the contacts of the cluster.
  const questions = plan.questions.filter(({ contacts }) => needsOwnRules || contacts !== undefined)
  // The reminder about certificates is on the same host, so it loses the usual rule too.
  const certificates = needsOwnRules ? plan.certificates : undefined
  const render = (
    { host, name }: ClusterService,
    { contacts = site.contacts, period }: PlanAlarmServices | PlanReminder,
    more: readonly string[] = [],
  ): string =>
    object('Notification', `lvs-${site.cluster}`, [
      `import ${literal(site.notify.template)}`,
      assign('host_name', host),
      assign('service_name', name),
      assign('users', contacts?.users ?? []),
      assign('user_groups', contacts?.groups ?? ['icingaadmins']),
      ...(period === undefined ? [] : [assign('period', period)]),
      ...more,
    ])
  // UNKNOWN sends no notification, because another service notifies about the reason.
  const remind = (service: PlanReminder): string =>
    render(service, service, [`interval = ${service.repeat}s`, 'states = [ OK, Warning, Critical ]'])
  return [
    ...questions.flatMap(question => question.services.map(service => render(service, question))),
    ...(certificates === undefined ? [] : [remind(certificates)]),
  ]
}

/**
 * Renders a default template that sets the interval of a reminder, for the user's own notification rules.
 * Icinga imports a default template before their lines, so an interval of their own stays.
 */
export function renderRepeat({ host, name, repeat }: PlanReminder, { cluster }: Site): string {
  return `template Notification ${literal(`lvs-${cluster}-reminder`)} default {
  // Only an apply rule has this variable. The notification itself has no names yet.
  if (typeof(locals.service) == Service && service.host_name == ${literal(host)} && service.name == ${literal(name)}) {
    interval = ${repeat}s
  }
}
`
}
