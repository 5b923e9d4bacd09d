import type { UdpAttempt, UdpFacts } from '../../../../lib/checks/shared/requests/udp/facts.ts'
import type { FirstHop } from '../../../../lib/host/network/probe/first-hop.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import { parseRange } from '../../../../lib/plugin/result/range.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { vip } from '../attempts.ts'

const endpoint: string = `${vip}:7000`

function answer(text: string, more: Partial<UdpAttempt> = {}): UdpAttempt {
  const received: string = Buffer.from(text, 'latin1').toString('hex')
  return { endpoint, received, bytes: text.length, found: [], lost: 0, totalMs: 100, ...more }
}

const pong: UdpAttempt = answer('pong\n')
const silent: UdpAttempt = { endpoint, trouble: failure('timeout', 'no answer within 10 s') }
const refused: UdpAttempt = { endpoint, trouble: failure('refused', 'datagram refused') }
const misaddressed: UdpAttempt = answer('pong', { answeredFrom: '192.0.2.11:7000' })
const repeated: UdpAttempt = answer('pong', { lost: 1 })
const times = (length: number, attempt: UdpAttempt): UdpAttempt[] => Array.from({ length }, () => attempt)
const direct = (...attempts: UdpAttempt[]): Partial<UdpFacts> => ({
  realServers: attempts.map((each, at) => ({ ...each, endpoint: `192.0.2.${11 + at}:7000` })),
})
const unclaimed = {
  address: vip,
  route: { destination: '192.0.2.0/24', device: 'eth0' },
  neighbour: { address: vip, device: 'eth0', state: 'INCOMPLETE' },
} as FirstHop

function send(
  attempts: readonly UdpAttempt[],
  words: string,
  state: Scenario['state'],
  expected: Pick<Scenario, 'rules' | 'names' | 'hints'> = {},
  more: Partial<UdpFacts> = {},
): Scenario {
  const argv: string[] = `--udp -H ${vip} -p 7000 -s ping ${words}`.trim().split(' ')
  return { argv, facts: { vip: attempts, realServers: [], ...more }, state, ...expected }
}

const mismatch = { rules: ['mismatch'] }
const wrongSource = { rules: ['wrong-source'] }
const unconfirmed = { rules: ['unconfirmed'] }

export const udpScenarios: Scenarios = {
  'UDP: any answer': send([pong], '', 'OK', { names: ["'pong'", '0.100 s'] }),
  'UDP: an empty answer': send([answer('')], '', 'OK', { names: ['empty'] }),
  'UDP: a binary answer': send([answer('\x24\x02\0\xe9')], '', 'OK', { names: ['4 bytes', '240200e9'] }),
  'UDP: another text': send([answer('busy|x', { found: [false] })], '-e pong', 'WARNING', {
    ...mismatch,
    names: ["'…'", "'pong'"],
  }),
  'UDP: other bytes, -M crit': send(
    [answer('busy', { hasPattern: false })],
    '--expect-hex 70xx -M crit',
    'CRITICAL',
    {
      ...mismatch,
      names: ['62757379', '70xx'],
    },
  ),
  'UDP: too short': send([pong], '--size 48:68', 'WARNING', { ...mismatch, names: ['5 bytes', '48'] }),
  'UDP: not the reply of the UDP_CHECK': send(
    [answer('busy', { received: undefined, hasPattern: false })],
    '',
    'WARNING',
    { ...mismatch, names: ['require_reply', '3 bytes'] },
    { healthCheck: { needsReply: true, size: parseRange('0:3') } },
  ),
  'UDP: one lost datagram': send([repeated], '-w 0.5', 'OK', { names: ['1 lost datagram'] }),
  'UDP: one of four connections loses a datagram': send([repeated, ...times(3, pong)], '', 'OK'),
  'UDP: two of twenty connections lose a datagram': send(
    [...times(2, repeated), ...times(18, pong)],
    '',
    'OK',
  ),
  'UDP: half of the connections lose a datagram': send(
    [...times(4, repeated), ...times(4, pong)],
    '',
    'WARNING',
    { rules: ['datagrams-lost'], names: ['4 of 8'], hints: ['-p 7000/udp'] },
    direct(pong, pong),
  ),
  'UDP: silence': send([silent], '', 'CRITICAL', { rules: ['no-answer'] }),
  'UDP: refused, -r warn': send([refused], '-r warn', 'WARNING', { rules: ['refused'] }),
  'UDP: the kernel refuses only some datagrams': send([refused, ...times(3, silent)], '', 'CRITICAL', {
    rules: ['connections-failed'],
    hints: ['check_ipvs_drift'],
  }),
  'UDP: refused by a director that serves the port': send([refused], '--on-directors', 'CRITICAL', {
    rules: ['refused'],
    hints: [`--local-service ${endpoint}/udp`],
  }),
  'UDP: a real server lacks the VIP': send(
    [pong, silent],
    '',
    'CRITICAL',
    { rules: ['vip-failed'], hints: ['-p 7000/udp'] },
    direct(pong, pong),
  ),
  'UDP: the answer comes from a real server': send([misaddressed], '', 'CRITICAL', {
    ...wrongSource,
    names: ['192.0.2.11:7000'],
    hints: [`listen on ${vip}`],
  }),
  'UDP: the answer comes from another port': send(
    [answer('pong', { answeredFrom: `${vip}:40000` })],
    '',
    'CRITICAL',
    {
      ...wrongSource,
      hints: ['port 7000'],
    },
  ),
  'UDP: another port is accepted, but the answer is wrong': send(
    [answer('busy', { answeredFrom: `${vip}:40000`, found: [false] })],
    '-e pong --state wrong-source=ok',
    'WARNING',
    mismatch,
  ),
  'UDP: one of two real servers answers from its own address': send(
    [pong, misaddressed, pong, misaddressed],
    '',
    'CRITICAL',
    { ...wrongSource, names: ['2 of 4', '192.0.2.11:7000'] },
    direct(pong, pong),
  ),
  'UDP: few answers come from a real server': send(
    [misaddressed, ...times(9, pong)],
    '',
    'WARNING',
    wrongSource,
  ),
  'UDP: one real server answers from its own address, and one is down': send(
    [misaddressed, silent],
    '',
    'CRITICAL',
    { rules: ['vip-failed'], names: ['answer from 192.0.2.11:7000', '192.0.2.12:7000'] },
    direct(pong, silent),
  ),
  'UDP: a real server answers from a second address': send(
    [pong],
    '',
    'WARNING',
    { rules: ['realserver-failed'], names: ['198.51.100.11'] },
    direct(answer('pong', { answeredFrom: '198.51.100.11:7000' })),
  ),
  'UDP: no reply is needed': send(
    times(3, silent),
    '--no-reply-needed',
    'OK',
    unconfirmed,
    direct(silent, silent),
  ),
  'UDP: the UDP_CHECK needs no reply': send(
    [silent],
    '',
    'OK',
    { ...unconfirmed, hints: ['require_reply'] },
    { healthCheck: { needsReply: false } },
  ),
  'UDP: no reply is needed, but a real server refuses': send(
    [silent],
    '--no-reply-needed',
    'WARNING',
    { rules: ['realserver-failed'], names: ['does not refuse'] },
    direct(silent, refused),
  ),
  'UDP: no reply is needed, but the VIP refuses': send(
    [refused],
    '--no-reply-needed',
    'CRITICAL',
    { rules: ['vip-failed'], names: ['no real server refuses'] },
    direct(silent, silent),
  ),
  'UDP: no reply is needed, but no director has the VIP': send(
    [silent],
    '--no-reply-needed',
    'CRITICAL',
    { rules: ['no-answer'], names: ['no host on eth0'] },
    { firstHop: unclaimed },
  ),
}
