import { expect, test } from 'vitest'
import { viewDirector } from '../../../lib/checks/lvs-director/director-view.ts'
import type { LocalDirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { BalancedService } from '../../../lib/checks/lvs-director/firewall/facts.ts'
import { judgeFirewall } from '../../../lib/checks/lvs-director/firewall/judge/judge.ts'
import type { DirectorOptions } from '../../../lib/checks/lvs-director/options.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { vip, vip6 } from './edits.ts'
import { filtered } from './filters.ts'

const direct = (address = vip, port = 80): BalancedService => ({
  family: address.includes(':') ? 6 : 4,
  protocol: 'TCP',
  address,
  port,
  servers: [{ address: '192.0.2.21', port, method: 'DR' }],
})
const nat: BalancedService = {
  ...direct(vip, 81),
  servers: [{ address: '198.51.100.31', port: 80, method: 'NAT' }],
}
const marked: BalancedService = { family: 4, protocol: 'TCP', mark: 1, servers: direct().servers }

const dropInvalid = (chain: string) => `filter -A ${chain} -m conntrack --ctstate INVALID -j DROP`
const exempt = (address: string) => `raw -A PREROUTING -d ${address} -p tcp --dport 80 -j CT --notrack`
/** As its backend iptables writes it. */
const firewalld = ['INPUT', 'FORWARD'].flatMap(chain => [
  `filter -A ${chain} -i lo -j ACCEPT`,
  `filter -A ${chain} -j ${chain}_direct`,
  `filter -A ${chain}_direct -j RETURN`,
  dropInvalid(chain),
])

/** The hint of each problem, by its rule. */
function judge(...setting: Parameters<typeof filtered>): Record<string, string | undefined> {
  const findings = judgeFirewall(
    viewDirector(filtered(...setting).local as LocalDirectorFacts, {} as DirectorOptions),
  )
  return Object.fromEntries(
    findings.flatMap(({ rule, actions }) => (rule ? [[rule, formatHint(actions)]] : [])),
  )
}

test.each<[string, Parameters<typeof filtered>]>([
  ['the service is exempt', [{ services: [direct()] }, exempt(vip), dropInvalid('INPUT')]],
  [
    'the port is accepted first',
    [{ services: [direct()] }, 'filter -A INPUT -p tcp --dport 80 -j ACCEPT', dropInvalid('INPUT')],
  ],
  ['NAT is tracked', [{ services: [nat], conntrack: true }, ...firewalld]],
  ['the setting of IPVS is unknown', [{ services: [direct()], conntrack: undefined }, dropInvalid('INPUT')]],
  ['UDP has no FIN', [{ services: [{ ...direct(), protocol: 'UDP' }] }, dropInvalid('INPUT')]],
])('a rule against invalid packets is harmless if %s', (_, setting) => {
  expect(judge(...setting)).toEqual({})
})

test('a director that is the only real server knows its connections', () => {
  expect(judge({ services: [direct()], links: { '192.0.2.21': 'lo' } }, dropInvalid('INPUT'))).toEqual({})
})

test('with NAT, the answers of a real server on this director do not pass the chain FORWARD', () => {
  const setting = { services: [nat], drops: ['FORWARD'] }
  expect(judge({ ...setting, links: { '198.51.100.31': 'lo' } })).toEqual({})
  expect(judge(setting)).toHaveProperty('firewall')
})

test('the answers of UDP through NAT are new connections, unless IPVS tracks them', () => {
  const services = [{ ...nat, protocol: 'UDP' } as const]
  const tracked = 'filter -A FORWARD -m conntrack --ctstate ESTABLISHED -j ACCEPT'
  expect(judge({ services, drops: ['FORWARD'] }, tracked).firewall).toContain(
    '-s 198.51.100.31 -p udp -j ACCEPT',
  )
  expect(judge({ services, drops: ['FORWARD'], conntrack: true }, tracked)).toEqual({})
})

test('a service with IPv6 gets a rule for IPv6', () => {
  expect(judge({ services: [direct(vip6)], family: 6 }, ...firewalld)['firewall-drops-fin']).toContain(
    `--add-rule ipv6 raw PREROUTING 0 -d ${vip6} -p tcp --dport 80 -j CT --notrack`,
  )
})

const hintForNat = (others: readonly BalancedService[], ...rules: readonly string[]) =>
  judge({ services: [nat, ...others] }, ...rules, ...firewalld)['firewall-refuses']
const turnsOn = 'sysctl -w net.ipv4.vs.conntrack=1'

test('an exempt VIP does not hide that the answers through NAT are dropped', () => {
  expect(hintForNat([direct()], `raw -A PREROUTING -d ${vip}/32 -j CT --notrack`)).toContain(turnsOn)
})

test('firewalld tracks NAT only once all services with DR are exempt', () => {
  const addresses = [1, 2, 3, 4, 5].map(each => `192.0.2.10${each}`)
  const services = addresses.map(each => direct(each))
  expect(hintForNat(services)).not.toContain(turnsOn)
  const second = hintForNat(services, ...addresses.slice(0, 4).map(exempt))
  expect(second?.match(/(?<=-d )\S+/g)).toEqual(['192.0.2.105'])
  expect(second).toMatch(new RegExp(`--notrack && .+ && ${turnsOn}\\. Write it`))
})

test('all addresses and ports of a firewall mark become exempt', () => {
  const hint = hintForNat([
    { ...marked, marked: { addresses: ['192.0.2.11', '192.0.2.12'], ports: [[8000, 8010]] } },
  ])
  expect(hint?.match(/-d \S+ -p tcp --dport \S+/g)).toEqual([
    '-d 192.0.2.11 -p tcp --dport 8000:8010',
    '-d 192.0.2.12 -p tcp --dport 8000:8010',
  ])
})

test.each([
  ['the addresses of a firewall mark are unknown', marked],
  ['one service has both methods', { ...nat, port: 82, servers: [...nat.servers, ...direct().servers] }],
])('the hint has no command that would stop DR if %s', (_, service) => {
  expect(hintForNat([service])).toMatch(/^Exempt all services with DR or TUN[^:]+$/)
})
