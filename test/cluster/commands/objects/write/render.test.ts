import { expect, test } from 'vitest'
import { validatePlan } from '../../../../../lib/cluster/commands/objects/validate-plan.ts'
import { renderGrafanaFiles } from '../../../../../lib/cluster/commands/objects/write/grafana.ts'
import { renderFiles } from '../../../../../lib/cluster/commands/objects/write/render.ts'
import { checks, pair, planOf, siteOf, sourceOf } from '../../../../support/plan.ts'

const filesOf = (format: Parameters<typeof renderFiles>[0], yaml: string) =>
  new Map(renderFiles(format, planOf(pair, yaml), siteOf(yaml), checks).map(({ path, text }) => [path, text]))

test.each([
  ['', 'nagios,nrpe'],
  ['system: debian', 'nagios'],
  ['system: redhat', 'nrpe'],
  ['system: debian\nsystems: { d2: redhat }', 'nagios,nrpe'],
  ['systems: { d1: redhat, d2: redhat }', 'nagios,nrpe'],
  ['nrpe: { user: nrpe }', 'nrpe'],
  ['system: redhat\nnrpe: { user: monitor }', 'monitor'],
])('with %j, the sudoers file is for %s, and mentions a second user', (yaml, expected) => {
  const text = filesOf('sudoers', `cluster: shop\n${yaml}`).get('lvs-shop') ?? ''
  const users = [...text.matchAll(/^#?(\S+) ALL=/gm)].map(([, user]) => user)
  expect(users.length).toBeGreaterThan(3)
  expect(new Set(users)).toEqual(new Set([expected]))
  expect(text.startsWith('# These rules are for two users')).toBe(expected.includes(','))
})

test.each([
  ['system: redhat', '/usr/lib64/nagios/plugins', '/usr/lib64/nagios/plugins'],
  ['system: redhat\nsystems: { d2: debian }', '/usr/lib64/nagios/plugins', '/usr/lib/nagios/plugins'],
  ['systems: { d2: redhat }\nnrpe: { plugins: /opt/lvs }', '/opt/lvs', '/opt/lvs'],
])('with %j, the directors have their checks in %s and %s', (yaml, ...expected) => {
  const files = filesOf('nrpe', yaml)
  const foldersOf = (file: string) => [...new Set(files.get(file)?.match(/(?<=\]=).*?(?=\/check_)/g))]
  expect(['d1.cfg', 'd2.cfg'].flatMap(foldersOf)).toEqual(expected)
})

test('a host in systems must exist', () => {
  const yaml = 'systems: { d11: redhat }'
  expect(() => validatePlan(planOf(pair, yaml), siteOf(yaml), checks)).toThrow(
    /systems: unknown host 'd11'.*d1/,
  )
})

test('each director and real server has a file of commands, with the directory of the site file', () => {
  const files = filesOf('nrpe', 'cluster: shop\nnrpe: { plugins: /opt/lvs }')
  expect([...files.keys()].slice(0, 3)).toEqual(['d1.cfg', 'd2.cfg', 'shop-rs-192.0.2.21.cfg'])
  for (const text of files.values())
    expect(text).toMatch(/^(command\[[\w.:-]+\]=\/opt\/lvs\/check_\w+ ?.*\n)+$/)
})

test.each(['nagios', 'icinga2'] as const)(
  'in %s, each service has a link to its check in docs/rules.md',
  format => {
    const yaml = 'notes-url: "https://wiki.example.com/lvs/rules.md"'
    const text = [...filesOf(format, yaml).values()].at(-1) ?? ''
    for (const name of ['check_vip_service', 'check_lvs_director', 'check_ipvs_drift'])
      expect(text).toContain(`https://wiki.example.com/lvs/rules.md#${name}`)
    expect(text).toContain('lvs-checks explain check_lvs_realserver')
  },
)

test('the objects go to the zone of the satellites, and the commands to the global zone', () => {
  const yaml = 'cluster: shop\nicinga2: { zone: shop, satellites: [{ name: sat1, address: 192.0.2.200 }] }'
  const files = filesOf('icinga2', yaml)
  expect([...files.keys()]).toEqual([
    'zones.d/global-templates/lvs-commands.conf',
    'zones.d/shop/lvs-shop.conf',
    'conf.d/lvs-shop-zone.conf',
  ])
  expect(files.get('conf.d/lvs-shop-zone.conf')).toContain('object Zone "shop" {')
})

test('without virtual servers, no file for an agent names IPVS', () => {
  const text =
    'vrrp_instance VI_1 {\n interface eth0\n virtual_router_id 51\n virtual_ipaddress {\n192.0.2.10\n }\n}\n'
  const plan = planOf([sourceOf(text)])
  for (const format of ['nrpe', 'sudoers'] as const)
    for (const file of renderFiles(format, plan, siteOf(), checks)) expect(file.text).not.toMatch(/ipvs/i)
})

test('empty contacts of Clients are refused', () => {
  expect(() => siteOf('notify: { clients: { contacts: {} } }')).toThrow(/expected a user or a group/)
})

test('no template of the user turns flap detection on', () => {
  const yaml = 'templates: { host: [generic-host], service: [generic-service] }'
  expect(
    filesOf('nagios', yaml)
      .get('lvs-lvs.cfg')
      ?.match(/flap_detection_enabled +0/g),
  ).toHaveLength(2)
  expect(
    filesOf('icinga2', yaml)
      .get('lvs-lvs.conf')
      ?.match(/"generic-\w+"[^}]*enable_flapping = false/g),
  ).toHaveLength(2)
})

test('the dashboard says Redundancy, like the services', () => {
  const [file] = renderGrafanaFiles(siteOf(''))
  expect(file?.text.match(/(?<="legendFormat": ")Re(?:serve|dundancy)/g)).toEqual(['Redundancy'])
})
