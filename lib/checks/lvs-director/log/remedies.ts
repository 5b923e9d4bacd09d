import type { Remedies } from '../../../core/remedy.ts'
import { writeFor } from '../../../core/systems.ts'
import {
  grantAccess,
  keepalivedLog,
  lintFirst,
  onEachSystem,
  reload,
  showAgentGroups,
  whoMayRead,
} from '../../remedy-steps.ts'
import type { directorRules } from '../rules.ts'

/** Problems with keepalived.conf, and problems that the log shows. */
export const configAndLogRemedies = {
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
        run: 'check_keepalived_config --config /etc/keepalived/keepalived.conf',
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
      'All checks compare this host with the usual file, but keepalived uses another one. Changes of the usual file have no effect.',
    confirm: [{ run: 'ps -o args= -C keepalived', text: 'The option -f or --use-file names the file.' }],
    fix: [
      {
        run: 'systemctl cat keepalived',
        text: 'Find the option: it may also come from /etc/default/keepalived or /etc/sysconfig/keepalived.',
      },
      {
        text: 'Remove it, then restart keepalived. If the other file is the right one, use --config in the checks.',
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
  'log-errors': {
    means:
      'keepalived or the kernel has logged an error. The first line of the alarm shows the error and its effect. "For 3 h" means that the fault still lasts. "Logged 60 s ago" means that it happened once.',
    confirm: [
      keepalivedLog,
      { run: 'journalctl -k -p warning -n 50', text: 'What the kernel logged at the same time.' },
      { run: 'check_lvs_director -v', text: 'Each error with its hint, and how often it was logged.' },
    ],
    fix: [
      { text: 'Follow the hint of the alarm.' },
      {
        text: 'If an instance rejects adverts: VRID, authentication, version and VIPs must be the same on both directors.',
      },
      {
        run: 'check_keepalived_config --peer FILE',
        text: 'FILE is a copy from the other director. The check shows differences that cause problems.',
      },
    ],
    never:
      'Do not raise --errors-warning to silence the alarm. A fault that lasts is reported until it ends, and an event until it is older than --since.',
  },
  flapping: {
    means:
      'The VIPs move from one director to the other and back. Each move breaks connections, so users lose the service for a moment again and again.',
    confirm: [
      {
        run: 'journalctl -u keepalived -n 100',
        text: 'Look at the lines before each change: a failed script, a link that went down, or missing adverts.',
      },
      {
        run: 'tcpdump -c 20 -ni IFACE vrrp',
        text: 'Run it on both directors. One sender, and one advert per advert_int. It ends after 20 packets.',
      },
      { run: 'ip -s link show IFACE', text: 'Errors and drops should not increase.' },
    ],
    fix: [
      {
        text: 'If adverts are lost, check the switch (multicast, IGMP snooping), the packet filter and the processor load.',
      },
      { text: 'If a tracked script fails now and then, increase fall and rise in its vrrp_script.' },
      {
        text: 'Until you have found the cause, use nopreempt on both directors (with state BACKUP). This halves the number of moves.',
      },
    ],
    never: 'Do not just raise --transitions-warning: every move breaks connections of users.',
  },
  'log-unreadable': {
    means: 'Until you fix this, the check does not notice errors, changes of role and the FAULT state.',
    confirm: [
      ...onEachSystem(
        ({ nrpe }) => `id ${nrpe.user}`,
        'the user of the check must be in the group systemd-journal or adm.',
      ),
      {
        run: 'journalctl -u keepalived -n 3',
        text: 'Run it as this user. It must print lines of keepalived.',
      },
      { run: 'ls -l /var/log', text: 'If keepalived writes to a file: who may read it.' },
    ],
    fix: [
      grantAccess,
      { text: 'If keepalived writes to another log, use --log FILE. Without any log, use --no-log.' },
    ],
  },
  'log-silent': {
    means:
      'keepalived works, but its messages are lost. Until you fix this, the check does not notice errors, changes of role and the FAULT state.',
    confirm: [
      { run: 'df -h /var/log', text: 'The file system of the log must have free space.' },
      {
        run: 'systemctl status systemd-journald rsyslog',
        text: 'The daemon that writes the log must be active.',
      },
    ],
    fix: [
      { text: 'If the disk is full, remove old files, or give /var/log its own file system.' },
      {
        run: 'systemctl restart rsyslog',
        text: 'Run this after you have made space, or if the daemon has ended.',
      },
      {
        run: 'logger lvs-test',
        text: `This message must then be in the journal, or in ${writeFor(undefined, ({ syslog }) => syslog)}.`,
      },
    ],
    never: 'Do not restart keepalived because of this: it continues to log as soon as the daemon runs.',
  },
} as const satisfies Partial<Remedies<typeof directorRules>>
