import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/keepalived-config/check.ts'
import { suggestCheck } from '../../../lib/host/keepalived-conf/virtual-server/suggest-check.ts'
import { makeHost } from '../../support/drift.ts'
import { judge } from '../../support/scenario.ts'

test.each([
  ['192.0.2.10 80', 'TCP', ['TCP_CHECK']],
  ['192.0.2.10 53', 'TCP', ['TCP_CHECK']],
  ['192.0.2.10 53', 'UDP', ['DNS_CHECK']],
  ['2001:db8::53 4729', 'UDP', ['UDP_CHECK', 'MISC_CHECK']],
  ['192.0.2.10 3868', 'SCTP', ['MISC_CHECK']],
  ['fwmark 5', 'TCP', []],
])('the health check for virtual_server %s with %s', async (place, protocol, expected) => {
  const server: string = place.includes(':') ? '2001:db8::21' : '192.0.2.21'
  const config = `virtual_server ${place} {\nlb_algo rr\nlb_kind NAT\nprotocol ${protocol}\nreal_server ${server} 53 {\n}\n}\n`
  const finding = await judge(check, { argv: ['keepalived.conf'], probes: makeHost({ config }).probes })
  const [hint = ''] = /Add [^"]* to each real_server/.exec(JSON.stringify(finding)) ?? []
  expect(hint).not.toBe('')
  expect(hint.match(/[A-Z]+_CHECK/g) ?? []).toEqual(expected)
})

test('no single health check fits TCP and UDP', () => {
  expect(suggestCheck(['TCP 192.0.2.10:5060', 'UDP 192.0.2.10:5060'])).not.toContain('_CHECK')
})
