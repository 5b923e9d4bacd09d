import type { Remedies } from '../../../core/remedy.ts'
import { askOnServer, askServer, listTable, reloadIfChanged, showFailures } from '../remedy-steps.ts'
import type { healthRules } from './rules.ts'

export const healthRemedies = {
  'failed-server-used': {
    means:
      'A real server does not work, but keepalived has not removed it. Some clients get no answer, or an error.',
    confirm: [
      listTable,
      {
        run: 'check_lvs_director',
        text: 'It shows whether the health checker of keepalived is stopped.',
      },
      showFailures,
    ],
    fix: [
      askOnServer,
      {
        run: 'systemctl restart keepalived',
        text: 'Do this if the log has no new message about this real server: the health checker hangs. The VIPs move to the other director meanwhile.',
      },
    ],
  },
  'real-server-missing': {
    means:
      'A real server gets no clients, because it is missing from the IPVS table. The others handle its share: users notice nothing while they can.',
    confirm: [listTable, showFailures, askServer],
    fix: [
      askOnServer,
      {
        text: 'If the service answers but the health check fails, compare the answer with what the health check expects.',
      },
      reloadIfChanged,
      {
        run: 'systemctl restart keepalived',
        text: 'Do this if the health check passes, but keepalived does not add the real server. Either somebody removed it with ipvsadm, which keepalived does not notice, or its health checker hangs. The ipvsadm command in the hint does the same without moving VIPs.',
      },
      { text: 'If it is gone for good, remove it from keepalived.conf on both directors.' },
    ],
    never: 'Do not weaken the health check to get the real server back: users would see its errors.',
  },
  'real-server-inhibited': {
    means:
      'The health check of a real server fails, so its weight is 0. It gets no new clients but keeps its current ones.',
    confirm: [listTable, showFailures, askServer],
    fix: [
      askOnServer,
      { text: 'Its weight returns automatically when the health check succeeds.' },
      {
        run: 'sysctl net.ipv4.vs.expire_quiescent_template',
        text: 'If the virtual server is persistent, this should be 1. Otherwise clients stay with the failed real server.',
      },
    ],
  },
} as const satisfies Remedies<typeof healthRules>
