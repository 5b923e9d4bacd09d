import type { logRules } from '../../../lib/checks/lvs-director/log/rules.ts'
import { fix, inspect } from '../../../lib/host/findings/action.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import {
  day,
  died,
  inLog,
  known,
  lasting,
  logged,
  master,
  otherLog,
  restless,
  runningFor,
  seen,
  vip,
  withChanges,
  withGap,
  withLines,
  withNewChild,
  withProblems,
  withSecond,
  withSender,
  withSetting,
  withTrackers,
} from './edits.ts'
import type { Problem } from './problems.ts'

const becameMaster = '(VI_1) Entering MASTER STATE'
const fell = '(VI_1) Changing effective priority from 150 to 90'
const proxy = { kind: 'process', name: 'proxy', weight: -60 } as const
const uplink = { kind: 'interface', name: 'eth1', weight: -60 } as const
const refused = ['VI_1 refuses adverts']
const outage = withProblems({ state: 'critical', count: 4 })

const removals = (...why: readonly string[]): string[] =>
  [1, 2, 3, 4].flatMap(() => [
    ...why,
    'HTTP_CHECK on service [10.99.0.22]:tcp:80 failed.',
    'Removing service [10.99.0.22]:tcp:80 from VS [10.99.0.100]:tcp:80',
    'Adding service [10.99.0.22]:tcp:80 to VS [10.99.0.100]:tcp:80',
  ])

export const logProblems: Record<keyof typeof logRules, Record<string, Problem>> = {
  'real-server-restless': {
    'a service dies again and again': {
      facts: master(restless(6), withSetting('expireNodest', 1)),
      names: ['10.99.0.22', '6 times within 15 min'],
    },
    'the log shows why its health check fails': {
      facts: master(
        withLines(...removals('Timeout connecting server [10.99.0.22]:tcp:80.')),
        withSetting('expireNodest', 1),
      ),
      names: ['each time after its HTTP check failed (timeout connecting)'],
    },
    'the log only shows which health check fails': {
      facts: master(withLines(...removals()), withSetting('expireNodest', 1)),
      hints: ['checker_log_all_failures'],
    },
    'those of seven hosts do': { facts: master(restless(9, 8, 7, 6, 5, 4, 4)), names: ['and 2 more'] },
    'the services of two hosts do, and their clients hang': {
      facts: master(restless(6, 4, 2)),
      names: ['10.99.0.22 and 10.99.0.23', '6 times'],
    },
  },
  'nodest-blackhole': {
    'a real server was restarted twice': {
      facts: master(restless(2)),
      state: 'OK',
      names: ['10.99.0.22', '[10.99.0.100]:tcp:80', '2 times', 'net.ipv4.vs.expire_nodest_conn'],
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
      facts: master(withProblems({ time: undefined })),
      state: 'WARNING',
      names: refused,
    },
    'an outage, four times': {
      facts: master(outage),
      state: 'CRITICAL',
      names: [...refused, '4 times', '15 min', '60 s ago'],
    },
    'the hint contains the interface of the instance': {
      facts: master(inLog('(VI_1) Invalid VRRPv3 checksum')),
      state: 'WARNING',
      hints: ['-i eth0'],
    },
    'with --errors-critical 3': {
      argv: ['--errors-critical', '3'],
      facts: master(withProblems({ count: 4 })),
      state: 'CRITICAL',
    },
    'an outage with --errors-critical 10': {
      argv: ['--errors-critical', '10'],
      facts: master(outage),
      state: 'WARNING',
    },
    'a child died before keepalived was started': {
      facts: master(runningFor(12), withProblems(died, 40)),
      state: 'WARNING',
    },
    'a child dies again and again': {
      facts: master(
        runningFor(3 * day),
        withNewChild(40),
        withProblems({ ...died, state: 'critical', count: 3 }, 40),
      ),
      state: 'CRITICAL',
      also: ['child-respawning'],
      names: ['3 times'],
    },
  },
  flapping: {
    'a firewall drops adverts now and then': {
      facts: seen('flapping'),
      state: 'WARNING',
      names: ['VI_1', '10 times', '15 min', 'at most 4'],
      hints: ['tcpdump', 'eth0'],
    },
    'a script times out now and then, and a link went down': {
      facts: master(
        withLines(
          ...[1, 2].flatMap(() => [
            'VRRP_Script(chk) timed_out',
            '(VI_1) Entering FAULT STATE',
            'VRRP_Script(chk) succeeded',
            '(VI_1) Entering BACKUP STATE',
          ]),
          'Netlink reports eth0 down',
          '(VI_1) Entering FAULT STATE',
          'Netlink reports eth0 up',
          '(VI_1) Entering BACKUP STATE',
          '(VI_1) Entering MASTER STATE',
        ),
      ),
      state: 'WARNING',
      names: ['chk timed out 2 times', 'eth0 went down once'],
      hints: ['vrrp_script.chk'],
    },
    'five changes': { facts: master(withChanges(5)), state: 'WARNING', names: ['5 times'] },
    'with --transitions-critical': {
      argv: ['--transitions-critical', '4'],
      facts: master(withChanges(5)),
      state: 'CRITICAL',
    },
    'two instances': { facts: master(withChanges(2, 12)), state: 'WARNING', names: ['VI_2', '12 times'] },
  },
  'priority-lowered': {
    'a tracked process has ended': {
      facts: master(
        withTrackers(proxy, uplink),
        withLines(becameMaster, 'Quorum lost for tracked process proxy', fell),
      ),
      names: ['proxy', 'priority 90 instead of 150 for 5 min'],
    },
    'it did not run at the start, and only its weight fits': {
      facts: master(withTrackers(proxy, { ...uplink, weight: -10 }), withLines(becameMaster, fell)),
      names: ['proxy'],
    },
    'a tracked interface is down': {
      facts: master(withTrackers(proxy, uplink), withLines(becameMaster, 'Netlink reports eth1 down', fell)),
      names: ['eth1'],
    },
    'a file for maintenance was forgotten': {
      facts: master(
        withTrackers({ kind: 'file', name: 'drain', weight: -60 }),
        withLines(becameMaster, fell),
        facts => {
          const files = [{ name: 'drain', path: '/run/drain', value: 1, offset: -60, modified: 0 }]
          Object.assign(known(facts.log).instances[0] ?? {}, { files })
        },
      ),
      names: ['/run/drain'],
      hints: ['ls -l /run/drain'],
    },
  },
  'log-repeats': {
    'an unknown message': {
      facts: master(facts =>
        logged({ repeated: [{ text: 'the queue of eth0 is stuck', count: 90, time: facts.now - 5_000 }] })(
          facts,
        ),
      ),
      state: 'OK',
      names: ['the queue of eth0 is stuck', '90 times'],
    },
  },
  'log-unreadable': {
    'lines in an unknown format': { facts: master(withGap(300)), names: ['2 lines'], hints: ['--no-log'] },
    'old lines in an unknown format, and no clear one after them': {
      facts: master(withGap(3_000, true)),
      names: ['2 lines'],
    },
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
  'log-silent': {
    'the disk is full': {
      facts: master(
        logged({
          silence: {
            cause: 'full',
            text: 'the file system of /var/log is full',
            hint: [inspect('Find out what fills it', 'df -h /var/log; du -xh --threshold=100M /var')],
          },
        }),
      ),
      names: ['/var/log'],
      hints: ['df -h /var/log'],
    },
  },
}
