import type { Remedies } from '../../../core/remedy.ts'
import { grantAccess } from '../../remedy-steps.ts'
import { pingRemedies } from '../../vip-ping/remedies.ts'
import { compareServers, onRealServer } from '../remedy-steps.ts'
import type { serviceRules } from '../rules.ts'

const table = {
  run: 'ipvsadm -Ln',
  text: 'Run this on the director. It must show the virtual server, with real servers whose weight is above 0.',
} as const

const curl = {
  run: 'curl -sv -o /dev/null -m 10 http://VIP:PORT/',
  text: 'Run this on a client, not on a director. It shows the request and the answer.',
} as const

const tls = {
  run: 'openssl s_client -connect VIP:PORT -servername NAME',
  text: 'It shows the certificates, their names and dates. End it with Ctrl-C.',
} as const

const onDirector = {
  run: 'check_lvs_director --firewall',
  text: 'Run this on the active director. It follows the packets of clients, and shows where they stop.',
} as const

/** The VIP gives no usable answer. */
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
    ],
    never: 'Do not run this check on a director: with DR, a director cannot reach its own VIP as clients do.',
  },
  refused: {
    means: 'The connection to the VIP is refused. Users get an error at once.',
    confirm: [
      compareServers,
      table,
      {
        run: 'ss -lnt sport = :PORT',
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
        run: 'ss -lntp sport = :PORT',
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
  'certificate-untrusted': {
    means: 'The certificate is not valid for this server. Browsers warn users, or refuse to open the page.',
    confirm: [tls, compareServers],
    fix: [
      {
        text: 'Install a certificate for this name on every real server, together with its intermediate certificates, and reload the service.',
      },
      {
        text: 'If the check uses another name than users do, add -H NAME or --server-name NAME. For your own issuer, add --ca-cert FILE.',
      },
    ],
    never: 'Do not use --no-verify if browsers verify the certificate: the alarm is right.',
  },
  'certificate-expires': {
    means:
      'The certificate has expired, or it will expire soon. From then on, browsers warn users or refuse to open the page.',
    confirm: [
      tls,
      {
        run: 'openssl x509 -noout -enddate -in FILE',
        text: 'Run this on each real server for the file on disk. The service may not have loaded a new certificate yet.',
      },
      {
        run: 'systemctl list-timers',
        text: 'Run this on each real server. It shows whether the renewal (certbot, acme) has run.',
      },
    ],
    fix: [
      { text: 'Renew the certificate, and copy it to every real server.' },
      {
        run: 'systemctl reload SERVICE',
        text: 'Run this on every real server. Without it, the service continues to use the old certificate.',
      },
      compareServers,
    ],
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
  'connections-failed': {
    means:
      'Some of the connections through the VIP fail: the service is down for some users and works for others.',
    confirm: [compareServers, table],
    fix: [
      onRealServer,
      {
        run: 'ipvsadm -e -t VIP:PORT -r RIP -g -w 0',
        text: 'Run this on the director to help users at once: the broken real server gets no new clients. Use -g for DR, -m for NAT, -i for TUN.',
      },
      {
        text: 'Find out why its health check succeeds: use an HTTP_GET of a page that users open.',
      },
    ],
    never: 'Do not raise the thresholds: one failure in ten connections is one user in ten.',
  },
  'realserver-failed': {
    means:
      'The VIP answers, but a real server does not. Either the director has removed it already, or some users get an error.',
    confirm: [
      table,
      {
        run: 'check_lvs_realserver -H RIP -p PORT',
        text: 'Run this on the monitoring host. It checks ping and the service.',
      },
    ],
    fix: [
      onRealServer,
      {
        text: 'If the director still uses the real server, its health check is too simple: let it ask for the page that users open.',
      },
    ],
  },
  'vip-failed': {
    means:
      'Some or all users are not served through the VIP. The direct answers of the real servers show whether the director or a real server is at fault.',
    confirm: [
      compareServers,
      table,
      {
        run: 'ip address show to VIP',
        text: 'The active director must have the VIP. With DR and TUN, each real server must have it on lo.',
      },
    ],
    fix: [
      onDirector,
      {
        text: 'If check_lvs_director finds nothing, find out who answers for the VIP: check_vip_conflict -H VIP.',
      },
      onRealServer,
      {
        text: 'If all real servers answer but the VIP does so only sometimes, one of them lacks the VIP, or its packet filter drops packets to the VIP.',
      },
    ],
    never: 'Do not restart keepalived on both directors at the same time.',
  },
} as const satisfies Partial<Remedies<typeof serviceRules>>
