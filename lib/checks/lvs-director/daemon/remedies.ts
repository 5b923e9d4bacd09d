import type { Remedies } from '../../../core/remedy.ts'
import {
  grantAccess,
  keepalivedLog,
  keepalivedStatus,
  lintFirst,
  onEachSystem,
  reload,
  restart,
  showAgentGroups,
  whoMayRead,
} from '../../remedy-steps.ts'
import type { daemonRules } from './rules.ts'

const listProcesses = 'ps -o pid,ppid,stat,etime,cmd -C keepalived'

export const daemonRemedies = {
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
        text: 'Stop the one that systemctl status keepalived does not show.',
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
        run: 'check_keepalived_config',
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
  'config-unreadable': {
    means:
      'Without this file, the check does not know which VIPs and virtual servers this director should have.',
    confirm: [whoMayRead, ...showAgentGroups],
    fix: [grantAccess],
    never: 'Do not let everybody read a file that contains passwords, and do not run the check as root.',
  },
  'nothing-configured': {
    means: 'Either the file is empty, or its lines are for another director.',
    confirm: [
      {
        run: 'check_keepalived_config',
        text: 'keepalived silently ignores an executable file, and an include that matches no file.',
      },
      {
        run: 'grep -rn -E "^@|vrrp_instance|virtual_server" /etc/keepalived',
        text: 'Lines with @ID apply only to the host with this id.',
      },
    ],
    fix: [
      { run: 'chmod a-x /etc/keepalived/keepalived.conf', text: 'If the file is executable.' },
      { text: 'If lines begin with @ID, use --config-id with the id of this host.' },
      reload,
    ],
  },
  'config-elsewhere': {
    means:
      'keepalived does not use the expected file, so changes of that file have no effect. A restart may load other VIPs.',
    confirm: [{ run: 'ps -o args= -C keepalived', text: 'The option -f or --use-file names the file.' }],
    fix: [
      {
        run: 'systemctl cat keepalived',
        text: 'Find the option: it may also come from /etc/default/keepalived or /etc/sysconfig/keepalived.',
      },
      {
        text: 'Correct it, then restart keepalived. If keepalived uses the right file, remove --config from the checks.',
      },
    ],
  },
  'config-not-loaded': {
    means:
      'Somebody changed the file, but keepalived still works with the old configuration. The change takes effect at the next restart, when nobody expects it.',
    confirm: [
      { run: 'ls -l --time-style=full-iso /etc/keepalived', text: 'When the file was changed.' },
      {
        run: 'journalctl -u keepalived -g "Reloading|Starting" -n 5',
        text: 'When keepalived last loaded it.',
      },
      { run: 'check_ipvs_drift', text: 'What the change would do to the IPVS table.' },
    ],
    fix: [lintFirst, reload, { text: 'Do the same on the other director: both files belong together.' }],
    never: 'Do not load a change that you do not know: ask its author, or compare the file with the backup.',
  },
} as const satisfies Remedies<typeof daemonRules>
