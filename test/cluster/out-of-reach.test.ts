import { describe, expect, test } from 'vitest'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import type { RuleId } from '../../lib/cluster/rules/findings.ts'
import type { HostView } from '../../lib/cluster/wire/answer.ts'
import type { Report } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { planOf, siteOf, sourceOf } from '../support/plan.ts'
import { diagnose } from './diagnose.ts'
import { snapshotOf } from './model.ts'
import { reportOf, show, withFacts } from './support.ts'

const vip = '192.0.2.10'
const gateway = '198.51.100.1'
const servers: readonly string[] = ['198.51.100.21', '198.51.100.22']
const [first = '', second = ''] = servers
const key = `TCP ${vip}:80`

function makeSources(method: string) {
  const instance = (name: string, device: string, id: number, address: string): string =>
    `vrrp_instance ${name} {\ninterface ${device}\nvirtual_router_id ${id}\nvirtual_ipaddress {\n${address}\n}\n}\n`
  const config = `vrrp_sync_group BOTH {\ngroup {\nOUTER\nINNER\n}\n}
${instance('OUTER', 'eth0', 51, vip)}${instance('INNER', 'eth1', 52, gateway)}
virtual_server ${vip} 80 {\nlb_kind ${method}\nprotocol TCP
${servers.map(address => `real_server ${address} 80 {\nTCP_CHECK {\n}\n}\n`).join('')}}\n`
  return ['d1', 'd2'].map((name, at) =>
    sourceOf(config, { name, address: `192.0.2.${at + 1}`, config: `${name}.conf` }),
  )
}

interface Situation {
  readonly method?: 'NAT' | 'DR'
  /** How the pings into the inner network fail. */
  readonly silence?: string
  /** These real servers answer the monitoring host. */
  readonly heard?: readonly string[]
  readonly inUse?: readonly string[]
  readonly gatewayOn?: string
  readonly isServed?: boolean
  readonly more?: readonly Report[]
}

function takeSnapshot(situation: Situation): Snapshot {
  const { method = 'NAT', silence = 'no-reply', heard = [], inUse = servers } = situation
  const { gatewayOn = 'd1', isServed = true, more = [] } = situation
  const sources = makeSources(method)
  const instance = (name: string, address: string, isHeld: boolean) =>
    isHeld
      ? ({ name, role: 'MASTER', held: [address], notHeld: [] } as const)
      : ({ name, role: 'BACKUP', held: [], notHeld: [address] } as const)
  const views = ['d1', 'd2'].map(
    (host): HostView => ({
      host,
      instances: [instance('OUTER', vip, host === 'd1'), instance('INNER', gateway, host === gatewayOn)],
      table: [{ key, scheduler: 'wlc', servers: inUse.map(address => [address, 80, method, 1, 0]) }],
    }),
  )
  const well = (report: Report): Report => withFacts({ ...report, state: 'OK', problems: [] })
  const ping = (host: string, check: string): Report =>
    reportOf({ host, check }, silence, 'no ping', {
      state: silence === 'own-network' ? 'UNKNOWN' : 'CRITICAL',
    })
  const request = reportOf({ host: vip, check: 'check_vip_service', port: 80 }, 'no-answer', 'no answer')
  const reports: Report[] = [
    well(ping(vip, 'check_vip_ping')),
    ping(gateway, 'check_vip_ping'),
    isServed ? well(request) : request,
    ...servers.flatMap(host =>
      heard.includes(host)
        ? well(ping(host, 'check_lvs_realserver'))
        : [
            ping(host, 'check_lvs_realserver'),
            reportOf({ host, check: 'check_lvs_cluster' }, 'agent-silent', 'no results', {
              state: 'UNKNOWN',
            }),
          ],
    ),
    ...more,
  ]
  return snapshotOf(sources, { layout: describeCluster(planOf(sources), sources, siteOf()), views, reports })
}

const listCauses = (situation: Situation): string[] =>
  diagnose(takeSnapshot(situation)).causes.map(({ cause }) => `${cause.rule} ${cause.host}`)

const removal = (failure: string, ...realServers: readonly string[]): Report =>
  reportOf({ host: 'd1', check: 'check_ipvs_drift' }, 'real-server-missing', 'removed', {
    state: 'WARNING',
    about: { realServers, services: [key] },
    values: { failure },
  })

describe('a network that only the directors reach', () => {
  test.each(['no-reply', 'unreachable', 'own-network'])('is not checked after %s', silence => {
    const snapshot: Snapshot = takeSnapshot({ silence })
    expect(diagnose(snapshot).state).toBe('OK')
    expect(show(snapshot)).toContain(`not checked: ping and agent for ${first} and ${second}`)
    expect(show(snapshot)).toContain(`not checked: ping for ${gateway}`)
  })

  test('needs no direct request to a real server', () => {
    const direct = (reason: RuleId): Report =>
      reportOf({ host: vip, check: 'check_vip_service', port: 80 }, 'realserver-failed', 'fails', {
        state: 'WARNING',
        about: { realServers: servers },
        values: { reason },
      })
    expect(listCauses({ method: 'DR', more: [direct('no-answer')] })).toEqual([])
    expect(listCauses({ method: 'DR', more: [direct('status')] })).toEqual([`realserver-failed ${vip}`])
  })

  test('does not hide a real server that the directors have removed', () => {
    expect(listCauses({ inUse: [second], more: [removal('silent', first)] })).toEqual([
      'real-server-missing d1',
    ])
  })

  test('is not the cause if the real servers refuse the health checks', () => {
    const more: Report[] = [removal('closed-port', ...servers)]
    expect(listCauses({ inUse: [], isServed: false, more })[0]).toBe('real-server-missing d1')
  })

  test('is not the cause of an outage behind NAT, and the steps name the return path', () => {
    expect(listCauses({ isServed: false })).toEqual([`no-answer ${vip}`])
    expect(show(takeSnapshot({ isServed: false }))).toContain('With NAT, the answers must pass d1')
  })

  test('does not excuse a silent real server whose neighbour answers', () => {
    expect(listCauses({ heard: [second] })).toEqual([`no-reply ${first}`])
  })

  test('excuses a silent real server if the ping of its neighbour has no result', () => {
    const snapshot: Snapshot = takeSnapshot({})
    const hung = reportOf({ host: second, check: 'check_lvs_realserver' }, 'ping-hung', 'overloaded', {
      state: 'UNKNOWN',
    })
    const reports: Report[] = [...snapshot.reports.filter(({ host }) => host !== second), hung]
    expect(diagnose({ ...snapshot, reports }).causes.map(({ cause }) => cause.rule)).toEqual(['ping-hung'])
  })

  test('does not excuse silent real servers with DR if the service fails too', () => {
    expect(listCauses({ method: 'DR', isServed: false })).toContain(`no-reply ${first}`)
  })
})

describe('the gateway VIP', () => {
  test.each(['d2', 'no director'])('is the cause of an outage if it is on %s', gatewayOn => {
    expect(listCauses({ gatewayOn, isServed: false })).toEqual(['gateway-apart d1'])
  })

  test('may be on another director while the service answers', () => {
    expect(listCauses({ gatewayOn: 'd2' })).toEqual([])
  })
})

describe('the generated objects', () => {
  const accepted: string[] = ['no-reply=ok', 'unreachable=ok', 'own-network=ok']
  const findStates = (yaml: string, address: string) =>
    planOf(makeSources('NAT'), yaml).hosts.find(host => host.address === address)?.call.options.state

  test('keep the host of a gateway VIP up, unless it should answer ping', () => {
    expect(findStates('', gateway)).toEqual(accepted)
    expect(findStates('', vip)).toBeUndefined()
    expect(findStates(`vips: { ${gateway}: { ping: true } }`, gateway)).toBeUndefined()
  })

  test('obey ping: false for a VIP without a service', () => {
    const { hosts } = planOf(makeSources('DR'), `vips: { ${gateway}: { ping: false } }`)
    expect(hosts.find(({ address }) => address === gateway)).toMatchObject({
      isRedundant: true,
      call: { options: { state: accepted } },
    })
  })

  test('do not ask an unreachable real server', () => {
    const yaml: string = `unreachable-hosts: [${first}]`
    const { services } = planOf(makeSources('DR'), yaml)
    expect(findStates(yaml, first)).toEqual(accepted)
    expect(services.filter(({ host }) => host.includes('-rs-')).map(({ host }) => host)).toEqual([
      `lvs-rs-${second}`,
      `lvs-rs-${second}`,
    ])
    expect(services.find(({ name }) => name === 'TCP 80')?.call?.options.realserver).toBeUndefined()
  })
})
