import type { Remedies } from '../../../core/remedy.ts'
import { table } from '../remedy-steps.ts'
import type { udpRules } from './rules.ts'

const listeners = {
  run: 'ss -lnup sport = :PORT',
  text: 'Run this on the real server. It shows the addresses on which the service listens.',
} as const

export const udpRemedies = {
  'wrong-source': {
    means:
      'A real server answers, but not from the address and port that the client has asked. Clients and their firewalls drop such answers. The health check asks the real server at its own address, so it succeeds.',
    confirm: [
      {
        run: 'tcpdump -ni any -c 10 udp port PORT',
        text: 'Run this on the real server. The source of each answer must be the destination of its request.',
      },
      listeners,
    ],
    fix: [
      {
        text: 'With DR or TUN, let the service listen on the VIP and on the address of the real server, instead of 0.0.0.0 or ::. Otherwise the kernel chooses the source address. The setting is ip-address in NSD, interface in Unbound, and listen-on in BIND.',
      },
      {
        run: 'check_lvs_realserver --vip VIP -p PORT/udp --method NAT --gateway GATEWAY',
        text: 'With NAT, run this on the real server. Its answers must pass the director, which restores the VIP. For a client in the network of the real server, they do not.',
      },
      {
        text: 'If the protocol answers from a new port, as TFTP does, add --state wrong-source=ok.',
      },
    ],
    never: 'Do not remove the address of the real server from the service: the health check needs it.',
  },
  'datagrams-lost': {
    means:
      'Many requests get an answer only when the client repeats them, so users wait a second or more. With one-packet scheduling (ops), a silent real server looks like this: the next datagram reaches another one.',
    confirm: [
      {
        run: 'ipvsadm -Ln --stats',
        text: 'Run this on the director. It shows which real servers get packets.',
      },
      {
        run: 'nstat -az UdpRcvbufErrors Udp6RcvbufErrors',
        text: 'Run this twice on each real server. If a number grows, the service reads too slowly.',
      },
      table,
    ],
    fix: [
      {
        run: 'check_lvs_realserver --vip VIP -p PORT/udp --firewall',
        text: 'Run this on each real server. It finds a missing VIP, and a packet filter that drops the requests.',
      },
      {
        text: 'If the service limits the rate of its answers, exempt the monitoring host, or use fewer --connections.',
      },
      {
        run: 'check_vip_ping -H VIP',
        text: 'Run this on the monitoring host. It shows loss in the network.',
      },
    ],
  },
  unconfirmed: {
    means:
      'Nothing has refused the datagram. A working service looks like this, but so does a dead host, or a packet filter that drops packets.',
    confirm: [
      listeners,
      {
        run: 'ipvsadm -Ln --stats',
        text: 'Run this on the director before and after the check. InPkts of a real server must grow.',
      },
    ],
    fix: [
      { text: 'If the service answers any request, send that one with -s, and name the answer with -e.' },
      { text: 'Otherwise check the result of the service, such as the age of its newest log line.' },
    ],
  },
} as const satisfies Remedies<typeof udpRules>
