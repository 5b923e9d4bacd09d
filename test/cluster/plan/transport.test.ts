import { expect, test } from 'vitest'
import type { Format, MetricsFormat } from '../../../lib/cluster/commands/objects/files.ts'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { checks, pair, planOf, siteOf } from '../../support/plan.ts'

const render = (format: Exclude<Format, MetricsFormat>, yaml: string): string =>
  renderFiles(format, planOf(pair, yaml), siteOf(yaml), checks).at(-1)?.text ?? ''
const optionsOf = (yaml: string) =>
  planOf(pair, yaml).services.find(({ name }) => name === 'Director')?.call?.options

test('with ssh, only the service of the agent has another name', () => {
  const names = (yaml: string) => planOf(pair, yaml).services.map(({ name }) => name)
  expect(names('transport: ssh')).toEqual(names('').map(name => (name === 'NRPE' ? 'Agent' : name)))
})

test.each(['nagios', 'icinga2'] as const)('with ssh, the objects for %s do not use NRPE', format => {
  const text: string = render(format, 'transport: ssh\nssh: { port: 2222 }')
  expect(text).not.toMatch(/nrpe|5666/i)
  expect(text).toMatch(/-p 2222|_port = "2222"/)
  expect(text).toMatch(/service_description +Agent\n +dependent_host|parent_service_name = "Agent"/)
})

test('a user from the command line reaches each generated service', () => {
  const site = siteOf('transport: ssh\nssh: { user: admin }')
  const plan = makeClusterPlan(pair, site, { config: ['admin@d1', 'admin@d2'], ssh: true })
  expect(renderFiles('nagios', plan, site, checks).at(-1)?.text).toMatch(
    /_relay!--on \S+ --ssh-option User=admin /,
  )
})

test('with ssh, the sudoers file names its user, and NRPE gets no files', () => {
  expect(render('sudoers', 'transport: ssh')).toMatch(/^lvs-checks ALL=/m)
  expect(render('sudoers', 'transport: ssh\nssh: { user: monitor }')).toMatch(/^monitor ALL=/m)
  expect(() => render('nrpe', 'transport: ssh')).toThrow('uses ssh')
})

test.each([
  ['', { firewall: true, state: ['firewall-unreadable=ok'] }],
  ['firewall: false', {}],
  ['options: { check_lvs_director: { firewall: true } }', { firewall: true }],
  [
    'options: { check_lvs_director: { state: flapping=ok } }',
    { firewall: true, state: ['firewall-unreadable=ok', 'flapping=ok'] },
  ],
])('the firewall with %j', (yaml, options) => {
  expect(optionsOf(yaml)).toEqual(options)
})
