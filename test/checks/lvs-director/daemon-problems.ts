import type { daemonRules } from '../../../lib/checks/lvs-director/daemon/rules.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import {
  backup,
  changed,
  changedConfig,
  changedLately,
  day,
  died,
  known,
  logged,
  loggedRole,
  main,
  master,
  onQuiet,
  reloaded,
  runningFor,
  runningIn,
  seen,
  vip,
  withChildren,
  withFailedScript,
  withNewChild,
  withProblems,
  withSecondKeepalived,
} from './edits.ts'
import type { Problem } from './problems.ts'

export const daemonProblems: Record<keyof typeof daemonRules, Record<string, Problem>> = {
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
      facts: seen('stopped-in-order', reloaded('stop', 90), withProblems({ id: 'gave-up' })),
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
        withProblems({ id: 'already-running' }),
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
      facts: master(runningFor(3 * day), withNewChild(40), withProblems(died, 40)),
      names: ['40 s ago', died.text],
      hints: ['dmesg -T'],
    },
    'soon after the start of keepalived': {
      facts: master(runningFor(12), withNewChild(5), withProblems(died, 5)),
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
  'config-elsewhere': {
    'a package upgrade has left the old file in use': {
      facts: master(facts => {
        facts.otherConfig = '/etc/keepalived/keepalived.conf.dpkg-old'
      }),
      names: ['runs with /etc/keepalived/keepalived.conf.dpkg-old'],
      hints: ['--config /etc/keepalived/keepalived.conf.dpkg-old'],
    },
    'the same without --config': {
      facts: master(facts => {
        facts.config = `${main}.dpkg-old`
        facts.configOriginal = main
      }),
      names: [`runs with ${main}.dpkg-old`],
      hints: ['systemctl cat keepalived'],
    },
    'somebody has started keepalived by hand with another file': {
      facts: master(facts => {
        facts.config = '/root/test.conf'
        facts.configAtBoot = main
      }),
      names: ['runs with /root/test.conf', main],
      hints: ['systemctl cat keepalived'],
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
}
