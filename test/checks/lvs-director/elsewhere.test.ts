import { expect, test } from 'vitest'
import { pingVipsElsewhere } from '../../../lib/checks/lvs-director/roles/gather/log-errors.ts'
import { type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { PingReply } from '../../../lib/host/requests/ping/ping.ts'
import { within } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { good, silent } from '../vip-ping/replies.ts'
import { known, master, withFailedScript } from './edits.ts'

const noPing = { ok: false, kind: 'missing', text: 'ping is not installed' } as const
const unreachable = (from: string, text = 'Destination Host Unreachable') =>
  success({ ...silent, notices: [{ from, text, count: 1 }] })

/** Who answers for VIPs of instances whose script fails. The first VIP of this host is 10.99.0.100. */
async function look(vips: readonly string[], reply: Outcome<PingReply>) {
  const { local } = master(withFailedScript(60))
  const instances = vips.map(address => ({
    ...{ name: address, interface: 'eth0', scripts: ['chk_haproxy'] },
    vips: [{ address, device: undefined }],
  }))
  const probes = {
    ...probesThatAnswer(noPing),
    ping: () => Promise.resolve(reply),
  }
  const [network, log] = [known(local?.network), known(local?.log)]
  return within(5, deadline => pingVipsElsewhere({ instances }, network, log, probes, deadline))
}

test.each([
  ['it answers', success(good), 'another host'],
  ['this host has looked for its MAC address in vain', unreachable('192.0.2.2'), 'nobody'],
  [
    'the same with IPv6',
    unreachable('2001:db8::2', 'Destination unreachable: Address unreachable'),
    'nobody',
  ],
  ['its firewall rejects ping', unreachable('192.0.2.10'), 'unknown'],
  ['a router has no route', unreachable('192.0.2.1', 'Destination Net Unreachable'), 'unknown'],
  ['its firewall drops ping', success(silent), 'unknown'],
  ['ping is not installed', noPing, 'unknown'],
])('%s', async (_, reply, answeredBy) => {
  expect(await look(['192.0.2.10'], reply)).toEqual([{ address: '192.0.2.10', answeredBy }])
})

test('VIPs on this host and link-local addresses are not asked, and at most eight others', async () => {
  const others = Array.from({ length: 20 }, (_, at) => `192.0.2.${at + 1}`)
  const found = await look(['10.99.0.100', 'fe80::1', ...others], success(good))
  expect(found.map(({ address }) => address)).toEqual(others.slice(0, 8))
})
