import type { rolesRules } from '../../../lib/checks/lvs-director/roles/rules.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import {
  backup,
  changed,
  changedConfig,
  day,
  grouped,
  known,
  loggedRole,
  main,
  master,
  reloaded,
  runningFor,
  seen,
  tracking,
  vip,
  vip6,
  withFailedScript,
  withFaultCause,
  withInterface,
  withInterfaces,
  withLines,
  withOtherMaster,
  withoutVips,
  withoutVrrp,
  withProblems,
  withSecond,
  withStopped,
} from './edits.ts'
import { withPath } from './path-problems.ts'
import type { Problem } from './problems.ts'

const missing = ['VI_1', '1 of', vip6]
const restart = 'systemctl restart keepalived'
const removal = `ip addr del ${vip}/24 dev eth0`
const interfaceDown = [withProblems({ id: 'link-down', subject: 'eth0' }), withInterface('down')]

export const rolesProblems: Record<keyof typeof rolesRules, Record<string, Problem>> = {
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
      facts: backup(...interfaceDown, withProblems({ id: 'link-down', subject: 'eth1' })),
      also: ['log-errors'],
    },
  },
  'vip-partly-bound': {
    'the log does not tell the role': {
      facts: master(withoutVips(vip6)),
      names: missing,
      hints: [restart],
    },
    'of a MASTER': {
      facts: master(withoutVips(vip6), loggedRole('MASTER', 600)),
      names: missing,
      hints: [restart],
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
      hints: [restart],
    },
    'a restart would load an edit': {
      facts: backup(runningFor(3 * day), changedConfig(60), loggedRole('MASTER', 300)),
      hints: ['check_keepalived_config', restart],
    },
  },
  'vip-missing': {
    'a router brings its packets': {
      facts: master(withoutVrrp({ held: [vip6], missing: [{ address: vip }] })),
      names: [vip, 'no VRRP'],
      hints: [`ip addr add ${vip}/32 dev lo`],
    },
    'it is in a network of the director': {
      facts: master(withoutVrrp({ missing: [{ address: vip, link: 'eth0' }] })),
      hints: [`ip addr add ${vip}/32 dev eth0`, `ip addr add ${vip}/32 dev lo`],
    },
    'quorum_down may have removed it': {
      facts: master(withoutVrrp({ missing: [{ address: vip }, { address: vip6 }], hasQuorumScript: true })),
      names: [vip, vip6],
      hints: ['check_ipvs_drift'],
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
    'one VIP, as keepalived would add it': {
      facts: master(withoutVips(vip), loggedRole('BACKUP', 600)),
      hints: [restart],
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
  'vips-differ': {
    'the MASTER has all VIPs of this director': {
      facts: backup(withOtherMaster(['another host', 'another host'])),
      state: 'OK',
      names: ['VI_1', '10.99.0.66', '60 s ago'],
      hints: ['check_keepalived_config --peer'],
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
    'the program that the script looks for has ended': {
      facts: master(withFailedScript(720), withStopped(true)),
      names: ['haproxy is not running'],
      hints: ['systemctl start haproxy'],
    },
    'that program has no unit': {
      facts: master(withFailedScript(720), withStopped(false)),
      hints: ['Start haproxy'],
    },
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
    'the interface below a virtual MAC was deleted and created again': {
      facts: backup(
        withLines(
          '(VI_1) Entering BACKUP STATE (init)',
          '(VI_1) Entering FAULT STATE',
          'Interface eth0 deleted',
        ),
      ),
      names: ['eth0 was deleted'],
      hints: ['systemctl restart keepalived'],
    },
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
  'instance-stuck': {
    'the interface was deleted and created again': {
      facts: backup(facts => {
        facts.stuck = [{ instance: 'VI_1', device: 'eth0', deleted: facts.now - 300_000 }]
      }),
      names: ['VI_1', 'eth0'],
      hints: ['systemctl restart keepalived'],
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
}
