import { describe, expect, test } from 'vitest'
import type { TargetFacts } from '../../../lib/checks/shared/ping/facts.ts'
import { check } from '../../../lib/checks/vip-ping/check.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import type { OwnAddress } from '../../../lib/host/network/probe/own-address.ts'
import { type Failure, failure, success } from '../../../lib/host/probes/outcome.ts'
import { explainPingError } from '../../../lib/host/requests/ping/parse/failure.ts'
import type { PingReply } from '../../../lib/host/requests/ping/ping.ts'
import { judge, runScenario, testScenarios } from '../../support/scenario.ts'
import { firstHops } from './first-hops.ts'
import { good, silent, vip } from './replies.ts'

const { sent: _, ...unfinished } = good
const { sent: __, ...unfinishedSilent } = silent

const answers = (reply: PingReply, target = vip): TargetFacts => ({ target, answer: success(reply) })
const one = (reply: Partial<PingReply>) => ({ targets: [answers({ ...good, ...reply })] })
const fails = (answer: Failure, target = vip) => ({ targets: [{ target, answer }] })
const ownVip: OwnAddress = { address: vip, interface: 'eth0', quiet: false, ordinary: false }
/** Ping ends with this message on standard error. */
const complains = (stderr: string) => {
  const trouble = explainPingError(stderr, vip)
  if (trouble === undefined) throw new Error(`unknown message: ${stderr}`)
  return fails(failure(trouble.kind, trouble.text, trouble.hint))
}

testScenarios(check, import.meta.dirname, {
  'all packets answered': { facts: one({}), state: 'OK', names: [vip, '0.09 ms', '0 %'] },
  'a name is followed by its address': {
    facts: { targets: [answers({ ...good, address: '2001:db8::10' }, 'www.example.com')] },
    state: 'OK',
    names: ['www.example.com (2001:db8::10)'],
  },
  'loss just below the warning': { facts: one({ sent: 100, received: 61 }), state: 'OK', names: ['39 %'] },
  'loss equal to the threshold, as check_ping counts': {
    facts: one({ received: 3 }),
    state: 'WARNING',
    rules: ['loss'],
    names: ['40 %'],
  },
  'high loss': { facts: one({ received: 1 }), state: 'CRITICAL', rules: ['loss'], names: ['80 %'] },
  'round trip equal to the threshold': {
    facts: one({ rta: 200 }),
    state: 'WARNING',
    rules: ['slow'],
    names: ['200 ms'],
  },
  'slow, with a threshold in seconds': {
    argv: ['-c', '0.5s,80%'],
    facts: one({ rta: 612.3456 }),
    state: 'CRITICAL',
    rules: ['slow'],
    names: ['612.346 ms', '500 ms'],
  },
  'loss and round trip, both critical': {
    facts: one({ received: 1, rta: 612 }),
    state: 'CRITICAL',
    rules: ['loss', 'slow'],
    names: ['80 %'],
  },
  'the worse of loss and round trip comes first': {
    facts: one({ received: 3, rta: 612 }),
    state: 'CRITICAL',
    rules: ['slow', 'loss'],
    names: ['612 ms'],
  },
  'no packet answered': {
    facts: { targets: [answers(silent)] },
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: [vip, '5 packets'],
  },
  'no packet answered, but the host is up': {
    facts: { targets: [{ ...answers(silent), firstHop: firstHops.filtered }] },
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: ['but it answers ARP'],
    hints: ['check_lvs_director --firewall'],
  },
  'no packet answered, because the ARP entry points to the other director': {
    facts: { targets: [{ ...answers(silent), firstHop: firstHops.stale }] },
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: ['00:00:5e:00:53:d2', '00:00:5e:00:53:d1'],
  },
  'no packet answered, at -c 500,100%': {
    argv: ['-c', '500,100%'],
    facts: { targets: [answers({ ...silent, sent: 1 })] },
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: ['1 packet'],
  },
  'no answer until ping was killed': {
    facts: { targets: [answers(unfinishedSilent)] },
    state: 'CRITICAL',
    rules: ['no-reply'],
  },
  'some answers, then ping was killed': {
    facts: { targets: [answers({ ...unfinished, received: 4 })] },
    state: 'UNKNOWN',
    rules: ['ping-hung'],
    names: ['4 packets'],
  },
  'a router reports that there is no route': {
    facts: {
      targets: [
        answers({
          ...silent,
          notices: [{ from: '192.0.2.1', text: 'Destination Host Unreachable', count: 5 }],
        }),
      ],
    },
    state: 'CRITICAL',
    rules: ['unreachable'],
    names: ['192.0.2.1', 'Destination Host Unreachable'],
  },
  'a router complains about one packet of five': {
    facts: one({ received: 4, notices: [{ from: '192.0.2.1', text: 'Packet filtered', count: 1 }] }),
    state: 'OK',
    names: ['20 %'],
  },
  'two hosts answer': {
    facts: one({ duplicates: 4 }),
    state: 'WARNING',
    rules: ['duplicates'],
    names: ['4 '],
    hints: [`check_vip_conflict -H ${vip}`],
  },
  'ping sent nothing': {
    facts: { targets: [answers({ ...silent, sent: 0 })] },
    state: 'UNKNOWN',
    rules: ['ping-failed'],
  },
  'two targets': {
    facts: { targets: [answers(good), answers({ ...good, rta: 3, received: 4 }, '2001:db8::10')] },
    state: 'OK',
    names: ['2 targets', '3 ms', '20 %'],
  },
  'one of three targets is silent': {
    facts: { targets: [answers(good), answers(silent, '192.0.2.11'), answers(good, '192.0.2.12')] },
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: ['192.0.2.11'],
  },
  'one target has no address, one is silent': {
    facts: {
      targets: [...complains('ping: x: Name or service not known').targets, answers(silent, '192.0.2.11')],
    },
    state: 'CRITICAL',
    rules: ['no-reply', 'name-not-resolved'],
  },
  'ping is not installed': {
    facts: fails(
      failure('missing', 'ping is not installed', [fix('Install it', 'apt-get install iputils-ping')]),
    ),
    state: 'UNKNOWN',
    rules: ['no-ping'],
    hints: ['apt-get install iputils-ping'],
  },
  'not permitted': {
    facts: complains('ping: socket: Operation not permitted'),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
    hints: ['setcap'],
  },
  'not permitted to send so many packets': {
    facts: complains('ping: cannot flood; minimal interval allowed for user is 200ms'),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
    names: ['200 ms'],
    hints: ['-i 0.2'],
  },
  'a broadcast address': {
    facts: complains('Do you want to ping broadcast? Then -b.'),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
  },
  'no route to the target': {
    facts: complains('ping: connect: Network is unreachable'),
    state: 'UNKNOWN',
    rules: ['own-network'],
    hints: [`ip route get ${vip}`],
  },
  'the source address belongs to another host': {
    facts: complains('ping: bind: Cannot assign requested address'),
    state: 'UNKNOWN',
    rules: ['ping-failed'],
  },
  'ping hung on a name': {
    facts: fails(failure('timeout', 'ping did not finish within 10 s and was killed'), 'www.example.com'),
    state: 'UNKNOWN',
    rules: ['ping-hung'],
    hints: ['getent hosts www.example.com'],
  },
  ...Object.fromEntries(
    (['refused', 'closed', 'malformed', 'untrusted'] as const).map(kind => [
      `ping failed: ${kind}`,
      {
        facts: fails(failure(kind, 'ping ended with exit code 2 and printed nothing')),
        state: 'UNKNOWN',
        rules: ['ping-failed'],
      } as const,
    ]),
  ),
  'the route of this host is wrong': {
    facts: { targets: [{ ...answers(silent), firstHop: firstHops.wrongRouter }] },
    state: 'UNKNOWN',
    rules: ['own-network'],
    names: ['this monitoring host', vip, '192.0.2.66'],
    hints: [`ip route del ${vip} via 192.0.2.66 dev eth0`],
  },
  'the firewall of this host drops the packets': {
    facts: { targets: [{ ...answers(silent), firstHop: firstHops.held }] },
    state: 'UNKNOWN',
    rules: ['own-network'],
    names: ['this monitoring host', vip, 'eth0'],
    hints: ['iptables -S OUTPUT'],
  },
  'the router of this host is silent: two VIPs, one statement': {
    facts: {
      targets: [
        { ...answers(silent), firstHop: firstHops.silentRouter },
        { ...answers(silent, '192.0.2.11'), firstHop: { ...firstHops.silentRouter, address: '192.0.2.11' } },
      ],
    },
    state: 'UNKNOWN',
    rules: ['own-network'],
    names: ['192.0.2.1 ', '192.0.2.11'],
  },
  'a permanent entry, which may be right': {
    facts: { targets: [{ ...answers(silent), firstHop: firstHops.permanentEntry }] },
    state: 'CRITICAL',
    rules: ['no-reply'],
    hints: ['check_lvs_director'],
  },
  'this host has the VIP itself': {
    facts: { targets: [{ ...answers(good), own: ownVip }] },
    state: 'UNKNOWN',
    rules: ['asked-itself'],
    names: [vip, 'eth0'],
    hints: ['monitoring host'],
  },
  'this host has one of two VIPs itself': {
    facts: { targets: [{ ...answers(good), own: ownVip }, answers(silent, '192.0.2.11')] },
    state: 'CRITICAL',
    rules: ['no-reply', 'asked-itself'],
    names: ['192.0.2.11'],
  },
  'keepalived.conf cannot be read': {
    facts: { problem: failure('denied', 'cannot read keepalived.conf: permission denied'), targets: [] },
    state: 'UNKNOWN',
    rules: ['no-targets'],
  },
})

describe('details', () => {
  test('every router, redirects and damaged answers', async () => {
    const notices = [{ from: '192.0.2.1', text: 'Packet filtered', count: 3 }]
    const redirects = [{ from: '192.0.2.2', text: 'Redirect Host(New nexthop: 192.0.2.3)', count: 1 }]
    const { details } = await judge(check, { facts: one({ notices, redirects, damaged: 2 }) })
    expect(details).toEqual([
      expect.stringMatching(/192\.0\.2\.1.*Packet filtered.*3/),
      expect.stringMatching(/192\.0\.2\.2.*Redirect Host/),
      expect.stringMatching(/^2 /),
    ])
  })
})

test('the summary tells silent targets from those that were not tested', async () => {
  const other = answers(silent, '192.0.2.11')
  const summarize = async (...targets: TargetFacts[]) => (await judge(check, { facts: { targets } })).text
  expect(await summarize(answers(silent), other)).toBe('none of 2 targets answers')
  const own = { ...answers(good), own: ownVip }
  expect(await summarize(own, { ...other, firstHop: firstHops.wrongRouter })).toBe(
    'no target could be tested',
  )
})

describe('performance data', () => {
  test('the VIP is on this host: the same labels, without values', async () => {
    const metrics = await metricsFor({ ...answers(good), own: ownVip })
    expect(metrics.map(each => each.split(';')[0])).toEqual(['rta=U', 'pl=U', 'rtmin=U', 'rtmax=U'])
  })

  const metricsFor = async (...targets: TargetFacts[]) =>
    (await runScenario(check, { argv: targets.map(({ target }) => target), facts: { targets } })).perfdata

  test('one target: thresholds, limits and no prefix', async () => {
    expect(await metricsFor(answers(good))).toEqual([
      'rta=0.09ms;200;500;0',
      'pl=0%;40;80;0;100',
      'rtmin=0.08ms;;;0',
      'rtmax=0.1ms;;;0',
    ])
  })

  test('no answer: the times are U, never 0', async () => {
    expect(await metricsFor(answers(silent))).toEqual([
      'rta=U;200;500;0',
      'pl=100%;40;80;0;100',
      'rtmin=U;;;0',
      'rtmax=U;;;0',
    ])
  })

  test('nothing measured: all are U', async () => {
    const metrics = await metricsFor({ target: vip, answer: failure('missing', 'ping is not installed') })
    expect(metrics.map(each => each.split(';')[0])).toEqual(['rta=U', 'pl=U', 'rtmin=U', 'rtmax=U'])
  })

  test('several problems of one target: each label once', async () => {
    expect(await metricsFor(answers({ ...good, received: 1, rta: 900, duplicates: 1 }))).toHaveLength(4)
  })

  test('several targets: prefixed with the target', async () => {
    const metrics = await metricsFor(answers(good), answers(good, '2001:db8::10'))
    expect(metrics.map(each => each.split('=')[0]?.replaceAll("'", ''))).toEqual(
      [vip, '2001:db8::10'].flatMap(each => ['rta', 'pl', 'rtmin', 'rtmax'].map(name => `${each}_${name}`)),
    )
  })
})
