import { expect, test } from 'vitest'
import { planObjects } from '../../../lib/cluster/commands/objects/plan-objects.ts'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { checks, pair, siteOf } from '../../support/plan.ts'

const onCall = 'notify: { clients: { contacts: { groups: [on-call] }, period: workhours } }'
const withBackups = pair.map(source => ({ ...source, given: { ...source.given, copy: '/backup.conf' } }))

function render(format: 'nagios' | 'icinga2', yaml: string, sources = pair) {
  const site = siteOf(yaml)
  const plan = planObjects(format, { site, sources }, { site: '/etc/shop.yaml' }, checks)
  const text: string = renderFiles(format, plan, site, checks)[1]?.text ?? ''
  const find = (pattern: RegExp): string[] => text.split('\n\n').filter(each => pattern.test(each))
  return { text, find, notes: plan.notes }
}

test.each(['nagios', 'icinga2'] as const)('%s: each old site file opens as the cluster tool', format => {
  const { text } = render(format, 'mode: cluster')
  for (const yaml of ['', 'alarms: checks', 'alarms: cluster']) expect(render(format, yaml).text).toBe(text)
  expect(render(format, '').notes).toEqual([])
  expect(render(format, 'alarms: checks').notes).toEqual([expect.stringContaining('has no effect')])
})

test('in Nagios, the contacts of the cluster still hear of each outage', () => {
  const { find, notes } = render('nagios', onCall)
  const [clients] = find(/description +Clients\n/)
  expect(clients).toMatch(/contact_groups +\+on-call\n/)
  expect(clients).not.toMatch(/null|workhours/)
  expect(notes).toEqual([expect.stringContaining('write mode: cluster')])
})

test('in Icinga 2, the rules of the site still notify them', () => {
  const { text, find } = render('icinga2', onCall)
  expect(text).not.toContain('vars.notification = null')
  const own = expect.stringMatching(/service_name = "Clients[^}]*"on-call"[^}]*"workhours"/)
  expect(find(/^object Notification/)).toEqual([own, own, own])
})

test.each(['mode: cluster', 'alarms: cluster'])('with %s, notify.clients applies as written', way => {
  const { find, notes } = render('nagios', `${way}\n${onCall}`)
  expect(find(/description +Clients\n/)[0]).toMatch(
    /contact_groups +on-call\n +notification_period +workhours/,
  )
  expect(notes).toEqual([])
})

test.each([
  ['nagios', /notifications_enabled +1/],
  ['icinga2', /enable_notifications = true/],
] as const)('%s: the comparison of the backups still notifies', (format, isOn) => {
  const findPair = (yaml: string) => render(format, yaml, withBackups).find(/Pair with d2/)[0]
  expect(findPair('')).toMatch(isOn)
  expect(findPair('mode: cluster')).not.toMatch(isOn)
})
