import type { Remedies } from '../../../core/remedy.ts'
import { makeLasting } from '../ipvs/remedies.ts'
import type { directorRules } from '../rules.ts'

/** Real servers that come and go. */
export const restlessRemedies = {
  'real-server-restless': {
    means:
      'The service on a real server dies and comes back, again and again. Some users get an error each time, but a check that looks once a minute usually finds it well.',
    confirm: [
      {
        run: 'journalctl -u keepalived -g "Removing|Adding" -n 50',
        text: 'Run this on the director. It shows when the health check failed and succeeded.',
      },
      {
        run: 'systemctl show -p NRestarts SERVICE',
        text: 'Run this on the real server, twice within a minute. The number must not increase.',
      },
    ],
    fix: [
      {
        run: 'journalctl -u SERVICE -n 100',
        text: 'Run this on the real server. It shows why the service ends.',
      },
      {
        run: 'ipvsadm -e -t VIP:PORT -r RIP -g -w 0',
        text: 'Run this on the director to help users at once: the real server gets no new clients. Use -g for DR, -m for NAT, -i for TUN.',
      },
      {
        text: 'If the service runs all the time, its health check is too strict: increase connect_timeout, retry or delay_before_retry.',
      },
    ],
  },
  'nodest-blackhole': {
    means:
      'A real server comes and goes. Each time it goes, its clients hang until their connections time out, because the kernel drops their packets without an answer.',
    confirm: [
      {
        run: 'journalctl -u keepalived -g "Removing|Adding" -n 50',
        text: 'Which real server it is, and how often it goes.',
      },
      {
        run: 'sysctl net.ipv4.vs.expire_nodest_conn',
        text: '0: the kernel drops packets to a removed real server.',
      },
      {
        run: 'check_lvs_realserver -H RIP -p PORT',
        text: 'Run it on a host of its network. It shows whether the service answers now.',
      },
    ],
    fix: [
      {
        text: 'Find out why the real server comes and goes: its load, its service, or a health check with too little time (connect_timeout, retry, delay_before_retry).',
      },
      {
        run: 'sysctl -w net.ipv4.vs.expire_nodest_conn=1',
        text: 'The kernel then ends such connections at once, and clients can connect again.',
      },
      makeLasting,
    ],
  },
} as const satisfies Partial<Remedies<typeof directorRules>>
