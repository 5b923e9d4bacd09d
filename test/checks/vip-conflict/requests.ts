import type { VipFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import { fix, runCommand } from '../../../lib/host/findings/action.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { answeredInTurn, entryOf, factsOf, lvs1, onEth0, stranger, vip, web1 } from './lan.ts'

const denied = failure('denied', 'cannot run arping: permission denied, even with sudo -n', [
  runCommand('setcap cap_net_raw+ep /usr/bin/arping'),
])

/** This user may not send requests; what the kernel found out by itself is known. */
const closed = (byKernel?: VipFacts['byKernel']) => factsOf({ problem: denied, byKernel })

/** Nobody could be asked who holds a VIP. */
export const requestScenarios: Scenarios = {
  'the interface is down': {
    facts: factsOf({ place: success({ ...onEth0, running: false }) }),
    state: 'UNKNOWN',
    rules: ['no-link-to-vip'],
    names: [vip, 'eth0'],
    hints: ['ip -br link show dev eth0'],
  },
  'arping is not installed': {
    facts: factsOf({
      problem: failure('missing', 'arping is not installed', [
        fix('Install it', 'apt-get install iputils-arping'),
      ]),
    }),
    state: 'UNKNOWN',
    rules: ['no-program'],
    names: [vip, 'arping'],
    hints: ['apt-get install iputils-arping'],
  },
  'the setup could not install arping': {
    facts: factsOf({
      problem: failure('missing', 'arping is not installed', [
        fix('Install it', 'apt-get install iputils-arping'),
      ]),
      isExcused: true,
    }),
    state: 'OK',
    rules: ['no-program'],
    names: [vip, 'arping'],
  },
  'arping has ended at the first answer': {
    facts: factsOf({ rounds: [{ ...answeredInTurn(lvs1), sent: 1, gap: 'first-answer' }] }),
    state: 'UNKNOWN',
    rules: ['cannot-ask'],
    names: [vip, 'arping'],
    hints: ['--arping'],
  },
  'the output of arping is cut after an answer': {
    facts: factsOf({ rounds: [{ ...answeredInTurn(lvs1), sent: undefined, gap: 'output' }] }),
    state: 'UNKNOWN',
    rules: ['cannot-ask'],
    names: [vip, 'arping'],
  },
  'arping failed': {
    facts: factsOf({ problem: failure('malformed', 'arping ended with exit code 2') }),
    state: 'UNKNOWN',
    rules: ['cannot-ask'],
    names: [vip, 'arping'],
  },
  'this user may not run arping': {
    facts: closed(),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
    names: [vip, 'arping'],
    hints: ['setcap'],
  },
  'this user may not run arping, for three VIPs': {
    facts: factsOf(
      {},
      {
        vips: [vip, '192.0.2.11', '192.0.2.12'].map(each => ({
          vip: each,
          family: 4,
          place: success(onEth0),
          problem: denied,
        })),
      },
    ),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
    names: [vip, '192.0.2.11', '192.0.2.12'],
  },
  'this user may not run arping, and the kernel found a director': {
    facts: closed({ answered: true, entry: entryOf(lvs1, 'REACHABLE') }),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
    names: [vip, `lvs1 (${lvs1})`],
  },
  'this user may not run arping, and the kernel got no answer': {
    facts: closed({
      answered: false,
      entry: { address: vip, device: 'eth0', mac: undefined, state: 'FAILED' },
    }),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
  },
  'this user may not run arping, and a real server answers ping': {
    facts: closed({ answered: true, entry: entryOf(web1) }),
    state: 'CRITICAL',
    rules: ['realserver-answers', 'not-permitted'],
    names: [vip, `web1 (${web1})`],
    hints: [`check_lvs_realserver --vip ${vip}`],
  },
  'this user may not run arping, and the kernel has just heard from a real server': {
    facts: closed({ answered: false, entry: entryOf(web1, 'REACHABLE') }),
    state: 'CRITICAL',
    rules: ['realserver-answers', 'not-permitted'],
  },
  'this user may not run arping, and the kernel heard from a real server last week': {
    facts: closed({ answered: false, entry: entryOf(web1) }),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
  },
  'this user may not run arping, and an unknown host answers ping': {
    facts: closed({ answered: true, entry: entryOf(stranger) }),
    state: 'CRITICAL',
    rules: ['address-conflict', 'not-permitted'],
    names: [vip, stranger],
    hints: [`tcpdump -nei eth0 ether host ${stranger}`],
  },
}
