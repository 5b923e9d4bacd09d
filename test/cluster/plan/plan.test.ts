import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { validatePlan } from '../../../lib/cluster/commands/objects/validate-plan.ts'
import type { ClusterPlan } from '../../../lib/cluster/load/plan/cluster-plan.ts'
import type { PlanService } from '../../../lib/objects/plan/plan.ts'
import { directorConfig } from '../../lab/topologies/lvs/config.ts'
import { addressOf } from '../../lab/topologies/lvs/network.ts'
import { checks, pair, planOf, siteOf, sourceOf } from '../../support/plan.ts'

const ends = (name: string) => (each: PlanService) => each.name === name
const namesOn = (plan: ClusterPlan, host: string) =>
  plan.services.filter(each => each.host === host).map(each => each.name)
function serviceOf(plan: ClusterPlan, host: string, name: string) {
  const { call, command } = plan.services.find(each => each.host === host && each.name === name) ?? {}
  if (call === undefined) throw new Error(`no ${name} on ${host}: ${namesOn(plan, host).join(', ')}`)
  return { call, command }
}

/** The lines of an advice as the site file reads them. */
const servicesIn = (advice: ClusterPlan['advice']) =>
  parse(
    advice
      .filter(({ section }) => section === 'services')
      .flatMap(({ lines }) => lines)
      .join('\n'),
  )

const virtualServer = (vip: string, lines: string, servers: readonly string[], port = 80) =>
  `virtual_server ${vip} ${port} {\n lb_algo rr\n lb_kind DR\n protocol TCP\n${lines}\n${servers
    .map(each => ` real_server ${each} ${port} {\n  TCP_CHECK {\n   connect_timeout 1\n  }\n }\n`)
    .join('')}}\n`
const instance = (vips: readonly string[]) =>
  `vrrp_instance VI_1 {\n interface eth0\n virtual_router_id 51\n virtual_ipaddress {\n${vips.join('\n')}\n }\n}\n`

describe('the pair of the lab, with every kind of virtual server', () => {
  const plan = planOf(pair, 'cluster: shop')

  test('has a host for each director, real server and VIP', () => {
    expect(new Set(plan.hosts.map(({ name, kind }) => `${kind} ${name}`))).toEqual(
      new Set([
        'director d1',
        'director d2',
        ...['21', '22', '23', '24'].map(each => `real server shop-rs-192.0.2.${each}`),
        'real server shop-rs-198.51.100.31',
        'VIP shop-vip-192.0.2.10',
        'VIP shop-vip-192.0.2.11',
        'VIP shop-vip-2001:db8::10',
        'VIP shop-vip-2001:db8::11',
        'VIP shop-vip-198.51.100.1',
        'VIP shop-vip-2001:db8:1::1',
      ]),
    )
  })
  test('a director has a service for each check that runs on it', () => {
    expect(namesOn(plan, 'd1')).toEqual(['NRPE', 'Director', 'IPVS table', 'keepalived.conf', 'VIP holders'])
  })
  test('a VIP has a service for ping, and for each port', () => {
    expect(namesOn(plan, 'shop-vip-192.0.2.10')).toEqual([
      'Ping',
      ...['TCP 80', 'TCP 8080', 'TCP 8000', 'TCP 443', 'UDP 53', 'TCP 8081', 'TCP 8082'],
    ])
  })
  test('a real server has a service for each VIP, with the ports of this VIP', () => {
    expect(namesOn(plan, 'shop-rs-192.0.2.21')).toEqual(
      expect.arrayContaining(['NRPE', 'Real server DR 192.0.2.10', 'Real server TUN 192.0.2.10']),
    )
    const { call, command } = serviceOf(plan, 'shop-rs-192.0.2.21', 'Real server DR 192.0.2.10')
    expect(call.options).toEqual({
      method: 'DR',
      firewall: true,
      state: ['firewall-unreadable=ok'],
      vip: ['192.0.2.10'],
      port: ['80', '8080', '8000', '443', '53/udp'],
    })
    expect(command).toBe('lvs_realserver_DR_192.0.2.10')
  })
  test('each real server has a group of its services, and each VIP has one with its real servers', () => {
    const inGroup = (name: string) => plan.services.filter(({ groups }) => groups.includes(name))
    const own = inGroup('shop-rs-192.0.2.21').map(({ name }) => name)
    expect(own).toEqual(namesOn(plan, 'shop-rs-192.0.2.21'))
    expect(inGroup('shop-vip-192.0.2.10').map(({ host, name }) => `${host}!${name}`)).toEqual(
      expect.arrayContaining(['shop-vip-192.0.2.10!TCP 80', 'shop-rs-192.0.2.21!Real server DR 192.0.2.10']),
    )
  })
  test('with NAT, the default route must lead to a VIP in the network of the real server', () => {
    const { call } = serviceOf(plan, 'shop-rs-198.51.100.31', 'Real server NAT')
    expect(call.options).toMatchObject({
      method: 'NAT',
      vip: ['192.0.2.10', '2001:db8::10'],
      gateway: ['198.51.100.1', '2001:db8:1::1'],
    })
  })
  test('with NAT, a real server is behind the directors; with DR, it is not', () => {
    const parents = new Map(plan.hosts.map(each => [each.name, each.parents]))
    expect(parents.get('shop-rs-198.51.100.31')).toEqual(['d1', 'd2'])
    expect(parents.get('shop-rs-192.0.2.21')).toEqual([])
    expect(parents.get('shop-vip-192.0.2.10')).toEqual(['d1', 'd2'])
  })
  test('a service requests the same page as the health checks, from the real servers too', () => {
    expect(serviceOf(plan, 'shop-vip-192.0.2.10', 'TCP 80').call).toEqual({
      check: 'check_vip_service',
      options: {
        'IP-address': '192.0.2.10',
        port: '80',
        connections: '8',
        realserver: (['r1', 'r2', 'r3', 'r4'] as const).map(name => `${addressOf(name)}:80`),
        url: '/health',
      },
    })
  })
  test('with NAT, it does not connect to real servers; with persistence, one connection is enough', () => {
    expect(serviceOf(plan, 'shop-vip-192.0.2.10', 'TCP 8081').call.options).not.toHaveProperty('realserver')
    expect(serviceOf(plan, 'shop-vip-192.0.2.10', 'TCP 8080').call.options).toMatchObject({
      connections: '1',
    })
  })
  test('the advice has a line for each virtual server that the monitoring host cannot check', () => {
    const lines = servicesIn(plan.advice)
    expect(lines).toEqual({
      '192.0.2.10:443': { options: { sni: 'www.example.com' } },
      '192.0.2.11:443': { options: { sni: 'www.example.com' } },
      'fwmark 1': { address: '192.0.2.10', port: 8088 },
      'fwmark 2 IPv6': { address: '2001:db8::11', port: 8088 },
    })
    expect(planOf(pair, JSON.stringify({ services: lines })).advice).toEqual([])
  })
  test('every check accepts its options', () => {
    expect(() => validatePlan(plan, siteOf('cluster: shop'), checks)).not.toThrow()
  })
})

describe('a site file', () => {
  test('names the address and port of a firewall mark', () => {
    const plan = planOf(pair, 'services: {fwmark 1: {address: 192.0.2.11, port: 8088}}')
    expect(serviceOf(plan, 'lvs-vip-192.0.2.11', 'TCP 8088').call.options).toMatchObject({
      hostname: '192.0.2.11',
      port: '8088',
    })
    expect(servicesIn(plan.advice)).not.toHaveProperty('fwmark 1')
  })
  test('names VIPs, and real servers with several addresses', () => {
    const plan = planOf(
      pair,
      'real-servers: {web1: [192.0.2.21, "2001:DB8::21"]}\nvips: {192.0.2.10: {name: shop}}',
    )
    expect(namesOn(plan, 'web1')).toEqual(
      expect.arrayContaining(['Real server DR 192.0.2.10', 'Real server DR 2001:db8::10']),
    )
    expect(namesOn(plan, 'shop')).toContain('TCP 80')
  })
  test('sets the type and the options of a check', () => {
    const site =
      'services: {"192.0.2.10:80": {check: https, options: {url: /shop, string: [Welcome], connections: 3}}}\noptions: {check_vip_service: {warning: "2"}}'
    const { call } = serviceOf(planOf(pair, site), 'lvs-vip-192.0.2.10', 'TCP 80')
    expect(call.options).toMatchObject({
      ssl: true,
      url: '/shop',
      string: ['Welcome'],
      connections: '3',
      warning: '2',
    })
  })
  test.each([
    ['options: {check_vip_ping: {warning: lots}}', /lvs-vip-192\.0\.2\.10: -w: 'lots'/],
    ['services: {"192.0.2.10:80": {options: {warning: "5", critical: "2"}}}', /TCP 80 on .*-w/],
  ])('%s is refused, with the service and the option', (yaml, problem) => {
    expect(() => validatePlan(planOf(pair, yaml), siteOf(yaml), checks)).toThrow(problem)
  })
})

describe('real servers with both families', () => {
  const service = (vip: string, servers: readonly string[], port = 80) =>
    virtualServer(vip, '', servers, port)
  const hostsOf = (text: string, yaml = '') =>
    planOf([sourceOf(text)], yaml)
      .hosts.filter(({ kind }) => kind === 'real server')
      .map(({ name, address, alias }) => [name, address, ...(alias.match(/[\da-f:.]{7,}/g) ?? [])])
  const [four, six] = [
    ['192.0.2.21', '192.0.2.22'],
    ['2001:db8::21', '2001:db8::22'],
  ]

  test('have one host if the same service has the same digits in both', () => {
    const text = service('2001:db8::10', six) + service('192.0.2.10', four)
    expect(hostsOf(text)).toEqual([
      ['lvs-rs-192.0.2.21', '192.0.2.21', '192.0.2.21', '2001:db8::21'],
      ['lvs-rs-192.0.2.22', '192.0.2.22', '192.0.2.22', '2001:db8::22'],
    ])
    expect(planOf([sourceOf(text)]).advice).toEqual([])
  })
  test('take the name of the site file, even if it names one of the addresses', () => {
    const text = service('192.0.2.10', four) + service('2001:db8::10', six)
    const names = hostsOf(text, 'real-servers: { web1: [192.0.2.21], web2: ["2001:db8::22"] }')
    expect(names.map(([name]) => name)).toEqual(['web1', 'web2'])
    const apart = 'real-servers: { web1: [192.0.2.21], other: ["2001:db8::21"] }'
    expect(hostsOf(text, apart).map(([name]) => name)).toEqual(['web1', 'lvs-rs-192.0.2.22', 'other'])
  })
  test.each([
    ['other digits', service('192.0.2.10', four) + service('2001:db8::10', ['2001:db8::a', '2001:db8::b'])],
    ['another order', service('192.0.2.10', four) + service('2001:db8::10', six.toReversed())],
    ['other digits of the VIPs', service('192.0.2.10', four) + service('2001:db8::99', six)],
    [
      'only some of the digits',
      service('192.0.2.10', four) + service('2001:db8::10', ['2001:db8::21', '2001:db8::9']),
    ],
  ])('have two hosts with %s, and the advice has the line that joins them', (_, text) => {
    expect(hostsOf(text)).toHaveLength(4)
    const { advice } = planOf([sourceOf(text)])
    const yaml = ['real-servers:', ...advice.flatMap(({ lines }) => lines.map(line => `  ${line}`))].join(
      '\n',
    )
    expect(hostsOf(text, yaml)).toHaveLength(2)
    expect(planOf([sourceOf(text)], yaml).advice).toEqual([])
  })
  test('get advice by their digits, not by their order', () => {
    const text = service('192.0.2.10', four) + service('2001:db8::10', six.toReversed())
    expect(planOf([sourceOf(text)]).advice.flatMap(({ lines }) => lines)).toEqual([
      'lvs-rs-192.0.2.21: [192.0.2.21, "2001:db8::21"]',
      'lvs-rs-192.0.2.22: [192.0.2.22, "2001:db8::22"]',
    ])
  })
  test.each([
    ['ports', service('192.0.2.10', four) + service('2001:db8::10', six, 81)],
    ['numbers of real servers', service('192.0.2.10', four) + service('2001:db8::10', six.slice(1))],
  ])('have two hosts, and no advice, with different %s', (_, text) => {
    expect(hostsOf(text).length).toBeGreaterThan(2)
    expect(planOf([sourceOf(text)]).advice).toEqual([])
  })
  test('are not joined if two services claim the same address', () => {
    const text =
      service('192.0.2.10', four) +
      service('2001:db8::10', six) +
      service('192.0.2.11', ['198.51.100.21', '198.51.100.22'], 81) +
      service('2001:db8::11', six, 81)
    expect(hostsOf(text)).toHaveLength(6)
  })
})

describe('names', () => {
  const base = instance(['192.0.2.10']) + virtualServer('192.0.2.10', '', ['192.0.2.21', '192.0.2.22'])
  const more = `${instance(['192.0.2.9', '192.0.2.10'])}${virtualServer('192.0.2.9', '', ['192.0.2.20', '192.0.2.21'])}${virtualServer('192.0.2.10', '', ['192.0.2.20', '192.0.2.21', '192.0.2.22'])}${virtualServer('192.0.2.10', '', ['192.0.2.21'], 25)}`
  const identities = (text: string) =>
    planOf([sourceOf(text, { name: 'lvs1' })]).services.map(({ host, name }) => `${host}!${name}`)

  test('do not change if VIPs, ports and real servers are added', () => {
    expect(identities(base).filter(each => !identities(more).includes(each))).toEqual([])
    expect(identities(more).length).toBeGreaterThan(identities(base).length)
  })
  test('of directors come from the site file, the router_id or the name of the file', () => {
    const name = (text: string, given: Parameters<typeof sourceOf>[1]) =>
      planOf([sourceOf(text, given)]).hosts[0]?.name
    expect(name(base, { name: 'lvs1', config: 'a.conf' })).toBe('lvs1')
    expect(name(`global_defs {\n router_id LVS_A\n}\n${base}`, { config: 'a.conf' })).toBe('LVS_A')
    expect(name(`global_defs {\n router_id 调度器一\n}\n${base}`, { config: 'a.conf' })).toBe('a')
    expect(name(base, { config: '/backup/lvs-a.conf' })).toBe('lvs-a')
  })
  test('two directors with the same name are refused', () => {
    expect(() => planOf([sourceOf(base, { name: 'x' }), sourceOf(base, { name: 'x' })])).toThrow(', x')
  })
})

describe('a pair without virtual servers', () => {
  const twoInstances = instance(['192.0.2.10']) + instance(['2001:db8::10']).replace('VI_1', 'VI_6')
  const haproxy = ['lvs1', 'lvs2'].map(name => sourceOf(twoInstances, { name }))

  test('has no service for the IPVS table', () => {
    const { services } = planOf(haproxy)
    expect(services.filter(({ call }) => call?.check === 'check_ipvs_drift')).toEqual([])
    expect(namesOn(planOf(haproxy), 'lvs1')).toContain('Director')
  })
  test('gets advice to name what is behind its VIPs, until the site file does', () => {
    const lines = servicesIn(planOf(haproxy).advice)
    const keys = ['192.0.2.10:80', '192.0.2.10:443', '[2001:db8::10]:80', '[2001:db8::10]:443']
    expect(Object.keys(lines)).toEqual(keys)
    // Then the advice is to name the hosts of the certificates.
    const next = servicesIn(planOf(haproxy, JSON.stringify({ services: lines })).advice)
    expect(Object.keys(next)).toEqual(keys.filter(key => key.endsWith('443')))
    const none = 'services: { "192.0.2.10:80": { check: none }, "[2001:db8::10]:80": {} }'
    expect(planOf(haproxy, none).advice).toEqual([])
  })
  test.each([
    ['"192.0.2.10:80": {}', 'lvs-vip-192.0.2.10', 80, {}],
    ['"192.0.2.10:443": {}', 'lvs-vip-192.0.2.10', 443, { ssl: true }],
    ['"[2001:DB8::10]:6443": { check: https }', 'lvs-vip-2001:db8::10', 6443, { ssl: true }],
    ['192.0.2.10 3306: {}', 'lvs-vip-192.0.2.10', 3306, { hostname: '192.0.2.10' }],
  ])('accepts the service %s', (line, host, port, options) => {
    const { call } = serviceOf(planOf(haproxy, `services:\n  ${line}`), host, `TCP ${port}`)
    expect(call).toMatchObject({ check: 'check_vip_service', options: { port: `${port}`, ...options } })
    expect(call.options).not.toHaveProperty('realserver')
  })
  test('checks a VIP that does not answer ping on the port of its service', () => {
    const yaml = 'vips: { 192.0.2.10: { ping: false } }\nservices: { "192.0.2.10:6443": {} }'
    const host = planOf(haproxy, yaml).hosts.find(({ address }) => address === '192.0.2.10')
    expect(host?.call).toMatchObject({ check: 'check_vip_service', options: { port: '6443' } })
  })
})

describe('a service with TLS', () => {
  const sslGet = (more = '') =>
    sourceOf(
      instance(['192.0.2.10']) +
        virtualServer('192.0.2.10', '', ['192.0.2.21', '192.0.2.22'], 443).replaceAll(
          'TCP_CHECK {',
          `SSL_GET {\n url {\n path /health\n }\n${more}`,
        ),
    )
  const callIn = (source: ReturnType<typeof sourceOf>, yaml?: string) =>
    serviceOf(planOf([source], yaml), 'lvs-vip-192.0.2.10', 'TCP 443').call
  const watch = { ssl: true, certificate: '14,7', 'continue-after-certificate': true, url: '/health' }

  test('is asked for the host name of the health checks, and must have its certificate', () => {
    const { options } = callIn(sslGet('virtualhost www.example.com'))
    expect(options).toMatchObject({ ...watch, hostname: 'www.example.com', 'IP-address': '192.0.2.10' })
    expect(options).not.toHaveProperty('no-verify')
    expect(planOf([sslGet('virtualhost www.example.com')]).advice).toEqual([])
  })
  test('needs a trusted chain if no name is known, and the advice has the line to name it', () => {
    const { options } = callIn(sslGet())
    expect(options).toMatchObject({ ...watch, 'any-name': true })
    expect(options).not.toHaveProperty('hostname')
    const lines = servicesIn(planOf([sslGet()]).advice)
    expect(lines).toEqual({ '192.0.2.10:443': { options: { hostname: 'www.example.com' } } })
    const named = callIn(sslGet(), JSON.stringify({ services: lines }))
    expect(named.options).toMatchObject({ ...watch, hostname: 'www.example.com' })
    expect(named.options).not.toHaveProperty('any-name')
  })
  test('keeps its other settings in the line of the advice', () => {
    const yaml = 'services: { "192.0.2.10:443": { check: https, options: { warning: 2 } } }'
    expect(servicesIn(planOf([sslGet()], yaml).advice)).toEqual({
      '192.0.2.10:443': { check: 'https', options: { warning: '2', hostname: 'www.example.com' } },
    })
  })
  test.each([
    'services: { "192.0.2.10:443": { options: { no-verify: true } } }',
    'services: { "192.0.2.10:443": { options: { server-name: www.example.com } } }',
    'options: { check_vip_service: { hostname: www.example.com } }',
    'options: { check_vip_service: { no-verify: true } }',
  ])('needs no advice with %s', yaml => {
    expect(planOf([sslGet()], yaml).advice).toEqual([])
  })
  test.each(['"no name"', '192.0.2.10'])('does not use virtualhost %s, which no certificate has', name => {
    expect(callIn(sslGet(`virtualhost ${name}`)).options).toMatchObject({ 'any-name': true })
  })
  test('prefers the options of the site file', () => {
    const yaml = 'options: { check_vip_service: { hostname: shop.example.com, certificate: "30,14" } }'
    expect(callIn(sslGet('virtualhost www.example.com'), yaml).options).toMatchObject({
      hostname: 'shop.example.com',
      certificate: '30,14',
    })
  })
})

describe('a pair with virtual servers on some VIPs', () => {
  const text =
    instance(['192.0.2.10', '192.0.2.11', '198.51.100.1 dev eth1']) +
    virtualServer('192.0.2.10', '', ['198.51.100.21']).replace('DR', 'NAT')

  test('gets advice for the others, but not for the gateway of the real servers', () => {
    const plan = planOf([sourceOf(text)])
    expect(Object.keys(servicesIn(plan.advice))).toEqual(['192.0.2.11:80', '192.0.2.11:443'])
    expect(namesOn(plan, 'keepalived')).toContain('IPVS table')
  })
  test('may also have a program on another port of a balanced VIP, if the site file says how to check it', () => {
    expect(() => planOf([sourceOf(text)], 'services: { "192.0.2.10:81": {} }')).toThrow('192.0.2.10:80')
    const plan = planOf([sourceOf(text)], 'services: { "192.0.2.10:81": { check: tcp } }')
    expect(namesOn(plan, 'lvs-vip-192.0.2.10')).toEqual(['Ping', 'TCP 80', 'TCP 81'])
  })
})

describe('a director', () => {
  test('that is also the sorry server has only one host', () => {
    const text =
      instance(['192.0.2.10']) + virtualServer('192.0.2.10', ' sorry_server 127.0.0.1 80', ['192.0.2.21'])
    expect(planOf([sourceOf(text)]).hosts.map(({ address }) => address)).not.toContain('127.0.0.1')
  })
  test('that is also a real server has the services of both', () => {
    const text = instance(['192.0.2.10']) + virtualServer('192.0.2.10', '', ['192.0.2.2', '192.0.2.3'])
    const plan = planOf([
      sourceOf(text, { name: 'lvs1', address: '192.0.2.2' }),
      sourceOf(text, { name: 'lvs2', address: '192.0.2.3' }),
    ])
    expect(plan.hosts.filter(({ kind }) => kind === 'real server')).toEqual([])
    expect(namesOn(plan, 'lvs1')).toEqual(expect.arrayContaining(['Director', 'Real server DR 192.0.2.10']))
    expect(plan.services.filter(ends('NRPE')).map(({ host }) => host)).toEqual(['lvs1', 'lvs2'])
  })
})

describe('the pair', () => {
  const directors = (['d1', 'd2'] as const).map(name =>
    sourceOf(directorConfig(name), { name, config: `${name}.conf`, copy: `/var/lib/lvs/${name}.conf` }),
  )
  test('is compared if the monitoring host has copies of both files', () => {
    const plan = planOf(directors)
    expect(serviceOf(plan, 'd1', 'Pair with d2')).toMatchObject({
      call: { options: { config: '/var/lib/lvs/d1.conf', copy: true, peer: '/var/lib/lvs/d2.conf' } },
      command: undefined,
    })
    expect(() => validatePlan(plan, siteOf(''), checks)).not.toThrow()
  })
  test('is not compared without them', () => {
    expect(namesOn(planOf(pair), 'd1').join()).not.toContain('Pair')
  })
})
