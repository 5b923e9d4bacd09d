import type { ipvsRules } from '../../../lib/checks/lvs-director/ipvs/rules.ts'
import type { KernelLosses } from '../../../lib/checks/shared/kernel/facts.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import {
  backup,
  changedConfig,
  day,
  type Edit,
  known,
  lingering,
  master,
  runningFor,
  seen,
  syncsAlways,
  withClosedSetting,
  withNat,
  withProblems,
  withSetting,
  withSyncDaemons,
} from './edits.ts'
import { withPath } from './path-problems.ts'
import type { Problem } from './problems.ts'

const dropped = { by: 1200, seconds: 300, limit: 4096 }
const link = { name: 'eth1', bond: 'bond0', isDown: false, failures: 3 }
const withLosses =
  (losses: Partial<KernelLosses>): Edit =>
  facts =>
    void Object.assign(facts, { losses: { links: [], ...losses } })

const withoutModule: Edit = facts => {
  Object.assign(known(facts.ipvs), { noModule: true, services: 0 })
}

export const ipvsProblems: Readonly<Record<keyof typeof ipvsRules, Readonly<Record<string, Problem>>>> = {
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
      facts: master(withProblems({ id: 'ipvs-missing', state: 'critical' }), withoutModule),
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
  'ip-forward-off': {
    'two interfaces do not forward': {
      facts: master(withSetting('forward4', 1), withPath({ settings: { notForwarding: ['eth1', 'eth2'] } })),
      names: ['eth1 and eth2 do not forward'],
    },
    'a single interface does not forward': {
      facts: master(withSetting('forward4', 1), withPath({ settings: { notForwarding: ['eth1'] } })),
      names: ['eth1'],
      hints: ['sysctl -w net.ipv4.conf.eth1.forwarding=1'],
    },
    IPv4: {
      facts: master(withSetting('forward4', 0)),
      names: ['net.ipv4.ip_forward', '1 real server'],
      hints: ['sysctl -w net.ipv4.ip_forward=1', '/etc/sysctl.d/99-zz-net.ipv4.ip_forward.conf'],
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
    'it sends with ID 0': {
      facts: master(
        withSyncDaemons('master'),
        withPath({ limits: { daemons: [{ role: 'master', interface: 'eth0', id: 0 }] } }),
      ),
      names: ['ID 0', 'expected 51'],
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
  'conntrack-drops': {
    'the table was full between two runs': {
      facts: master(withLosses({ conntrack: dropped })),
      names: ['1200 connections', '5 min'],
      hints: ['nf_conntrack_max=8192'],
    },
  },
  'bond-link-lost': {
    'the link is down, and the kernel has logged that': {
      facts: master(
        withLosses({ links: [{ ...link, isDown: true }] }),
        withProblems({ id: 'link-down', subject: 'eth1' }),
      ),
      names: ['bond0', 'eth1'],
    },
    'the link is back': {
      facts: backup(withLosses({ links: [{ ...link, rise: { by: 2, seconds: 300 } }] })),
      names: ['eth1', '2 times'],
    },
    'the link has never been up': {
      facts: master(withLosses({ links: [{ ...link, isDown: true, failures: 0 }] })),
      state: 'OK',
    },
  },
  'conntrack-full': {
    'it has dropped packets, and is still full': {
      facts: master(withSetting('conntrackCount', 3950), withLosses({ conntrack: dropped })),
      state: 'CRITICAL',
    },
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
}
