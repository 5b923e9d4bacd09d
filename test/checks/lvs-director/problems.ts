import type { DirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { RemoteFacts } from '../../../lib/checks/lvs-director/from-outside/facts.ts'
import { type DirectorRule, directorRules } from '../../../lib/checks/lvs-director/rules.ts'
import { fix } from '../../../lib/core/action.ts'
import type { State } from '../../../lib/core/state.ts'
import { failure, success } from '../../../lib/probe/outcome.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { firstHops } from '../vip-ping/first-hops.ts'
import { good, silent } from '../vip-ping/replies.ts'
import { daemonProblems } from './daemon-problems.ts'
import {
  backup,
  changedConfig,
  day,
  known,
  lingering,
  type logged,
  master,
  runningFor,
  seen,
  syncsAlways,
  troubled,
  withClosedSetting,
  withNat,
  withSetting,
  withSyncDaemons,
} from './edits.ts'
import { filterProblems } from './filter-problems.ts'
import { logProblems } from './log-problems.ts'
import { oneInterfaceWithoutForwarding, pathProblems, withPath } from './path-problems.ts'
import { rolesProblems } from './roles-problems.ts'

/** A situation in which a rule reports the first problem. */
export interface Problem extends Pick<Scenario, 'argv' | 'names' | 'hints'> {
  readonly facts: DirectorFacts
  /** Default: the state of the rule. */
  readonly state?: State
  /** Rules that report further problems. */
  readonly also?: readonly DirectorRule[]
}

const withoutModule = (facts: Parameters<ReturnType<typeof logged>>[0]) => {
  Object.assign(known(facts.ipvs), { noModule: true, services: 0 })
}
const offLink = (isRouter: boolean) =>
  master(facts => {
    const common = { of: '192.0.2.10 80', gateway: '192.0.2.254', seen: isRouter }
    known(facts.network).offLink = ['203.0.113.5', '203.0.113.6'].map(address => ({ address, ...common }))
  })

const connectionRefused = failure('refused', 'connection refused')
const late = failure('timeout', 'no answer within 10 s')
const unresolved = failure('unresolved', 'name has no address')
const noPing = failure('missing', 'ping is not installed', [
  fix('Install it', 'apt-get install iputils-ping'),
])
export const remote = (about: Partial<RemoteFacts> = {}) => {
  const connection = success({ address: '192.0.2.11', connectMs: 0.5 })
  const facts = { remote: { ping: success(good), port: 22, connection, ...about } }
  return { argv: ['-H', '192.0.2.11'], facts }
}

const problems: Readonly<Record<DirectorRule, Readonly<Record<string, Problem>>>> = {
  ...daemonProblems,
  ...rolesProblems,
  ...logProblems,
  'ip-vs-missing': {
    'the module is gone': {
      facts: master(withoutModule),
      names: ['ip_vs', '9 virtual servers'],
      hints: ['modprobe ip_vs', 'systemctl restart keepalived'],
    },
    'keepalived has ended without it': {
      facts: seen('no-module'),
      also: ['ip-forward-off'],
      hints: ['modprobe ip_vs', 'systemctl start keepalived'],
    },
    'the log mentions it too': {
      facts: master(troubled({ id: 'ipvs-missing', state: 'critical' }), withoutModule),
    },
  },
  'table-empty': {
    'a reload has not restored it': { facts: seen('table-flushed-reloaded'), names: ['9 virtual servers'] },
    'the configuration has changed': {
      facts: seen('table-flushed-reloaded', runningFor(day), changedConfig(600)),
    },
    'the pid files are gone': { facts: seen('by-proc') },
    '/proc hides the processes': { facts: seen('hidden'), also: ['keepalived-unknown'] },
    'the log is for root only': { facts: seen('log-closed'), also: ['log-unreadable'] },
    'the kernel does not forward packets': { facts: seen('no-forward'), also: ['ip-forward-off'] },
  },
  'table-unreadable': {
    'it is for root only': {
      facts: master(facts => {
        facts.ipvs = failure('denied', 'cannot read /proc/net/ip_vs: permission denied')
      }),
      names: ['/proc/net/ip_vs'],
    },
  },
  ...pathProblems,
  'real-server-off-link': {
    'behind a router': {
      facts: offLink(true),
      names: ['203.0.113.5', '203.0.113.6', '192.0.2.10 80', '192.0.2.254'],
      hints: ['ip route get 203.0.113.5'],
    },
    'probably behind a router': { facts: offLink(false), state: 'WARNING', names: ['192.0.2.254'] },
  },
  ...filterProblems,
  'ip-forward-off': {
    'a single interface does not forward': {
      facts: oneInterfaceWithoutForwarding,
      names: ['eth1'],
      hints: ['sysctl -w net.ipv4.conf.eth1.forwarding=1'],
    },
    IPv4: {
      facts: master(withSetting('forward4', 0)),
      names: ['net.ipv4.ip_forward', '1 real server'],
      hints: ['sysctl -w net.ipv4.ip_forward=1', '/etc/sysctl.d/lvs.conf'],
    },
    IPv6: {
      facts: master(withNat(0, 3), withSetting('forward6', 0)),
      names: ['net.ipv6.conf.all.forwarding', '3 real servers'],
    },
    'the setting cannot be read': {
      facts: master(withClosedSetting('forward4', 'ipv4/ip_forward')),
      state: 'UNKNOWN',
      names: ['/proc/sys/net/ipv4/ip_forward'],
    },
    'the setting is in another network namespace': {
      facts: master(facts => {
        facts.settings = { elsewhere: true }
        known(facts.expected).netNamespace = 'red'
      }),
      state: 'UNKNOWN',
      names: ['net.ipv4.ip_forward'],
      hints: ['ip netns exec red check_lvs_director'],
    },
  },
  'sync-daemon-missing': {
    'it has the ID of another cluster': {
      facts: backup(
        withSyncDaemons('backup'),
        withPath({ limits: { daemons: [{ role: 'backup', interface: 'eth0', id: 15 }] } }),
      ),
      names: ['ID 15', 'expected 51'],
    },
    'it was stopped': { facts: seen('sync-stopped'), names: ['master', 'VI_1'] },
    'it runs as master on a BACKUP': {
      facts: backup(withSyncDaemons('master')),
      names: ['master', 'backup', 'VI_1'],
      hints: [
        'ipvsadm --stop-daemon master; ipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51',
      ],
    },
    'one of two without an instance': {
      facts: master(syncsAlways, withSyncDaemons('master')),
      names: ['backup'],
    },
  },
  'quiescent-template': {
    'two virtual servers': {
      facts: master(lingering, withSetting('expireQuiescent', 0)),
      names: ['192.0.2.10 8080', '1 other', 'net.ipv4.vs.expire_quiescent_template'],
    },
  },
  'conntrack-full': {
    'nearly full': {
      facts: master(withSetting('conntrackCount', 3300)),
      state: 'WARNING',
      names: ['3300 of 4096', '81 %', '80 %'],
      hints: ['sysctl -w net.netfilter.nf_conntrack_max=8192'],
    },
    full: {
      facts: master(withSetting('conntrackCount', 3950)),
      state: 'CRITICAL',
      names: ['3950 of 4096', '96 %', '95 %'],
    },
    'with --conntrack-critical': {
      argv: ['--conntrack-critical', '80'],
      facts: master(withSetting('conntrackCount', 3300)),
      state: 'CRITICAL',
    },
    'the setting cannot be read': {
      facts: master(withClosedSetting('conntrackMax', 'netfilter/nf_conntrack_max')),
      state: 'UNKNOWN',
      names: ['nf_conntrack_max'],
    },
  },
  'host-down': {
    'no answer at all': {
      ...remote({ ping: success(silent), connection: late }),
      names: ['192.0.2.11', 'port 22', late.text],
    },
  },
  'host-silent': {
    'a packet filter drops everything from the monitoring host': {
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

export const problemScenarios: Scenarios = Object.fromEntries(
  Object.entries(problems).flatMap(([rule, situations]) =>
    Object.entries(situations).map(([title, { also = [], ...problem }]) => {
      const state = directorRules[rule as DirectorRule].state as State
      return [`${rule}: ${title}`, { state, ...problem, rules: [rule, ...also] }]
    }),
  ),
)
