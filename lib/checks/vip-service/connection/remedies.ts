import type { Remedies } from '../../../core/remedy.ts'
import { grantAccess } from '../../remedy-steps.ts'
import { pingRemedies } from '../../vip-ping/remedies.ts'
import { compareServers, onDirector, onRealServer, table } from '../remedy-steps.ts'
import type { connectionRules } from './rules.ts'

const curl = {
  run: 'curl -sv -o /dev/null -m 10 http://VIP:PORT/',
  text: 'Run this on a client, not on a director. It shows the request and the answer.',
} as const

export const connectionRemedies = {
  'no-answer': {
    means: 'The service behind the VIP does not answer in time. Users wait and get nothing.',
    confirm: [
      compareServers,
      table,
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run this on a host in the network of the VIP. Exactly one director must answer.',
      },
    ],
    fix: [
      onRealServer,
      {
        text: 'A real server without the VIP, or with a packet filter that drops packets to it, does not answer, although its health check succeeds.',
      },
      onDirector,
      {
        text: 'With NAT, answers that do not pass the director are lost. See the rule gateway of check_lvs_realserver.',
      },
      {
        text: 'Over UDP, many services ignore a request that they do not understand, or that comes from an unknown client. A firewall also drops answers from another address: see the rule wrong-source.',
      },
    ],
    never: 'Do not run this check on a director: with DR, a director cannot reach its own VIP as clients do.',
  },
  refused: {
    means: 'The connection or the datagram to the VIP is refused. Users get an error at once.',
    confirm: [
      compareServers,
      table,
      {
        run: 'ss -lntu sport = :PORT',
        text: 'Run this on each real server. The service must listen on the VIP or on all addresses.',
      },
    ],
    fix: [
      {
        run: 'check_ipvs_drift',
        text: 'Run this on the director. It finds a missing virtual server, or one without real servers.',
      },
      onRealServer,
      { text: 'If the TLS handshake is refused, the versions, the ciphers or the name (SNI) do not match.' },
    ],
  },
  unreachable: pingRemedies.unreachable,
  'broken-off': {
    means: 'The connection ends before the answer is complete. Users see half a page or nothing.',
    confirm: [
      compareServers,
      curl,
      {
        run: 'journalctl -u SERVICE -n 50',
        text: 'Run this on the real servers. Look for a crashed process, a limit or a timeout.',
      },
    ],
    fix: [
      {
        text: 'If one real server fails, fix its service. If all fail, check what they share: the application or its database.',
      },
      {
        text: 'If all close the connection at once, the service may expect the PROXY protocol. Add --haproxy-protocol to check_vip_service.',
      },
      {
        text: 'If all fail after the same time, the timeouts of IPVS (ipvsadm -L --timeout) are shorter than those of the service.',
      },
      {
        text: 'If it happens during a failover, the sync daemon is not running. See the rule sync-daemon-missing of check_lvs_director.',
      },
    ],
  },
  malformed: {
    means:
      'The answer does not follow the protocol. Another service may use this port, or the port requires TLS.',
    confirm: [
      curl,
      {
        run: 'ss -lntup sport = :PORT',
        text: 'Run this on the real servers. It shows which process listens on the port.',
      },
    ],
    fix: [
      {
        text: 'Call the check for this port: with -S for HTTPS, --tcp for another protocol, or -p for another port.',
      },
      {
        run: 'check_ipvs_drift',
        text: 'Run this on the director. It finds a real server with another port than the configured one.',
      },
    ],
  },
  slow: {
    means: 'Users wait for the service longer than the thresholds allow.',
    confirm: [
      compareServers,
      {
        run: 'vmstat 1 5',
        text: 'Run this on the slow real server. It shows the load of CPU, memory and disk.',
      },
      {
        run: 'ss -lnt sport = :PORT',
        text: 'Run this on the real servers. If Recv-Q is above 0, connections are waiting for the service.',
      },
    ],
    fix: [
      {
        text: 'If one real server is slow, check its disk and its other processes, or give it a lower weight.',
      },
      {
        text: 'If all are slow, check the database behind them and whether a real server is down. Or add a real server.',
      },
    ],
    never: 'Do not remove slow real servers: the others become slower.',
  },
  'cannot-ask': {
    means: 'The monitoring host could not send the request. The state of the service is unknown.',
    confirm: [
      { run: 'getent hosts HOST', text: 'Run this on the monitoring host. It must print an address.' },
      { run: 'ip route get HOST', text: 'Run this on the monitoring host. It must show a route.' },
      {
        run: 'namei -l FILE',
        text: 'The user of the check must be able to read the files it uses: certificate, key, password.',
      },
    ],
    fix: [
      {
        text: 'Use -I for the address and -H for the name: monitoring should not depend on DNS.',
      },
      { text: 'If the route is missing, add it on the monitoring host.' },
      grantAccess,
    ],
  },
} as const satisfies Remedies<typeof connectionRules>
