import { expect, test } from 'vitest'
import { validatePlan } from '../../../../../lib/cluster/commands/objects/validate-plan.ts'
import { renderFiles } from '../../../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { checks, pair, siteOf, sourceOf } from '../../../../support/plan.ts'
import { tracking } from '../../../lvs-failover/cluster.ts'

const planFor = (yaml: string, sources = pair) =>
  makeClusterPlan(sources, siteOf(yaml), { site: '/etc/shop.yaml' })

/** The shared commands, the objects, and among them the service Failover. */
function render(format: 'nagios' | 'icinga2', yaml: string) {
  const [commands = '', objects = ''] = renderFiles(format, planFor(yaml), siteOf(yaml), checks).map(
    ({ text }) => text,
  )
  const service = objects.split(/\n\n/).find(each => each.includes('Failover')) ?? ''
  return { commands, objects, service }
}

test('in Nagios, Failover runs seldom, knows the downtimes, and leaves silent agents to their own alarm', () => {
  const { commands, service } = render('nagios', '')
  expect(commands).toMatch(/command_name +lvs-check_lvs_failover\n/)
  expect(service).toMatch(
    /lvs-check_lvs_failover!--site \/etc\/shop\.yaml --shared \S+ --downtimes '\$HOSTDOWNTIME:/,
  )
  expect(service).toMatch(/check_interval +10\n +retry_interval +1\n +notification_options +w,r\n/)
})

test('in Icinga 2, its command reads the variable with the downtimes', () => {
  const { commands, service } = render('icinga2', '')
  expect(service).toContain('vars.lvs_failover_downtimes = {{')
  expect(commands).toContain('$lvs_failover_downtimes$')
})

test.each([
  ['nagios', /notifications_enabled +0/, /notifications_enabled/],
  ['icinga2', /enable_notifications = false/, /enable_notifications/],
] as const)('in %s, it does not notify beside Redundancy', (format, off, setting) => {
  const { objects, service } = render(format, '')
  expect(objects.split(/\n\n/).find(each => each.includes('lvs-lvs-service'))).toMatch(off)
  expect(service).not.toMatch(setting)
})

test('it takes the time limit of check_lvs_cluster, but not the options that it lacks', () => {
  const yaml =
    'options: { check_lvs_cluster: { timeout: 50, since: 1h }, check_lvs_failover: { strict: true } }'
  expect(planFor(yaml).failover?.call?.options).toEqual({
    site: '/etc/shop.yaml',
    timeout: '50',
    strict: true,
  })
  const wrong = 'options: { check_lvs_failover: { about: clients } }'
  expect(() => validatePlan(planFor(wrong), siteOf(wrong), checks)).toThrow(
    /check_lvs_failover has no option about/,
  )
})

test('one director has no such service', () => {
  expect(planFor('', pair.slice(0, 1)).failover).toBeUndefined()
})

test('each agent gets lvs_boot, with the calls of lvs_status', () => {
  for (const { text } of renderFiles('nrpe', planFor(''), siteOf(''), checks)) {
    const find = (name: string) => new RegExp(`^command\\[${name}\\]=(.*--call.*)`, 'm').exec(text)?.[1]
    expect(find('lvs_boot')).toBe(`${find('lvs_status')} --boot`)
  }
})

test('the comparison of two copies gets the preferences', () => {
  const sources = [150, 100].map(priority =>
    sourceOf(tracking(-20)(priority), { name: `lvs${priority}`, copy: `/var/backups/lvs${priority}.conf` }),
  )
  const optionsOf = (yaml: string) => planFor(yaml, sources).services.find(({ peer }) => peer)?.call?.options
  expect(optionsOf('preferences: chk_haproxy')).toMatchObject({ preference: ['chk_haproxy'] })
  expect(optionsOf('')).not.toHaveProperty('preference')
  expect(() => optionsOf('preferences: chk_nginx')).toThrow(/preferences: no director tracks 'chk_nginx'/)
})
