import type { DirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { RemoteFacts } from '../../../lib/checks/lvs-director/from-outside/facts.ts'
import { type DirectorRule, directorRules } from '../../../lib/checks/lvs-director/rules.ts'
import { fix, look } from '../../../lib/core/action.ts'
import type { State } from '../../../lib/core/state.ts'
import { failure, success } from '../../../lib/probe/outcome.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { firstHops } from '../vip-ping/first-hops.ts'
import { good, silent } from '../vip-ping/replies.ts'
import {
  backup,
  changedConfig,
  changedLately,
  day,
  grouped,
  inLog,
  known,
  lasting,
  lingering,
  logged,
  loggedRole,
  master,
  onQuiet,
  otherLog,
  reloaded,
  restless,
  runningFor,
  runningIn,
  seen,
  syncsAlways,
  tracking,
  troubled,
  vip,
  vip6,
  withChanges,
  withChildren,
  withClosedSetting,
  withFailedScript,
  withFaultCause,
  withInterface,
  withInterfaces,
  withNat,
  withNewChild,
  withOtherMaster,
  withoutVips,
  withSecond,
  withSecondKeepalived,
  withSender,
  withSetting,
  withSyncDaemons,
} from './edits.ts'
import { filterProblems } from './filter-problems.ts'
import { oneInterfaceWithoutForwarding, pathProblems, withPath } from './path-problems.ts'

/** A situation in which a rule reports the first problem. */
export interface Problem extends Pick<Scenario, 'argv' | 'names' | 'hints'> {
  readonly facts: DirectorFacts
  /** Default: the state of the rule. */
  readonly state?: State
  /** Rules that report further problems. */
  readonly also?: readonly DirectorRule[]
}

const died = {
  id: 'child-died',
  text: 'child process 30 died',
  hint: [look('Find the cause', 'dmesg -T')],
} as const
const missing = ['VI_1', '1 of', vip6]
const addition = `ip addr add ${vip6}/128 dev eth0 nodad preferred_lft 0`
const removal = `ip addr del ${vip}/24 dev eth0`
const main = '/etc/keepalived/keepalived.conf'
const changed = '/etc/keepalived/web.conf'
const refused = ['VI_1 refuses adverts']
const outage = troubled({ state: 'critical', count: 4 })
const interfaceDown = [troubled({ id: 'link-down', subject: 'eth0' }), withInterface('down')]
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
const noPing = failure('missing', 'ping is not installed', 'Install it: apt-get install iputils-ping')
export const remote = (about: Partial<RemoteFacts> = {}) => {
  const connection = success({ address: '192.0.2.11', connectMs: 0.5 })
  const facts = { remote: { ping: success(good), port: 22, connection, ...about } }
  return { argv: ['-H', '192.0.2.11'], facts }
}

const problems: Readonly<Record<DirectorRule, Readonly<Record<string, Problem>>>> = {
  'vip-bound-without-keepalived': {
    'keepalived was killed': {
      facts: seen('killed'),
      names: [vip, vip6],
      hints: ['systemctl start keepalived', `${removal}; ip addr del ${vip6}/128 dev eth0`],
    },
    'keepalived was killed, with a log': {
      facts: seen('killed-with-log'),
      also: ['log-errors'],
    },
  },
  'keepalived-not-running': {
    'it was stopped': { facts: seen('stopped-in-order') },
    'it was stopped, with a log': {
      facts: seen('stopped-in-order', reloaded('stop', 90)),
      names: ['90 s ago', 'log'],
    },
    'a tracked script failed before that': { facts: seen('stopped-in-order', withFailedScript(720)) },
    'its parent process was killed': { facts: seen('parent-killed'), names: ['process 14'] },
    'it was killed, but has its VIPs on lo, as a real server': { facts: seen('killed', onQuiet('lo')) },
    // It would end again.
    'it ended after an error': {
      facts: seen('stopped-in-order', reloaded('stop', 90), troubled({ id: 'gave-up' })),
      also: ['log-errors'],
      names: ['error', 'log'],
      hints: ['check_keepalived_config'],
    },
    'there is one in a container': {
      facts: seen('stopped-in-order', facts => {
        known(facts.keepalived).elsewhere = [4711]
      }),
      hints: ['nsenter -t 4711 -n check_lvs_director'],
    },
    'with --pid-file': {
      argv: ['--pid-file', '/run/web.pid'],
      facts: seen('stopped-in-order'),
      names: ['/run/web.pid'],
    },
  },
  'keepalived-unknown': {
    '/proc hides the processes': {
      facts: seen('hidden', facts => {
        known(facts.ipvs).services = 9
      }),
      names: ['hidepid'],
      hints: ['lvs-checks permissions'],
    },
  },
  'keepalived-stopped': {
    'the VRRP process': { facts: seen('vrrp-stopped'), names: ['VRRP', '16'], hints: ['kill -CONT 16'] },
    'the VRRP process, and somebody removed a VIP': {
      facts: seen('partly-and-stopped'),
      also: ['vip-partly-bound'],
    },
    'the VRRP process of a BACKUP': {
      facts: backup(facts => {
        for (const child of runningIn(facts).children) if (child.role === 'vrrp') child.state = 'T'
      }),
    },
    'the checkers process': { facts: seen('checkers-stopped'), names: ['checkers', '23'] },
    'the parent process, and keepalived.conf is for root only': {
      facts: seen('config-closed', facts => {
        runningIn(facts).parent.state = 'T'
      }),
      also: ['config-unreadable'],
      names: ['parent', '14'],
      hints: ['kill -CONT 14'],
    },
  },
  'started-twice': {
    'by hand, although its service runs': {
      facts: master(
        runningFor(day),
        withSecondKeepalived(
          600,
          { startedBy: 'keepalived.service' },
          { startedBy: 'hand', shared: success([vip]) },
        ),
      ),
      names: ['process 22 (keepalived.service)', 'process 470 (started by hand: keepalived -P', vip],
      hints: ['kill 470', 'systemctl restart keepalived'],
    },
    'the pid file belongs to the one started by hand': {
      facts: master(
        runningFor(day),
        withSecondKeepalived(
          600,
          { startedBy: 'hand' },
          { startedBy: 'keepalived.service', shared: success([vip]) },
        ),
      ),
      hints: ['kill 22', 'systemctl restart keepalived'],
    },
    'by two services': {
      facts: master(
        runningFor(day),
        withSecondKeepalived(
          2 * day,
          { startedBy: 'keepalived.service' },
          { startedBy: 'lb.service', shared: success(['virtual server 192.0.2.10 80']) },
        ),
      ),
      names: ['process 470 (lb.service)', 'virtual server 192.0.2.10 80'],
      hints: ['systemctl stop lb.service'],
    },
    'without systemd': {
      facts: master(runningFor(day), withSecondKeepalived(600, {}, { shared: success([vip]) })),
      hints: ['kill 22 470', 'systemctl start keepalived'],
    },
    'an outage that follows from it is not a problem of its own': {
      facts: backup(
        runningFor(day),
        loggedRole('MASTER', 300),
        troubled({ id: 'already-running' }),
        withSecondKeepalived(600, {}, { shared: success([vip]) }),
      ),
      state: 'CRITICAL',
    },
    'its configuration is for root only': {
      facts: master(
        runningFor(day),
        withSecondKeepalived(
          600,
          {},
          { shared: failure('denied', "cannot read '/root/lb.conf': permission denied") },
        ),
      ),
      state: 'UNKNOWN',
      names: ['470', '/root/lb.conf'],
    },
  },
  'child-missing': {
    'the VRRP process': { facts: master(withChildren('checkers')), names: ['VRRP'] },
    'the checkers process': { facts: master(withChildren('vrrp')), names: ['checkers'] },
    'no pid file tells which': { facts: master(withChildren(undefined)), names: ['1 ', 'VRRP', 'checkers'] },
    'only a changed configuration may need it': {
      facts: master(withChildren('vrrp'), runningFor(day), changedConfig(600)),
      state: 'WARNING',
      names: ['checkers', changed, '10 min ago'],
    },
  },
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
  'interface-down': {
    'it is down': { facts: seen('link-down'), names: ['eth0', 'VI_1'], hints: ['ip link set eth0 up'] },
    'it does not exist': { facts: backup(withInterface(undefined)), names: ['eth0', 'VI_1'] },
    'it has no carrier': { facts: backup(withInterface('no-carrier')), names: ['eth0', 'no carrier'] },
    'its instance is in FAULT state': { facts: seen('link-down', loggedRole('FAULT', 300)) },
    'the log mentions it too': { facts: backup(...interfaceDown) },
    'it should be MASTER': { argv: ['--role', 'master'], facts: backup(withInterface('down')) },
    'the interface of another instance in its sync group': {
      argv: ['--role', 'master'],
      facts: backup(withSecond({ interface: 'eth1' }), grouped, withInterfaces({ eth0: 'up', eth1: 'down' })),
      names: ['VI_1 and VI_2 are in FAULT state', 'eth1'],
      hints: ['ip link set eth1 up'],
    },
    'a tracked interface': {
      argv: ['--role', 'master'],
      facts: backup(
        tracking({ trackedInterfaces: ['eth1'] }),
        withInterfaces({ eth0: 'up', eth1: 'no-carrier' }),
      ),
      names: ['VI_1 is in FAULT state', 'eth1', 'no carrier'],
    },
    'the virtual MAC interface after a crash of the VRRP process': {
      argv: ['--role', 'master'],
      facts: backup(
        loggedRole('MASTER', 300),
        tracking({ ownInterface: 'vrrp.51' }),
        withInterfaces({ eth0: 'up', 'vrrp.51': 'down' }),
      ),
      names: ['VI_1 is in FAULT state', 'vrrp.51'],
      hints: ['ip link set vrrp.51 up'],
    },
    'with dont_track_primary, the VIPs stay': {
      facts: master(withInterface('down')),
      names: ['eth0 of VI_1'],
    },
    'a tracked script fails too': {
      facts: backup(withInterface('down'), withFailedScript(720, 'nobody')),
      also: ['script-failed'],
    },
    'the log mentions another one': {
      facts: backup(...interfaceDown, troubled({ id: 'link-down', subject: 'eth1' })),
      also: ['log-errors'],
    },
  },
  'vip-partly-bound': {
    'the log does not tell the role': {
      facts: master(withoutVips(vip6)),
      names: missing,
      hints: [addition, removal],
    },
    'of a MASTER': {
      facts: master(withoutVips(vip6), loggedRole('MASTER', 600)),
      names: missing,
      hints: [addition],
    },
    'a changed configuration may have added it': {
      facts: master(withoutVips(vip6), runningFor(day), changedConfig(120)),
      state: 'WARNING',
      names: [...missing, changed],
    },
    'the changed configuration was loaded': {
      facts: master(withoutVips(vip6), runningFor(day), changedConfig(120), reloaded('reload', 60)),
    },
    'seven of nine': {
      facts: master(loggedRole('MASTER', 600), facts => {
        const more = Array.from({ length: 7 }, (_, at) => ({
          address: `10.99.0.${101 + at}`,
          device: 'eth0',
        }))
        known(facts.expected).instances[0]?.vips.push(...more)
      }),
      names: ['2 of its 9', 'and 2 more'],
    },
    'this splits a sync group': { facts: master(withSecond(), grouped, withoutVips(vip6)) },
  },
  'sync-group-torn': {
    'only one of two is MASTER': { facts: master(withSecond(), grouped), names: ['VG_1', 'VI_1', 'VI_2'] },
  },
  'vip-missing-on-master': {
    'all VIPs': {
      facts: backup(loggedRole('MASTER', 300)),
      names: ['VI_1', 'MASTER', '5 min', vip, vip6],
      hints: [`ip addr add ${vip}`, addition],
    },
  },
  'vip-bound-on-backup': {
    'on lo, as on a real server': {
      facts: backup(withPath({ settings: { arpIgnore: [] } }), facts => {
        known(facts.network).holdings = [
          { address: vip, interface: 'lo', prefix: 32, quiet: true, dadFailed: false },
        ]
      }),
      hints: [`ip addr del ${vip}/32 dev lo`],
    },
    'all VIPs': { facts: master(loggedRole('BACKUP', 300)), names: ['VI_1', 'BACKUP', '5 min', vip, vip6] },
    'a tracked script has failed, but the VIPs have not gone': {
      facts: master(loggedRole('FAULT', 300), withFailedScript(300)),
      also: ['script-failed'],
    },
    'one VIP': {
      facts: master(withoutVips(vip6), loggedRole('BACKUP', 600)),
      names: ['10 min', vip],
      hints: [removal],
    },
  },
  'vip-duplicate': {
    'another host uses an IPv6 VIP': {
      facts: master(facts => {
        for (const each of known(facts.network).holdings) each.dadFailed = each.address === vip6
      }),
      names: [vip6, 'eth0', 'VI_1'],
      hints: [`ndisc6 ${vip6} eth0`],
    },
  },
  'vips-differ': {
    'the MASTER has all VIPs of this director': {
      facts: backup(withOtherMaster(['another host', 'another host'])),
      state: 'OK',
      names: ['VI_1', '10.99.0.66', '60 s ago'],
      hints: ['check_keepalived_config --peer'],
    },
  },
  'vrid-taken': {
    'another cluster is MASTER': {
      facts: backup(withOtherMaster(['nobody', 'nobody'])),
      names: ['10.99.0.66', 'VRID 51', 'VI_1', vip, vip6],
      hints: ['virtual_router_id', 'tcpdump -nni eth0 vrrp'],
    },
    'the instance should be MASTER': {
      argv: ['--role', 'master'],
      facts: backup(withOtherMaster(['nobody', 'nobody'])),
    },
    'only one VIP is missing there': {
      facts: backup(withOtherMaster(['another host', 'nobody'])),
      names: ['VI_1', 'does not have', vip6],
      hints: ['virtual_ipaddress'],
    },
  },
  'no-takeover': {
    'the VIP does not answer': {
      facts: backup(withFailedScript(720, 'nobody')),
      names: ['chk_haproxy', 'status 1', vip],
      hints: ['chk_haproxy'],
    },
    'its instance is in FAULT state and should be MASTER': {
      argv: ['--role', 'master'],
      facts: backup(loggedRole('FAULT', 720), withFailedScript(720, 'nobody')),
    },
    'the VIPs are still here': { facts: master(withFailedScript(720)), names: ['chk_haproxy', vip, vip6] },
    'two scripts of the same instance': {
      facts: backup(withFailedScript(720, 'nobody'), withFailedScript(600, 'nobody', 'chk_port')),
      names: ['chk_haproxy and chk_port', vip],
    },
    'three days ago, long before --since': {
      facts: master(runningFor(4 * day), withFailedScript(3 * day)),
    },
  },
  'script-failed': {
    'another director has taken over': {
      facts: backup(loggedRole('FAULT', 720), withFailedScript(720, 'another host')),
      names: ['VI_1', 'FAULT', 'chk_haproxy', vip],
    },
    'nothing shows who has the VIPs': { facts: backup(withFailedScript(720, 'unknown')) },
    'it has just failed, and the other director may still take over': {
      facts: master(withFailedScript(3)),
      names: ['chk_haproxy'],
    },
  },
  'instance-fault': {
    'according to the log': { facts: backup(loggedRole('FAULT', 300)), names: ['VI_1', 'FAULT'] },
    'it should be MASTER': { argv: ['--role', 'master'], facts: backup(loggedRole('FAULT', 300)) },
    'the log shows the cause': {
      facts: backup(loggedRole('FAULT', 300), withFaultCause('fault-cause', 'VI_1', 301)),
      names: ['VI_1', 'nginx'],
      hints: ['ps -C nginx'],
    },
    'a tracked process ended': {
      facts: backup(loggedRole('FAULT', 300), withFaultCause('tracking-lost', 'nginx', 301)),
      names: ['nginx'],
    },
    'a tracked process ended long before': {
      facts: backup(loggedRole('FAULT', 300), withFaultCause('tracking-lost', 'nginx', 600)),
      names: ['VI_1 is in FAULT state, according to the log'],
    },
    'the cause belongs to another instance of its sync group': {
      facts: backup(
        withSecond(),
        grouped,
        loggedRole('FAULT', 300),
        withFaultCause('fault-cause', 'VI_2', 301),
      ),
      names: ['VI_1', 'nginx'],
    },
  },
  'addresses-unreadable': {
    'ip is not installed': {
      facts: master(facts => {
        facts.network = failure('missing', 'ip is not installed', [
          fix('Install it', 'apt-get install iproute2'),
        ])
      }),
      names: ['ip is not installed'],
      hints: ['apt-get install iproute2'],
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
  'role-unexpected': {
    'the other director was killed': {
      argv: ['--role', 'backup'],
      facts: seen('killed-peer'),
      names: ['VI_1', 'MASTER', 'expected BACKUP'],
    },
    'one of two instances': {
      argv: ['--role', 'VI_1=master', '--role', 'VI_2=master'],
      facts: master(withSecond()),
      names: ['VI_2', 'BACKUP', 'expected MASTER'],
    },
  },
  'no-such-instance': {
    'nothing tells its role': {
      argv: ['--role', 'master'],
      facts: master(withSecond({ vips: [] })),
      names: ['VI_2'],
    },
    'it is not configured': {
      argv: ['--role', 'VI_9=master'],
      facts: master(),
      names: ['VI_9', main, 'VI_1'],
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
  'child-respawning': {
    'the checkers process was killed': {
      facts: seen('checkers-killed'),
      also: ['sync-daemon-missing'],
      names: ['checkers', '3 s ago'],
    },
    'the checkers process was killed, with a log': {
      facts: seen('checkers-died'),
      also: ['log-errors'],
      names: ['checkers', 'signal 9'],
    },
    'after three days': { facts: master(runningFor(3 * day), withNewChild(40)), names: ['40 s ago'] },
    'the log tells why': {
      facts: master(runningFor(3 * day), withNewChild(40), troubled(died, 40)),
      names: ['40 s ago', died.text],
      hints: ['dmesg -T'],
    },
    'soon after the start of keepalived': {
      facts: master(runningFor(12), withNewChild(5), troubled(died, 5)),
    },
  },
  'config-unreadable': {
    'it is for root only': { facts: seen('config-closed'), names: [main], hints: ['setfacl -m u:nobody:r'] },
    'it is for root only, and a tracked script fails': {
      facts: seen('config-closed', withFailedScript(720)),
      also: ['script-failed'],
    },
  },
  'nothing-configured': {
    'for this id': {
      facts: master(facts => {
        Object.assign(known(facts.expected), { instances: [], virtualServers: 0, conditional: true })
      }),
      names: [main],
      hints: ['--config-id'],
    },
    'at all': {
      facts: master(facts => {
        Object.assign(known(facts.expected), { instances: [], virtualServers: 0 })
      }),
      names: [main],
      hints: [`check_keepalived_config ${main}`],
    },
  },
  'config-not-loaded': {
    'it was changed': {
      facts: master(...changedLately),
      names: [changed, '20 min ago'],
      hints: [`check_keepalived_config ${main}`, 'systemctl reload keepalived'],
    },
    'it was loaded, then changed again': { facts: master(...changedLately, reloaded('reload', 1210)) },
    'with --loaded-within': {
      argv: ['--loaded-within', '1m'],
      facts: master(runningFor(3 * day), changedConfig(120), logged()),
    },
  },
  'nodest-blackhole': {
    'a real server was restarted twice': {
      facts: master(restless(2)),
      names: ['10.99.0.22', '[10.99.0.100]:tcp:80', '2 times', 'net.ipv4.vs.expire_nodest_conn'],
    },
  },
  'real-server-restless': {
    'a service dies again and again': {
      facts: master(restless(6), withSetting('expireNodest', 1)),
      names: ['10.99.0.22', '6 times within 15 min'],
    },
    'those of seven hosts do': { facts: master(restless(9, 8, 7, 6, 5, 4, 4)), names: ['and 2 more'] },
    'the services of two hosts do, and their clients hang': {
      facts: master(restless(6, 4, 2)),
      names: ['10.99.0.22 and 10.99.0.23', '6 times'],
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
  'log-errors': {
    'a fault that has lasted for three hours': {
      facts: master(lasting({ state: 'critical' })),
      state: 'CRITICAL',
      names: [...refused, '3 h'],
    },
    'the same with higher thresholds for events': {
      argv: ['--errors-warning', '5', '--errors-critical', '10'],
      facts: master(lasting({})),
      state: 'WARNING',
    },
    'the other director has the VIPs too': { facts: master(withSender(true)), state: 'CRITICAL' },
    'nothing shows whether both are still MASTER': {
      facts: master(withSender(undefined)),
      state: 'WARNING',
      names: ['3 h ago', 'may be over'],
      hints: ['systemctl reload keepalived'],
    },
    'another cluster that still sends adverts': {
      facts: master(withSender(false), facts => {
        facts.senders = facts.senders?.map(each => ({ ...each, sends: true }))
      }),
      state: 'WARNING',
      names: ['may be over'],
    },
    'another cluster that keeps the directors from hearing each other': {
      facts: master(withSender(false, { id: 'two-masters', subject: 'VI_1', text: 'two MASTERs' })),
      state: 'CRITICAL',
      also: ['log-errors'],
    },
    'keepalived was started after it was killed': {
      facts: seen('started-over-remains'),
      state: 'WARNING',
      names: ['16 s ago'],
    },
    'somebody removed a VIP': {
      facts: seen('vip-removed-by-hand'),
      state: 'WARNING',
      names: [vip, 'eth0', '7 s ago'],
    },
    'two instances reject adverts for the same reason, and a third one for another': {
      facts: master(
        withSecond(),
        withSecond({ name: 'VI_3', vips: [] }),
        inLog(
          '(VI_1) received a 2 auth from 10.99.0.12, expecting 1!',
          '(VI_2) received a 2 auth from 10.99.0.13, expecting 1!',
          '(VI_3) received a 0 auth from 10.99.0.12, expecting 1!',
        ),
      ),
      state: 'CRITICAL',
      also: ['log-errors'],
      names: ['VI_1', 'the same for 1 more instance'],
    },
    'the kernel finds no real server': {
      facts: master(
        inLog('IPVS: wlc: TCP [fd99:0000:0000:0000:0000:0000:0000:0100]:80 - no destination available'),
      ),
      state: 'WARNING',
    },
    'the line has no time': {
      facts: master(troubled({ time: undefined })),
      state: 'WARNING',
      names: refused,
    },
    'an outage, four times': {
      facts: master(outage),
      state: 'CRITICAL',
      names: [...refused, '4 times', '15 min', '60 s ago'],
    },
    'the hint contains the interface of the instance': {
      facts: master(
        troubled({ subject: 'VI_1', hint: [look('Find the sender', 'tcpdump -nn -i INTERFACE')] }),
      ),
      state: 'WARNING',
      hints: ['tcpdump -nn -i eth0'],
    },
    'with --errors-critical 3': {
      argv: ['--errors-critical', '3'],
      facts: master(troubled({ count: 4 })),
      state: 'CRITICAL',
    },
    'an outage with --errors-critical 10': {
      argv: ['--errors-critical', '10'],
      facts: master(outage),
      state: 'WARNING',
    },
    'a child died before keepalived was started': {
      facts: master(runningFor(12), troubled(died, 40)),
      state: 'WARNING',
    },
    'a child dies again and again': {
      facts: master(
        runningFor(3 * day),
        withNewChild(40),
        troubled({ ...died, state: 'critical', count: 3 }, 40),
      ),
      state: 'CRITICAL',
      also: ['child-respawning'],
      names: ['3 times'],
    },
  },
  flapping: {
    'a packet filter drops adverts now and then': {
      facts: seen('flapping'),
      state: 'WARNING',
      names: ['VI_1', '10 times', '15 min', 'at most 4'],
      hints: ['tcpdump', 'eth0'],
    },
    'five changes': { facts: master(withChanges(5)), state: 'WARNING', names: ['5 times'] },
    'with --transitions-critical': {
      argv: ['--transitions-critical', '4'],
      facts: master(withChanges(5)),
      state: 'CRITICAL',
    },
    'two instances': { facts: master(withChanges(2, 12)), state: 'WARNING', names: ['VI_2', '12 times'] },
  },
  'log-silent': {
    'the disk is full': {
      facts: master(
        logged({
          silence: {
            cause: 'full',
            text: 'the file system of /var/log is full',
            hint: [look('Find out what fills it', 'df -h /var/log; du -xah /var | sort -h | tail')],
          },
        }),
      ),
      names: ['/var/log'],
      hints: ['df -h /var/log'],
    },
  },
  'log-unreadable': {
    'the journal': {
      facts: master(facts => {
        const hint = [fix('Run as root', 'lvs-checks permissions')]
        facts.log = failure('denied', 'cannot read the journal: permission denied', hint)
      }),
      names: ['journal'],
      hints: ['lvs-checks permissions', '--no-log'],
    },
    "the kernel's log": {
      facts: master(
        logged({ unread: [{ what: "the kernel's log", text: 'cannot run dmesg: permission denied' }] }),
      ),
      names: ["the kernel's log"],
    },
    'keepalived writes to another log': {
      facts: master(otherLog),
      names: ['/var/log/syslog'],
      hints: ['--log FILE'],
    },
  },
  'host-down': {
    'no answer at all': {
      ...remote({ ping: success(silent), connection: late }),
      names: ['192.0.2.11', 'port 22', late.text],
    },
  },
  'config-elsewhere': {
    'a package upgrade has left the old file in use': {
      facts: master(facts => {
        facts.otherConfig = '/etc/keepalived/keepalived.conf.dpkg-old'
      }),
      names: ['runs with /etc/keepalived/keepalived.conf.dpkg-old'],
      hints: ['--config /etc/keepalived/keepalived.conf.dpkg-old'],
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
