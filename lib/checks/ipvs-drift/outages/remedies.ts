import type { Remedies } from '../../../core/remedy.ts'
import { keepalivedLog, lintFirst, reload, showTable } from '../../remedy-steps.ts'
import {
  askOnServer,
  askServer,
  listTable,
  loadScheduler,
  reloadIfChanged,
  showConfigured,
  showFailures,
  showFileTimes,
} from '../remedy-steps.ts'
import type { outageRules } from './rules.ts'

export const outageRemedies = {
  'virtual-server-missing': {
    means:
      'The kernel does not balance this service. On the director with the VIP, the service is down for all users.',
    confirm: [showTable, keepalivedLog, showFileTimes],
    fix: [
      lintFirst,
      reloadIfChanged,
      {
        run: 'systemctl restart keepalived',
        text: 'Do this if somebody removed the virtual server or cleared the table: a reload does not restore it. The VIPs move to the other director meanwhile.',
      },
      loadScheduler,
    ],
    never: 'Do not add the virtual server with ipvsadm: keepalived would not check its real servers.',
  },
  'no-real-server': {
    means: 'No real server can answer for this virtual server. The service is down for all users.',
    confirm: [listTable, showFailures, askServer],
    fix: [
      {
        text: 'If all failed at once, look for what they share: a database, a file server, a switch, the page of the health check, the last rollout.',
      },
      askOnServer,
      {
        ...showConfigured,
        text: 'Look for weights of 0, and for what the health check expects. Correct the file, then reload keepalived.',
      },
      { text: 'Consider a sorry_server: it shows users a message instead of an error.' },
    ],
    never:
      'Do not use ipvsadm to bypass a failed health check. Test the service like a user first, or users will see its errors.',
  },
  'sorry-server-active': {
    means: 'Users see the page of the sorry server instead of the service.',
    confirm: [listTable, showFailures, askServer],
    fix: [
      askOnServer,
      { text: 'keepalived removes the sorry server when enough real servers for the quorum are up.' },
      {
        run: 'grep -rn -E "quorum|hysteresis|sorry_server" /etc/keepalived',
        text: 'If the quorum is above 1, keepalived also removes the real servers that still work. Check whether you want that.',
      },
    ],
    never:
      'Do not remove the sorry server from the file during the outage: users would get no answer at all.',
  },
  'quorum-lost': {
    means:
      'Fewer real servers are up than keepalived.conf requires. The service still works, but the remaining real servers may be overloaded.',
    confirm: [
      listTable,
      showFailures,
      {
        run: 'grep -rn -E "quorum|hysteresis" /etc/keepalived',
        text: 'The quorum is a total of weights, not a number of real servers.',
      },
    ],
    fix: [askOnServer, { text: 'keepalived adds each real server again when its health check succeeds.' }],
    never: 'Do not lower the quorum to silence the alarm: it states what the service needs.',
  },
  'clients-refused': {
    means:
      'The scheduler assigns some clients to a real server with weight 0. They get no answer, however often they try. All others are served, so a test from one host may succeed.',
    confirm: [
      listTable,
      {
        run: 'ipvsadm -Sn',
        text: 'The flags after -b must include sh-fallback. For the scheduler mh it is mh-fallback.',
      },
      {
        run: 'check_vip_service -H VIP -p PORT',
        text: 'Run this on several hosts: the result depends on the address of the client.',
      },
    ],
    fix: [
      {
        text: 'Add sh-fallback (for mh: mh-fallback) below lb_algo in the virtual server, on both directors.',
      },
      reload,
      {
        run: 'ipvsadm -d -t VIP:PORT -r RIP',
        text: 'If you cannot wait, remove the real server. New connections go to the others.',
      },
    ],
    never: 'Do not drain a real server with weight 0 behind sh or mh without this flag: remove it instead.',
  },
} as const satisfies Remedies<typeof outageRules>
