import type { Remedies } from '../../../core/remedy.ts'
import {
  grantAccess,
  keepalivedLog,
  keepalivedStatus,
  lintFirst,
  onEachSystem,
  restart,
} from '../../remedy-steps.ts'
import type { directorRules } from '../rules.ts'

const listProcesses = 'ps -o pid,ppid,stat,etime,cmd -C keepalived'

/** Problems with keepalived itself or with one of its processes. */
export const processRemedies = {
  'vip-bound-without-keepalived': {
    means:
      'keepalived was killed and could not remove its VIPs. The other director has taken them too, so clients reach one or the other by chance. On this host, nothing checks the real servers any more.',
    confirm: [
      keepalivedStatus,
      { run: 'ip address show to VIP', text: 'The VIP is on an interface of this host.' },
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it on a third host of that network. Two directors answer for the VIP.',
      },
    ],
    fix: [
      lintFirst,
      {
        run: 'systemctl start keepalived',
        text: 'keepalived takes over the VIPs that it finds. If it becomes BACKUP, it removes them.',
      },
      {
        run: 'ip address del VIP/PREFIX dev IFACE',
        text: 'If you cannot start keepalived now, remove each VIP. Only the other director then answers for them.',
      },
      {
        run: 'journalctl -k -g oom',
        text: 'Find out who killed keepalived. If the kernel did because it ran out of memory, set OOMScoreAdjust=-900 in a drop-in of keepalived.service.',
      },
    ],
    never:
      'Do not remove the VIPs before you have seen that the other director has them: until then, this host still serves.',
  },
  'keepalived-not-running': {
    means:
      'This director does not take part in the cluster. The other director has all VIPs, if it works. If it fails too, all services are down.',
    confirm: [
      keepalivedStatus,
      keepalivedLog,
      {
        run: 'lsmod',
        text: 'The list contains ip_vs. Without this module, a keepalived with virtual servers ends at once.',
      },
    ],
    fix: [
      lintFirst,
      { run: 'modprobe ip_vs', text: 'Only if the module is missing.' },
      {
        run: 'systemctl start keepalived',
        text: 'If it has the higher priority, it takes its VIPs back, except with nopreempt.',
      },
      {
        run: 'systemctl is-enabled keepalived',
        text: 'It prints enabled. Otherwise keepalived does not start after a reboot.',
      },
    ],
    never:
      'Do not start keepalived before you know why it ended, as long as the other director serves. It may end again and interrupt the services twice.',
  },
  'keepalived-unknown': {
    means:
      'The check may not see the processes of this host, so it cannot tell whether keepalived is running. This alone is not an outage.',
    confirm: [
      {
        run: 'findmnt -o TARGET,OPTIONS /proc',
        text: 'hidepid=1, hidepid=2 or hidepid=invisible hides the processes of other users.',
      },
      keepalivedStatus,
    ],
    fix: [grantAccess],
  },
  'keepalived-stopped': {
    means:
      'A signal has suspended a process of keepalived. If it is the VRRP process, this host keeps its VIPs but sends no adverts, so the other director takes the VIPs too. If it is the checkers process, failed real servers stay in the IPVS table.',
    confirm: [
      { run: listProcesses, text: 'STAT begins with T for a suspended process.' },
      { run: 'ip address show to VIP', text: 'It shows whether this host still has the VIPs.' },
    ],
    fix: [
      {
        run: 'kill -CONT PID',
        text: 'The process continues at once. If two directors were MASTER, one of them becomes BACKUP within a few adverts.',
      },
      keepalivedLog,
      { text: 'Find out who sent the signal: a debugger, a script, or a person who pressed Ctrl-Z.' },
    ],
    never:
      'Do not kill the process with SIGKILL: its VIPs would stay on this host, while the other director has them too.',
  },
  'started-twice': {
    means:
      'Two keepaliveds manage the same VIPs or virtual servers. When one starts or ends, it removes those of the other. A reload only reaches one of them, so the other one keeps the old configuration.',
    confirm: [
      { run: listProcesses, text: 'Two processes of keepalived have a parent that is not keepalived.' },
      { run: 'systemctl status PID', text: 'The unit that started the process.' },
    ],
    fix: [
      {
        run: 'kill PID',
        text: 'Stop the one that systemctl status keepalived does not show. Another director may take the VIPs for a moment.',
      },
      {
        run: 'systemctl restart keepalived',
        text: 'Run it when the other one has ended. It restores the VIPs and the IPVS table.',
      },
      {
        text: 'Find out what started it: a person, cron, a second unit, or a script that uses its own pid files. If you need two, give each its own VIPs, virtual servers and VRIDs, and its own instance in global_defs.',
      },
    ],
    never: 'Do not use SIGKILL: the VIPs would stay, and the IPVS table too.',
  },
  'child-missing': {
    means:
      'A part of keepalived does not run. Without the VRRP process, this host neither takes nor releases VIPs. Without the checkers process, nothing removes a failed real server, and users reach it.',
    confirm: [
      { run: listProcesses, text: 'There should be a parent, a VRRP process and a checkers process.' },
      keepalivedLog,
      {
        run: 'check_keepalived_config --config /etc/keepalived/keepalived.conf',
        text: 'A missing brace can hide all virtual servers or all instances. keepalived then does not start the process for them.',
      },
    ],
    fix: [lintFirst, restart],
    never: 'Do not rely on a reload: it does not bring the process back.',
  },
  'child-respawning': {
    means:
      'A process of keepalived died, and keepalived restarted it. After a restart of the VRRP process, the VIPs may have moved. After a restart of the checkers process, all real servers were checked again. If it happens again and again, expect an outage.',
    confirm: [
      keepalivedLog,
      { run: listProcesses, text: 'ELAPSED of the child is much shorter than ELAPSED of its parent.' },
      { run: 'coredumpctl list keepalived', text: 'It lists crashes, if systemd-coredump is installed.' },
      {
        run: 'journalctl -k -g "keepalived|oom"',
        text: 'The kernel logs a crash, and also that it ran out of memory.',
      },
    ],
    fix: [
      {
        text: 'If the kernel ran out of memory, find out what uses it. To protect keepalived, set OOMScoreAdjust=-900 in a drop-in of its unit.',
      },
      ...onEachSystem(
        ({ installer, upgrade }) => `${installer} ${upgrade} keepalived`,
        'if it crashed, a newer version may contain the fix. Start with the standby director.',
      ),
      restart,
    ],
  },
} as const satisfies Partial<Remedies<typeof directorRules>>
