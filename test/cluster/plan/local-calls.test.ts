import { expect, test } from 'vitest'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { listBoundServices } from '../../../lib/cluster/load/plan/listeners.ts'
import { narrowToStandbys } from '../../../lib/cluster/load/plan/local-calls.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { checks, siteOf, sourceOf } from '../../support/plan.ts'

const vip = '192.0.2.10'
const instance = (address: string): string =>
  `vrrp_instance WEB {\n interface eth0\n virtual_router_id 51\n virtual_ipaddress {\n ${address}\n }\n}\n`
const balancing = (name: string): string =>
  `virtual_server ${name} {\n lb_kind DR\n protocol TCP\n real_server 192.0.2.21 25 {\n }\n}\n`

function planFor(service: string, configs: readonly string[] = [instance(vip), instance(vip)], more = '') {
  const site = siteOf(`services: { "${vip}:443": ${service} }\n${more}`)
  const sources = configs.map((text, at) =>
    sourceOf(text, { name: `d${at + 1}`, address: `192.0.2.${at + 1}` }),
  )
  const plan = makeClusterPlan(sources, site, { site: '/etc/shop.yaml' })
  const render = (format: 'nrpe' | 'nagios' | 'icinga2'): string =>
    renderFiles(format, plan, site, checks)
      .map(({ text }) => text)
      .join('')
  return { plan, render, request: plan.hosts[1]?.local?.requests[0] }
}

test('a standby gets the request of the VIP, but no limit for its time', () => {
  const { request } = planFor(
    '{ options: { hostname: www.example.com, url: /shop, string: [Welcome], warning: 1 } }',
  )
  const same = {
    hostname: 'www.example.com',
    url: '/shop',
    string: ['Welcome'],
    ssl: true,
    certificate: '14,7',
  }
  expect(request?.call.options).toMatchObject({ ...same, 'IP-address': '192.0.2.2' })
  expect(request?.agentCall?.options).toMatchObject({ ...same, 'IP-address': '127.0.0.1' })
  expect(request?.call.options).not.toHaveProperty('warning')
})

test('without a name, the request still names the VIP', () => {
  expect(planFor('{}').request?.call.options.hostname).toBe(vip)
  expect(planFor('{ check: tcp, options: { ssl: true } }').request?.call.options).toMatchObject({
    hostname: '192.0.2.2',
    sni: vip,
  })
})

test.each(['bearer-file: /etc/SECRET', 'url: "/?token=SECRET"', 'header: ["X-Key: SECRET"]', 'post: SECRET'])(
  'no agent gets a request with %s',
  option => {
    const { request, render } = planFor(`{ options: { ${option} } }`)
    expect(JSON.stringify(request?.call)).toContain('SECRET')
    expect(request?.agentCall).toBeUndefined()
    expect(render('nrpe')).not.toMatch(/SECRET|lvs_requests/)
  },
)

test('only a command that may fail has --local-service', () => {
  const lines = planFor('{}').render('nrpe').split('\n')
  expect(lines.filter(line => line.includes('--local-service'))).toEqual(
    Array(2).fill(expect.stringMatching(/^command\[lvs_services\]=.* --agent /)),
  )
})

test('only the directors that may get the VIP are asked, and none if IPVS may take the port', () => {
  const listAsked = (service: string, ...configs: string[]): string[] =>
    planFor(service, configs).plan.hosts.flatMap(({ name, local }) => (local ? name : []))
  expect(listAsked('{}', instance(vip), instance('192.0.2.11'), instance(vip))).toEqual(['d1', 'd3'])
  expect(listAsked('{ check: none }', instance(vip))).toEqual([])
  for (const name of ['fwmark 1', `${vip} 0`])
    expect(
      listAsked(
        '{ check: tcp }',
        instance(vip) + balancing(name).replace('lb_kind', 'persistence_timeout 9\n $&'),
      ),
    ).toEqual([])
  expect(planFor('{ ask-real-servers: false }').request).toBeUndefined()
})

test('--standby asks neither real servers nor virtual servers', () => {
  const config = instance(vip) + balancing(`${vip} 25`)
  const { hosts, services } = narrowToStandbys(planFor('{ check: tcp }', [config, config]).plan)
  expect(hosts.map(({ kind }) => kind)).toEqual(['director', 'director', 'VIP'])
  expect(services.flatMap(({ name, command }) => (command ? [] : name))).toEqual(['TCP 443'])
})

test('without a site file, only a port that is bound to the VIP alone counts', () => {
  const bound = [22, 53, 443, 8080].map(port => ({ address: vip, port }))
  const others = [
    { address: '0.0.0.0', port: 80 },
    { address: '127.0.0.1', port: 443 },
    { address: '192.0.2.1', port: 8080 },
  ]
  expect(listBoundServices([vip], [...bound, ...others])).toEqual([`${vip}:443`])
})

test('the VIP must be writable, but a standby may be a replica', () => {
  const { plan, request } = planFor('{ check: redis }')
  const { call } = plan.services.find(({ name }) => name === 'TCP 443') ?? {}
  expect(call).toMatchObject({ mode: 'tcp', options: { protocol: 'redis' } })
  expect(call?.options).not.toHaveProperty('read-only')
  expect(request?.agentCall?.options).toMatchObject({ protocol: 'redis', 'read-only': true })
  expect(planFor('{ check: redis, options: { auth-file: /login } }').request?.agentCall).toBeUndefined()
})

test('Kubernetes is asked for /readyz, and may only refuse a stranger', () => {
  const options = (more: string) =>
    planFor(`{ check: kubernetes, options: { ${more} } }`).request?.call.options
  expect(options('')).toMatchObject({ ssl: true, url: '/readyz', expect: '200,401' })
  expect(options('bearer-file: /token')).not.toHaveProperty('expect')
})

test('the directors get role-checks of the site file', () => {
  const { render } = planFor('{}', undefined, 'options: { check_lvs_realserver: { role-checks: true } }')
  expect(render('nrpe')).toMatch(/--local-service .*--role-checks/)
})
