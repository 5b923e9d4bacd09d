import type { Remedies } from '../../../core/remedy.ts'
import { showTable } from '../../remedy-steps.ts'
import { askServer, listTable, showFailures } from '../remedy-steps.ts'
import type { loadRules } from './rules.ts'

export const loadRemedies = {
  'servers-up': {
    means:
      'A virtual server has fewer or more real servers with a weight than you expect. Too few of them may become overloaded.',
    confirm: [listTable, showFailures, askServer],
    fix: [
      { text: 'Repair the real servers that are down, and give drained ones their weight back.' },
      { text: 'If the pool has changed for good, adjust --up-warning and --up-critical.' },
    ],
  },
  'connection-count': {
    means:
      'A virtual server or a real server has more or fewer connections than you expect. Slow real servers keep connections open for longer. With too few, clients may not reach the VIP.',
    confirm: [
      { run: 'ipvsadm -Ln', text: 'ActiveConn has the open connections. For UDP, InActConn has the flows.' },
      { run: 'ipvsadm -Lnc', text: 'The client and the state of each connection.' },
    ],
    fix: [
      { run: 'lvs-checks status', text: 'It shows whether clients fail, or a real server is slow.' },
      { text: 'If the load is normal, add a real server or adjust the threshold.' },
    ],
  },
  'connections-unknown': {
    means:
      'The check cannot apply a threshold for connections. The output of ipvsadm -Sn has no connections, and a lower limit does not apply to a standby.',
    confirm: [showTable],
    fix: [
      { text: 'Run the check on the director, in the network namespace of its table.' },
      {
        text: 'With --table, use a copy of /proc/net/ip_vs or the output of ipvsadm -Ln, and no lower limit.',
      },
    ],
  },
  'perfdata-too-long': {
    means:
      'NRPE cuts the output at 64 KiB, so the check omits the last metrics. Their graphs stay empty. The check still judges all thresholds.',
    confirm: [
      { run: 'check_ipvs_drift --per-real-server', text: 'Its second line counts the missing metrics.' },
    ],
    fix: [
      {
        run: 'check_ipvs_drift --per-real-server --virtual-server VIP',
        text: 'Define one service for each VIP.',
      },
      { text: 'Or remove --counters or --per-real-server.' },
    ],
  },
} as const satisfies Remedies<typeof loadRules>
