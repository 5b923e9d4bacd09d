import type { Remedies } from '../../../core/remedy.ts'
import { drainServer, reload } from '../../remedy-steps.ts'
import {
  listTable,
  loadScheduler,
  reloadIfChanged,
  reloadOrUndo,
  showConfigured,
  showFileTimes,
} from '../remedy-steps.ts'
import type { differenceRules } from './rules.ts'

export const differenceRemedies = {
  'virtual-server-stray': {
    means:
      'The kernel balances a service that is not configured. Nobody checks its real servers, and the other director does not have it.',
    confirm: [
      listTable,
      showFileTimes,
      {
        run: 'check_keepalived_config',
        text: 'An error may hide the virtual server: a missing brace, or an include that matches no file.',
      },
    ],
    fix: [
      { text: 'If you still need it, write it into keepalived.conf on both directors.' },
      {
        run: 'check_ipvs_drift --ignore NETWORK',
        text: 'If a script or another program owns it, name its VIP or its network. The check itself recognizes the entries of kube-proxy and kube-router.',
      },
      reload,
      {
        run: 'ipvsadm -D -t VIP:PORT',
        text: 'If somebody added it and nobody needs it, remove it. Use -u for UDP, -f MARK for a firewall mark.',
      },
    ],
    never:
      'Do not delete it while clients use it: ipvsadm -Ln on the active director shows their connections. A standby has none.',
  },
  'real-server-stray': {
    means:
      'The director sends clients to a real server that is not configured. Nobody checks it: if it fails, its clients get errors.',
    confirm: [listTable, showFileTimes],
    fix: [
      { text: 'If it belongs there, write it into keepalived.conf on both directors.' },
      reload,
      drainServer('If somebody added it, first stop new clients.'),
      { run: 'ipvsadm -d -t VIP:PORT -r RIP', text: 'Remove it when its connections have ended.' },
    ],
    never:
      'Do not reload keepalived while an error in the file hides this real server: its clients would be cut off.',
  },
  'forward-differs': {
    means:
      'The real server gets packets in another way than it expects. It drops them, or its answers get lost: its clients get no answer.',
    confirm: [
      {
        run: 'ipvsadm -Sn',
        text: '-g is DR, -m is NAT, -i is TUN. The type of a tunnel follows --tun-type.',
      },
      { run: 'grep -rn -E "lb_kind|lvs_method" /etc/keepalived', text: 'The configured method.' },
    ],
    fix: [
      ...reloadOrUndo,
      {
        run: 'check_lvs_realserver --vip VIP -p PORT',
        text: 'Run this on the real server: it shows whether the real server is set up for this method.',
      },
    ],
    never: 'Do not change lb_kind to what the kernel has: real servers are set up for one method.',
  },
  'scheduler-differs': {
    means:
      'Clients are distributed in another way than configured. The load may be uneven. With sh or mh, clients may change their real server.',
    confirm: [
      listTable,
      { run: 'grep -rn -E "lb_algo|lvs_sched" /etc/keepalived', text: 'The configured scheduler.' },
    ],
    fix: [...reloadOrUndo, loadScheduler],
  },
  'persistence-differs': {
    means:
      'Clients stay with their real server for a longer or shorter time than configured. If it is too short, users lose their sessions.',
    confirm: [
      { run: 'ipvsadm -Ln', text: 'Look for the word persistent and the seconds after the virtual server.' },
      {
        run: 'grep -rn persistence /etc/keepalived',
        text: 'The configured timeout. Without a number it is 360 s.',
      },
    ],
    fix: reloadOrUndo,
  },
  'netmask-differs': {
    means:
      'The netmask decides which clients share a real server. If it is wrong, the load may be uneven, or users behind several proxies lose their sessions.',
    confirm: [
      listTable,
      { run: 'grep -rn persistence_granularity /etc/keepalived', text: 'The configured netmask.' },
    ],
    fix: reloadOrUndo,
  },
  'flags-differ': {
    means:
      'The scheduler has other flags than configured, or one-packet scheduling or the checksum of a tunnel is wrong. Clients may change their real server, or it may drop their packets.',
    confirm: [
      { run: 'ipvsadm -Sn', text: 'One-packet scheduling is -o. The flags of the scheduler follow -b.' },
      showConfigured,
    ],
    fix: reloadOrUndo,
  },
  'port-differs': {
    means: 'A real server gets its clients on the wrong port. If nothing listens there, it refuses them.',
    confirm: [
      listTable,
      showConfigured,
      {
        run: 'ss -lnt sport = :PORT',
        text: 'Run this on the real server: it shows whether the service listens on this port. DR and TUN cannot change ports.',
      },
    ],
    fix: reloadOrUndo,
  },
  'weight-differs': {
    means:
      'A real server gets more or fewer clients than configured. With weight 0 it gets no new clients at all.',
    confirm: [listTable, { run: 'grep -rn weight /etc/keepalived', text: 'The configured weights.' }],
    fix: [
      { text: 'Somebody may have drained it for maintenance. Ask whether that is finished.' },
      { text: 'Run the whole ipvsadm command in the hint: ipvsadm -e resets each setting that you omit.' },
      { ...reloadIfChanged, text: `${reloadIfChanged.text} A reload does not undo what ipvsadm changed.` },
      { text: 'If the weight is to stay as it is, write it into keepalived.conf on both directors.' },
    ],
  },
  'threshold-differs': {
    means:
      'A real server has another limit of connections than configured. It gets no new clients too early, or it may be overloaded.',
    confirm: [
      { run: 'ipvsadm -Ln --thresholds', text: 'The limits in the kernel. 0 means no limit.' },
      showConfigured,
    ],
    fix: reloadOrUndo,
  },
  'sorry-server-differs': {
    means:
      'The kernel does not have the sorry server as configured. When the real servers fail, clients may not get its page.',
    confirm: [listTable, { run: 'grep -rn sorry_server /etc/keepalived', text: 'What is configured.' }],
    fix: reloadOrUndo,
  },
  'timeouts-differ': {
    means:
      'IPVS forgets idle connections sooner or later than configured. If it is sooner, clients lose their connections.',
    confirm: [
      { run: 'ipvsadm -L --timeout', text: 'The timeouts in the kernel, in seconds.' },
      { run: 'grep -rn lvs_timeouts /etc/keepalived', text: 'The configured timeouts.' },
    ],
    fix: reloadOrUndo,
  },
  'sync-daemon-differs': {
    means:
      'The other director may get no copies of the connections. A failover then breaks all open connections.',
    confirm: [
      { run: 'ipvsadm -L --daemon', text: 'The options of the running daemon.' },
      { run: 'grep -rn lvs_sync_daemon /etc/keepalived', text: 'The configured options.' },
    ],
    fix: reloadOrUndo,
  },
} as const satisfies Remedies<typeof differenceRules>
