import type { TcpAttempt } from '../../../../lib/checks/shared/requests/facts.ts'
import { type FailureKind, failure } from '../../../../lib/host/probes/outcome.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { connection, greeting, secured, vip } from '../attempts.ts'

/** One conversation through the VIP, and its verdict. */
function talk(
  attempt: TcpAttempt,
  argv: readonly string[],
  state: Scenario['state'],
  expected: Pick<Scenario, 'rules' | 'names' | 'hints'> = {},
): Scenario {
  const words = ['--tcp', '-H', vip, '-p', '25', ...argv]
  return { argv: words, facts: { vip: [attempt], realServers: [] }, state, ...expected }
}

const trouble = (kind: FailureKind, text: string, more: Partial<TcpAttempt> = {}): TcpAttempt => ({
  endpoint: `${vip}:25`,
  trouble: failure(kind, text),
  ...more,
})
const refused = trouble('refused', 'connection refused')
const busy = { received: '421 busy|x=1\r\n', found: [false] }

export const tcpScenarios: Scenarios = {
  'the expected greeting': talk(greeting(), ['-e', '220'], 'OK', {
    names: [`${vip}:25`, "'220 …'", '0.100 s'],
  }),
  'no greeting, on a port that usually speaks TLS': talk(
    trouble('timeout', 'no answer', { endpoint: `${vip}:993`, connection }),
    ['-e', '* OK'],
    'CRITICAL',
    { rules: ['no-answer'], hints: ['Port 993 ', 'add -S'] },
  ),
  'no greeting over TLS': talk(
    trouble('timeout', 'no answer', { endpoint: `${vip}:993`, connection }),
    ['-e', '* OK', '-S'],
    'CRITICAL',
    { rules: ['no-answer'] },
  ),
  'the expected greeting, not shown': talk(greeting(), ['-e', '220', '-j'], 'OK'),
  'a connection, nothing read': talk(greeting({ received: '', bytes: 0, found: [] }), [], 'OK', {
    names: ['0.100 s'],
  }),
  'another greeting': talk(greeting(busy), ['-e', '220'], 'WARNING', {
    rules: ['mismatch'],
    names: ["'421 …'", "'220'"],
  }),
  'another greeting, -M crit': talk(greeting(busy), ['-e', '220', '-M', 'crit'], 'CRITICAL', {
    rules: ['mismatch'],
  }),
  'another greeting, -M ok': talk(greeting(busy), ['-e', '220', '-M', 'ok'], 'OK'),
  'another greeting, not shown': talk(greeting(busy), ['-e', '220', '-j'], 'WARNING', {
    rules: ['mismatch'],
    names: ['14 bytes', "'220'"],
  }),
  'one of two texts is enough': talk(greeting({ found: [false, true] }), ['-e', 'a', '-e', 'b'], 'OK'),
  'one of two texts is missing, -A': talk(
    greeting({ found: [false, true] }),
    ['-A', '-e', 'a', '-e', 'b'],
    'WARNING',
    { rules: ['mismatch'], names: ["'a'"] },
  ),
  'a slow greeting': talk(greeting({ totalMs: 2_000 }), ['-e', '220', '-w', '1'], 'WARNING', {
    rules: ['slow'],
    names: ['2.000 s', '1 s'],
  }),
  'another greeting, and too slow': talk(
    greeting({ ...busy, totalMs: 2_000 }),
    ['-e', '220', '-c', '1'],
    'CRITICAL',
    { rules: ['slow', 'mismatch'] },
  ),
  'refused over TCP': talk(refused, [], 'CRITICAL', { rules: ['refused'], names: [`${vip}:25`] }),
  'refused, -r warn': talk(refused, ['-r', 'warn'], 'WARNING', { rules: ['refused'] }),
  'refused, -r ok': talk(refused, ['-r', 'ok'], 'OK'),
  '-r does not apply to TLS': talk(
    trouble('refused', 'TLS handshake refused', { connection }),
    ['-r', 'ok', '-S'],
    'CRITICAL',
    { rules: ['refused'] },
  ),
  'no greeting': talk(trouble('timeout', 'no answer within 10 s'), [], 'CRITICAL', { rules: ['no-answer'] }),
  'not allowed to connect': talk(trouble('denied', 'the firewall forbids it'), [], 'UNKNOWN', {
    rules: ['cannot-ask'],
  }),
  'a greeting, with a certificate for 20 days': talk(
    greeting({ connection: secured(20.5) }),
    ['-D', '30'],
    'WARNING',
    { rules: ['certificate-expires'], names: ['20 days', '30 days'] },
  ),
  'a greeting, with a good certificate': talk(greeting({ connection: secured(20.5) }), ['-D', '10'], 'OK'),
  'no greeting, with a good certificate': talk(
    trouble('timeout', 'no answer within 10 s', { connection: secured(20.5) }),
    ['-D', '10', '-e', '220'],
    'CRITICAL',
    { rules: ['no-answer'] },
  ),
  'an expired certificate is reported once, over TCP': talk(
    trouble('untrusted', 'certificate expired', { connection: secured(-1.5) }),
    ['-D', '10'],
    'CRITICAL',
    { rules: ['certificate-expires'], names: ['36 hours'] },
  ),
}
