import type { Remedies } from '../../../core/remedy.ts'
import { monitoringHostRemedies } from '../../vip-ping/remedies.ts'
import { connectionRemedies } from '../../vip-service/connection/remedies.ts'
import { httpRemedies } from '../../vip-service/http/remedies.ts'
import { onRealServer } from '../../vip-service/remedy-steps.ts'
import { tlsRemedies } from '../../vip-service/tls/remedies.ts'
import type { remoteRules } from './rules.ts'

const table = {
  run: 'ipvsadm -Ln',
  text: 'Run this on the director. If this real server is missing or has weight 0, users do not notice the problem.',
} as const

const fromNearby = {
  run: 'ping -n -c 20 RIP',
  text: 'Run this on a host in the network of the real server. If the result is good, the problem is on the way there.',
} as const

const arping = {
  run: 'arping -c 3 -I IFACE RIP',
  text: 'Run this on a host in the network of the real server. It shows the MAC address of each host that answers.',
} as const

const traceroute = {
  run: 'traceroute -n RIP',
  text: 'It shows how far the packets get, and how fast.',
} as const

const showRoute = {
  run: 'ip route get RIP',
  text: 'Run this on the monitoring host. It shows the route.',
} as const

const showSocket = {
  run: 'ss -lnt sport = :PORT',
  text: 'Run this on the real server. It must show a socket, with Recv-Q 0: otherwise connections are waiting.',
} as const

/** The remedies of check_vip_ping and check_vip_service, except where a real server needs other steps than a VIP. */
export const remoteRemedies = {
  ...monitoringHostRemedies,
  'broken-off': connectionRemedies['broken-off'],
  status: httpRemedies.status,
  content: httpRemedies.content,
  'no-reply': {
    means:
      'The real server does not answer ping. If it is down, the directors remove it from their tables, and the other real servers do its work.',
    confirm: [fromNearby, arping, table],
    fix: [
      { text: 'If no host answers arping, check the console, the power and the cable of the real server.' },
      { text: 'If the real server answers arping, a packet filter blocks ping.' },
    ],
  },
  unreachable: {
    means: 'A router or the monitoring host reports that it cannot reach the real server.',
    confirm: [showRoute, traceroute, table],
    fix: [
      { text: 'Check the router that sent the report: its routes and its packet filter.' },
      { text: 'If the monitoring host is in the same network, the real server or its link is down.' },
    ],
  },
  'own-network': {
    means: 'The monitoring host has no route to the real server. The state of the real server is unknown.',
    confirm: [showRoute, table],
    fix: [{ text: 'Add the route on the monitoring host.' }],
    never: 'Do not change the real server: it has not seen the packets.',
  },
  loss: {
    means: 'Packets to the real server are lost. Its users wait, because lost packets are sent again.',
    confirm: [
      fromNearby,
      {
        run: 'ip -s link show IFACE',
        text: 'Run this several times on the real server. Errors and drops must not increase.',
      },
    ],
    fix: [
      {
        text: 'Check the cable, the switch port, and whether both use the same speed and duplex (ethtool IFACE).',
      },
      {
        text: 'An overloaded host loses packets too: run check_lvs_realserver --vip VIP -w 2 on the real server.',
      },
    ],
  },
  slow: {
    means: 'Packets take a long time to the real server and back. Its users notice it.',
    confirm: [fromNearby, traceroute],
    fix: [
      { text: 'Check for a full link, for a detour after a link has failed, and for an overloaded host.' },
    ],
  },
  duplicates: {
    means: 'Two hosts answer for the address of the real server, or the network duplicates packets.',
    confirm: [arping],
    fix: [{ text: 'Find the second host by its MAC address on the switches, and give it another address.' }],
  },
  'no-answer': {
    means:
      'The service on the real server does not answer in time. Users wait if the directors still send them there: a TCP_CHECK may succeed.',
    confirm: [showSocket, table],
    fix: [
      onRealServer,
      {
        text: 'If the service hangs, find out what it waits for (a database, a file server, a disk), then restart it.',
      },
    ],
  },
  refused: {
    means:
      'The real server refuses the connection: nothing listens on the port, or its packet filter rejects it.',
    confirm: [showSocket, table],
    fix: [
      onRealServer,
      { text: 'If the TLS handshake is refused, the versions, the ciphers or the name (SNI) do not match.' },
    ],
  },
  malformed: {
    ...connectionRemedies.malformed,
    fix: [{ text: 'Call the check for this port: with -S for HTTPS, or -p for another port.' }],
  },
  'certificate-untrusted': {
    ...tlsRemedies['certificate-untrusted'],
    fix: [
      {
        text: 'Install a certificate for this name, together with its intermediate certificates, and reload the service.',
      },
      {
        text: 'If the real server has another certificate than the one users see, add --vhost NAME or --no-verify.',
      },
    ],
  },
  'cannot-ask': {
    ...connectionRemedies['cannot-ask'],
    fix: [
      { text: 'Use an address instead of the name: monitoring should not depend on DNS.' },
      { text: 'If the route is missing, add it on the monitoring host.' },
    ],
  },
} as const satisfies Remedies<typeof remoteRules>
