import type { RemoteDirectorFacts } from '../../../lib/checks/lvs-director/from-outside/facts.ts'
import type { fromOutsideRules } from '../../../lib/checks/lvs-director/from-outside/rules.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { firstHops } from '../vip-ping/first-hops.ts'
import { good, silent } from '../vip-ping/replies.ts'
import type { Problem } from './problems.ts'

const connectionRefused = failure('refused', 'connection refused')
const late = failure('timeout', 'no answer within 10 s')
const unresolved = failure('unresolved', 'name has no address')
const noPing = failure('missing', 'ping is not installed', [
  fix('Install it', 'apt-get install iputils-ping'),
])
export const remote = (about: Partial<RemoteDirectorFacts> = {}) => {
  const connection = success({ address: '192.0.2.11', connectMs: 0.5 })
  const facts = { remote: { ping: success(good), port: 22, connection, ...about } }
  return { argv: ['-H', '192.0.2.11'], facts }
}

export const fromOutsideProblems: Readonly<
  Record<keyof typeof fromOutsideRules, Readonly<Record<string, Problem>>>
> = {
  'host-down': {
    'no answer at all': {
      ...remote({ ping: success(silent), connection: late }),
      names: ['192.0.2.11', 'port 22', late.text],
    },
  },
  'host-silent': {
    'a firewall drops everything from the monitoring host': {
      ...remote({ ping: success(silent), connection: late, firstHop: firstHops.filtered }),
      names: ['192.0.2.11', 'ARP', 'port 22'],
      hints: ['check_lvs_director --firewall'],
    },
  },
  'no-ping-reply': {
    'the port is open': { ...remote({ ping: success(silent) }), names: ['192.0.2.11', 'port 22'] },
    'it refuses connections, which shows that it is up': {
      ...remote({ ping: success(silent), connection: connectionRefused }),
      also: ['port-closed'],
    },
  },
  'port-closed': {
    'no answer': { ...remote({ connection: late }), names: ['192.0.2.11', 'port 22', late.text] },
    'connection refused': {
      ...remote({ connection: connectionRefused }),
      names: ['port 22', connectionRefused.text],
      hints: ['ss -ltn'],
    },
  },
  'asked-itself': {
    'the address is a VIP on lo of this host': {
      ...remote({ own: { address: '192.0.2.11', interface: 'lo', quiet: true, ordinary: false } }),
      names: ['192.0.2.11', 'lo'],
      hints: ['check_lvs_director'],
    },
  },
  'cannot-ask': {
    'ping is not installed here': {
      ...remote({ ping: noPing }),
      names: [noPing.text],
      hints: ['apt-get install iputils-ping'],
    },
    'this host has no route': {
      ...remote({ ping: failure('unreachable', 'this host has no route to the target'), connection: late }),
      names: ['192.0.2.11', 'no route'],
    },
    'the name has no address': {
      ...remote({ ping: unresolved, connection: unresolved }),
      names: ['192.0.2.11', unresolved.text],
    },
  },
}
