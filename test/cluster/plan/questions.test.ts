import { describe, expect, test } from 'vitest'
import { validatePlan } from '../../../lib/cluster/commands/objects/validate-plan.ts'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import type { DirectorSource } from '../../../lib/cluster/load/file/directors.ts'
import type { ClusterPlan } from '../../../lib/cluster/load/plan/cluster-plan.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { type CheckCall, checkOf, wordsOf } from '../../../lib/objects/plan/call.ts'
import { checks, planOf, siteOf, sourceOf } from '../../support/plan.ts'
import { describeConfig, instance, unpack } from '../description/support.ts'
import { diagnose } from '../diagnose.ts'

const vip = '192.0.2.10'
const dnsCheck = 'DNS_CHECK {\nname example.com\ntype NS\n}'
const udpCheck = (lines: string) => `UDP_CHECK {\n${lines}\n}`
const toHex = (text: string) => Buffer.from(text).toString('hex')

function virtualServer(protocol: string, check: string, head = `${vip} 53`, method = 'DR'): string {
  const servers = ['192.0.2.21', '192.0.2.22'].map(each => `real_server ${each} 53 {\n${check}\n}\n`)
  return `virtual_server ${head} {\nlb_algo rr\nlb_kind ${method}\nprotocol ${protocol}\n${servers.join('')}}\n`
}

/** The monitoring host knows this director only from the answer of its agent. */
function described(config: string, change = (answer: string) => answer): DirectorSource {
  const read = readDescription(change(describeConfig(instance() + config)))
  if (!read?.ok) throw new Error('unreadable description')
  return { given: { name: 'd1' }, description: read.value, model: read.value.model }
}

function plan(source: DirectorSource, yaml = ''): ClusterPlan {
  const made = planOf([source], yaml)
  validatePlan(made, siteOf(yaml), checks)
  return made
}

const spell = (call: CheckCall): string => wordsOf(call, checkOf(call, checks)).join(' ')

/** The command lines of check_vip_service, by the names of their services. */
function listCalls(config: string, yaml = ''): Record<string, string> {
  const [fromAgent, fromCopy] = [described(config), sourceOf(instance() + config)].map(source =>
    Object.fromEntries(
      plan(source, yaml).services.flatMap(({ name, call }) =>
        call?.check === 'check_vip_service' ? [[name, spell(call)]] : [],
      ),
    ),
  )
  expect(fromAgent).toEqual(fromCopy)
  return fromAgent ?? {}
}

const service = (settings: string, key = `${vip}:53/udp`) => `services:\n  "${key}": ${settings}\n`
const targets = '-p 53 --connections 4 --realserver 192.0.2.21:53 --realserver 192.0.2.22:53'

describe('the question of a service', () => {
  const dns = virtualServer('UDP', dnsCheck)

  test('DNS_CHECK gives a service for UDP and one for TCP, through the VIP and on each real server', () => {
    const calls = listCalls(dns + virtualServer('TCP', dnsCheck))
    expect(Object.keys(calls)).toEqual(['UDP 53', 'TCP 53'])
    for (const transport of ['udp', 'tcp'])
      expect(calls[`${transport.toUpperCase()} 53`]).toMatch(
        new RegExp(
          `^--dns ${targets} \\S+ example.com \\S+ NS --rcode NOERROR --transport ${transport} -H ${vip}$`,
        ),
      )
  })

  test.each<[title: string, check: string, settings: string, has: RegExp, lacks?: RegExp]>([
    ['DNS_CHECK without settings', 'DNS_CHECK {\n}', '{}', / \. \S+ SOA --rcode NOERROR/],
    ['a query of the site file', dnsCheck, '{ options: { query: a.example } }', /a\.example/, /NS|rcode/],
    [
      'an answer of the site file',
      dnsCheck,
      '{ options: { answer: ns.example } }',
      /example\.com.*ns\.example/,
    ],
    ['check: dns alone', 'TCP_CHECK {\n}', '{ check: dns }', /--any-answer/],
    [
      'UDP_CHECK with a reply',
      udpCheck('payload 70 69 6e 67\nrequire_reply 70 xx\nmin_reply_length 2'),
      '{}',
      /^--udp .* --send-hex 70696e67 --expect-hex 70xx --size 2:255 /,
    ],
    ['UDP_CHECK with any reply', udpCheck('payload 01\nrequire_reply'), '{}', /--send-hex 01 -H/],
    ['UDP_CHECK without a reply', udpCheck(''), '{}', /--send-hex 6b656570.* --no-reply-needed/],
    ['an expected text', udpCheck('payload 01'), '{ options: { expect: pong } }', /01 .*pong/, /no-reply/],
    ['a datagram of the site file', dnsCheck, '{ options: { send: hello } }', /^--udp .*hello/],
  ])('%s', (_, check, settings, has, lacks = /^$/) => {
    const call = listCalls(virtualServer('UDP', check), service(settings))['UDP 53']
    expect(call).toMatch(has)
    expect(call).not.toMatch(lacks)
  })

  test('real servers behind NAT are not asked directly', () => {
    expect(listCalls(virtualServer('UDP', dnsCheck, undefined, 'NAT'))['UDP 53']).not.toContain(
      '--realserver',
    )
  })

  test('a firewall mark uses UDP only if the site file asks for it', () => {
    const mark = virtualServer('UDP', dnsCheck, 'fwmark 1')
    const namesOf = (more: string) =>
      Object.keys(listCalls(mark, service(`{ address: ${vip}, port: 53${more} }`, 'fwmark 1')))
    expect([namesOf(''), namesOf(', check: dns')]).toEqual([['TCP 53'], ['UDP 53']])
  })

  test('site files of earlier versions keep their meaning', () => {
    const tcp = virtualServer('TCP', dnsCheck)
    expect(listCalls(dns, service('{ check: none }'))).toEqual({})
    for (const settings of ['{ check: tcp }', '{ options: { refuse: warn } }'])
      expect(listCalls(tcp, service(settings, `${vip}:53`))['TCP 53']).toMatch(/^--tcp /)
    expect(listCalls(dns, 'options: { check_vip_service: { url: /, warning: "3" } }')['UDP 53']).toMatch(
      /-w 3/,
    )
  })

  test.each([
    [service('{ check: dns, options: { transport: tcp } }'), 'is a UDP service, but'],
    [service('{ check: udp }', `${vip}:53`), 'is a TCP service, but'],
    [service('{ options: { url: / } }'), 'url needs HTTP'],
    [service('{ check: tcp, options: { query: example.com } }', `${vip}:53`), 'write check: dns'],
  ])('%j is refused', (yaml, message) => {
    expect(() => listCalls(dns + virtualServer('TCP', dnsCheck), yaml)).toThrow(message)
  })

  test('Nagios and Icinga 2 get the service and its command', () => {
    const made = plan(described(dns))
    const textOf = (format: 'nagios' | 'icinga2') =>
      renderFiles(format, made, siteOf(), checks)
        .map(({ text }) => text)
        .join('')
    expect(textOf('nagios')).toMatch(
      /command_name\s+lvs-check_vip_service_dns\b.*UDP 53.*lvs-check_vip_service_dns!/s,
    )
    expect(textOf('icinga2')).toMatch(
      /CheckCommand "lvs-vip_service_dns".*Service "UDP 53".*dns_query = "example.com"/s,
    )
  })
})

describe('a UDP service without a known question', () => {
  const snmp = `30260201010406${toHex('s3cret')}a019020101020100020100300e300c06082b060102010101000500`
  const onOtherPort = (check: string) => virtualServer('UDP', check).replaceAll(' 53 ', ' 5300 ')

  test('on port 53 gets a query that each name server answers', () => {
    expect(listCalls(virtualServer('UDP', ''))['UDP 53']).toMatch(/^--dns .* -l \. -T SOA --any-answer/)
  })

  test.each<[reason: string, source: DirectorSource]>([
    ['no DNS_CHECK or UDP_CHECK', described(onOtherPort('TCP_CHECK {\n}'))],
    ['no DNS_CHECK or UDP_CHECK', described(onOtherPort(udpCheck('connect_port 54')))],
    ['no DNS_CHECK or UDP_CHECK', described(onOtherPort('DNS_CHECK {\nname a:b\n}'))],
    ['may contain a password', described(onOtherPort(udpCheck(`payload ${snmp}`)))],
  ])('is not checked, with the way out: %s', (reason, source) => {
    const made = plan(source)
    expect(made.services.map(({ name }) => name)).not.toContain('UDP 5300')
    const [advice] = made.advice
    expect(advice?.why).toContain(reason)
    expect(plan(source, `services:\n  ${advice?.lines[0]}`).services.map(({ name }) => name)).toContain(
      'UDP 5300',
    )
    const layout = describeCluster(made, [source], siteOf())
    const { state, sentence, remarks } = diagnose({ layout, reports: [], views: [], began: 0, ended: 0 })
    expect([state, sentence]).toEqual([
      'OK',
      expect.stringContaining(`no request was sent to ${vip}:5300/udp`),
    ])
    expect(remarks.find(each => each.startsWith('not checked'))).toContain(advice?.lines[0])
  })

  test.each([
    [snmp, false],
    [toHex('AUTH hunter2\n'), false],
    ['8f3a91c4e7b2d0568f3a91c4e7b2d056', false],
    [toHex('PING\n'), true],
    [`ffffffff${toHex('getstatus')}`, true],
    [`1b${'00'.repeat(47)}`, true],
    [`abcd01000001000000000000076578616d706c6503636f6d0000010001`, true],
  ])('the payload %s leaves the director: %s', (payload, isSent) => {
    const answer = describeConfig(virtualServer('UDP', udpCheck(`payload ${payload}`)))
    expect(unpack(answer).includes(payload)).toBe(isSent)
  })
})

describe('the host check of a VIP that ignores ping', () => {
  const hostCall = (config: string, more = '') => {
    const { hosts } = plan(described(config), `vips: { ${vip}: { ping: false } }\n${more}`)
    return hosts.flatMap(({ kind, call }) => (kind === 'VIP' ? spell(call) : [])).join()
  }
  const [udp, web] = [virtualServer('UDP', dnsCheck), virtualServer('TCP', '', `${vip} 80`)]

  test('prefers a TCP port, and sends its PROXY header', () => {
    expect(hostCall(udp + web)).toBe(`--tcp -H ${vip} -p 80`)
    expect(hostCall(web, service('{ options: { proxy-protocol: 2 } }', `${vip}:80`))).toContain('protocol 2')
  })

  test('never connects to a UDP port', () => {
    expect(hostCall(udp)).toMatch(/^--dns -p 53 --connections 1 /)
    expect(hostCall(virtualServer('UDP', '', `${vip} 5300`))).toBe(
      `-H ${vip} --state no-reply=ok --state unreachable=ok --state own-network=ok`,
    )
  })
})

describe('a program on the directors', () => {
  const localOf = (yaml: string) => plan(described(''), yaml).hosts[0]?.local

  test('gets the PROXY header and the HTTP version in each request', () => {
    const { requests = [] } =
      localOf(service('{ options: { proxy-protocol: 2, http-version: 1.0 } }', `${vip}:80`)) ?? {}
    const calls = requests.flatMap(({ call, agentCall }) => [call, agentCall])
    expect(calls.map(each => each && spell(each))).toEqual(
      Array(2).fill(expect.stringContaining('--proxy-protocol 2 --http-version 1.0')),
    )
  })

  test('may be a name server', () => {
    const local = localOf(service('{ check: dns }'))
    expect(local?.call.options['local-service']).toEqual([`${vip}:53/udp`])
    expect(local?.requests.map(({ key }) => key)).toEqual([`UDP ${vip}:53`])
  })
})

test.each([
  [80, 443, false],
  [8008, 5432, false],
  [443, 443, true],
  [8081, 8080, false],
])('with HTTP_GET on port %i, the check of port %i asks for the page: %s', (checked, port, asks) => {
  const check = `HTTP_GET {\nconnect_port ${checked}\nurl {\npath /health\n}\n}`
  const config = virtualServer('TCP', check).replaceAll(' 53 ', ` ${port} `)
  expect(listCalls(config)[`TCP ${port}`]?.includes('/health')).toBe(asks)
})
