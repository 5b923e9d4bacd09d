import { describe, expect, test } from 'vitest'
import { validatePlan } from '../../../lib/cluster/commands/objects/validate-plan.ts'
import { readSite, readSiteForChecks } from '../../../lib/cluster/load/file/read-site.ts'
import { addSiteOptions } from '../../../lib/cluster/load/file/site-options.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { commandOf } from '../../../lib/objects/plan/call.ts'
import { checks, siteOf, sourceOf } from '../../support/plan.ts'
import { instance } from '../description/support.ts'

const read = (yaml: string) => readSiteForChecks(yaml, '/site.yaml', '/var/lib/nagios')
const sources = [sourceOf(instance(), { name: 'lb1' })]

describe('a mistake in a setting', () => {
  test.each([
    'cluster: my shop',
    'contacts: admins',
    'templates: { hosts: generic-host }',
    'contact: { groups: admins }',
    'check: { interval: soon }',
    'alarms: all\nperiod: [a, b]',
    'notify: { clients: { contacts: {} } }',
    'icinga2: { satellites: [] }',
    'monitoring: [my host]',
    'system: suse',
    'real-servers: { web 1: 192.0.2.21 }',
    'description: The shop',
  ])('%j is skipped by the checks, but refused for generated files', yaml => {
    const { notes, skipped: _, ...site } = read(`${yaml}\nnrpe: { port: 5667 }`)
    expect(site).toEqual(read('nrpe: { port: 5667 }'))
    expect(notes?.[0]).toMatch(/^the checks ignore this setting: \/site\.yaml:1:\d+: /)
    expect(() => readSite(yaml, '/site.yaml')).toThrow(/^\/site\.yaml:1:/)
  })

  test('leaves the settings beside it', () => {
    const site = read('nrpe: { port: 5667, user: a b }\nvips: { 192.0.2.10: { name: a b, ping: no } }')
    expect([site.nrpe.port, site.vips, site.notes?.length]).toEqual([
      5667,
      { '192.0.2.10': { ping: false } },
      2,
    ])
  })

  test.each([
    ['nrpe: { port: x }', 'nrpe.port'],
    ['servises: {}', 'did you mean services'],
    ['"192.0.2.10:80": { check: http }', 'unknown setting'],
    ['period: [a]\ntransport: rsh', 'transport'],
    ['vips: { 192.0.2.10: { ping: never } }', 'ping'],
    ['[a]', ':1:1: '],
  ])('%j is refused, because a verdict may need it', (yaml, cause) => {
    expect(() => read(yaml)).toThrow(cause)
  })

  test('that names hosts does not end the checks', () => {
    const site = siteOf('existing-hosts: [gone]\nreal-servers: { web1: 192.0.2.99 }')
    const plan = makeClusterPlan(sources, site)
    expect(plan.mismatches).toHaveLength(2)
    expect(() => validatePlan(plan, site, checks)).toThrow('192.0.2.99')
  })

  test('that is an unknown option reaches only its own check', () => {
    const call = {
      check: 'check_vip_service',
      mode: 'tcp',
      options: { port: '25', ulr: '/', jail: true },
    } as const
    expect(commandOf(call, checks)).toEqual(['check_vip_service', '--tcp', '--port=25', '--ulr=/', '--jail'])
  })

  test('that is an option of check_lvs_cluster leaves its other options', () => {
    const site = siteOf('options: { check_lvs_cluster: { since: yesterday, max-hosts: [1, 2], ssh: yes } }')
    expect(addSiteOptions({}, site)).toEqual({ ssh: true })
    expect(makeClusterPlan(sources, site).notes).toEqual(
      ['--max-hosts', '--since'].map(name => expect.stringContaining(name)),
    )
  })

  test('gives only a few notes', () => {
    expect(read(`monitoring: [${'1.2, '.repeat(500)}]`).notes).toHaveLength(5)
  })
})

test('~ is the home directory of the user who runs the check', () => {
  const { options } = read(
    'options: { check_vip_service: { auth-file: ~/a }, check_lvs_director: { log: ~/b } }',
  )
  expect(options).toEqual({
    check_vip_service: { 'auth-file': '/var/lib/nagios/a' },
    check_lvs_director: { log: '~/b' },
  })
})

describe('a flag with no', () => {
  const optionsOf = (name: string, yaml: string) =>
    makeClusterPlan(sources, siteOf(yaml)).services.find(each => each.name === name)?.call?.options
  const https = (own: string, general = '') =>
    optionsOf(
      'TCP 443',
      `services: { "192.0.2.10:443": { options: { ${own} } } }\noptions: { check_vip_service: { ${general} } }`,
    )

  test('is the same as no flag', () => {
    expect(https('no-body: no, verbose: false', 'linespan: off')).toEqual(https(''))
  })
  test('switches off a flag of all services', () => {
    expect(https('', 'no-body: yes')).toHaveProperty('no-body', true)
    expect(https('no-body: no', 'no-body: yes')).not.toHaveProperty('no-body')
  })
  test('switches off a flag that the program adds', () => {
    expect(https('')).toMatchObject({ 'no-verify': true, certificate: '14,7' })
    expect(https('no-verify: no')).not.toHaveProperty('no-verify')
    expect(https('ssl: no')).not.toHaveProperty('certificate')
    expect(optionsOf('Director', '')).toHaveProperty('firewall')
    expect(optionsOf('Director', 'options: { check_lvs_director: { firewall: no } }')).toEqual({})
  })
})
