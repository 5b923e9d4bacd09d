import type { Remedies } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import { onEachSystem } from '../../remedy-steps.ts'
import { showSockets, showVip } from '../vips/remedies.ts'
import type { serviceRules } from './rules.ts'

export const serviceRemedies = {
  'service-down': {
    means:
      'The service does not run. Clients are refused until its health check fails and the directors stop sending them here.',
    confirm: [
      { run: 'systemctl --failed', text: 'It shows whether the unit of the service has failed.' },
      showSockets,
      { run: 'journalctl -u SERVICE -n 50', text: 'It shows why the service stopped.' },
      { run: 'df -h', text: 'Many services stop when a disk is full, and cannot start again.' },
    ],
    fix: [
      {
        run: 'systemctl start SERVICE',
        text: 'The directors use this real server again as soon as its health check passes.',
      },
      {
        run: 'curl -sv -o /dev/null http://RIP:PORT/',
        text: 'Run this on another host. The service must answer.',
      },
    ],
    never:
      'Do not remove the VIP while the directors still send clients here: a refused client tries again, but without the VIP it waits for nothing.',
  },
  'not-accepted': {
    means:
      'The service hangs or is overloaded. Clients can connect, but get no answer. A TCP_CHECK of the directors still passes.',
    confirm: [
      {
        run: 'ss -lntp sport = :PORT',
        text: 'Recv-Q shows how many connections wait. As root you also see the process.',
      },
      {
        run: 'ps -o pid,stat,wchan,cmd -p PID',
        text: 'STAT shows what the process does. T: it is stopped. D: it waits for a disk or a file server. R: it computes.',
      },
      { run: 'vmstat 1 5', text: 'It shows the load of processor, memory and disk for five seconds.' },
    ],
    fix: [
      { run: 'kill -CONT PID', text: 'If the process is stopped (T).' },
      { text: 'If it waits (D), check the disk, the file server or the database behind it.' },
      { run: 'systemctl restart SERVICE', text: 'If it hangs.' },
      {
        text: 'Use HTTP_GET with a timeout instead of TCP_CHECK in keepalived.conf: it detects this problem.',
      },
    ],
  },
  'service-not-on-vip': {
    means:
      'The service listens on other addresses, but not on the VIP. The directors keep sending clients here if health checks pass, and all of these clients are refused.',
    confirm: [
      showSockets,
      { run: 'ss -Hlntu', text: 'It shows all open ports with their addresses.' },
      showVip,
    ],
    fix: [
      {
        text: 'Configure the service to listen on all addresses, for IPv4 and IPv6. If it must bind the VIP, add the VIP before the service starts.',
      },
      { run: 'systemctl restart SERVICE', text: 'Restart one real server after the other.' },
      showSockets,
    ],
    never: 'Do not let the service listen on the VIP only: the health checks of the directors would fail.',
  },
  'sockets-unreadable': {
    means: 'The check cannot read which ports are open. It does not know whether the service runs.',
    confirm: [
      { run: 'ls -l /proc/net/tcp', text: 'Run this as the user of the check. The file must exist.' },
      { run: 'ss -Hlntu', text: 'Run this as the same user. It shows the open ports.' },
    ],
    fix: [
      ...onEachSystem(install('ss'), 'if ss is missing.'),
      {
        text: 'If /proc/net is hidden, remove ProcSubset=pid from the systemd unit of the agent, or run the check outside the container.',
      },
    ],
  },
} as const satisfies Remedies<typeof serviceRules>
