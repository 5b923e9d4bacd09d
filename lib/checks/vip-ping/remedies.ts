import type { Remedies, Remedy } from '../../core/remedy.ts'
import { install } from '../../core/systems.ts'
import { grantAccess, onEachSystem } from '../remedy-steps.ts'
import type { pingRules } from './rules.ts'

const conflict = {
  run: 'check_vip_conflict -H VIP',
  text: 'Run this on a host in the network of the VIP. It shows who answers for the VIP: one director, two, or nobody.',
} as const

const bound = {
  run: 'ip address show to VIP',
  text: 'Run this on both directors. Exactly one of them must have the VIP.',
} as const

const fromNearby = {
  run: 'ping -n -c 20 VIP',
  text: 'Run this on a host in the network of the VIP. If the result is good, the problem is on the way there.',
} as const

const director = {
  run: 'check_lvs_director',
  text: 'If no director has the VIP, run this on both directors. It shows the reason.',
} as const

/** This host could not ping: the same in every check that pings. */
export const monitoringHostRemedies = {
  'name-not-resolved': {
    means: 'The monitoring host cannot resolve the name. It did not ping the target, which may work.',
    confirm: [
      { run: 'getent hosts HOST', text: 'Run this on the monitoring host. It prints nothing.' },
      { run: 'cat /etc/resolv.conf', text: 'This file lists the name servers. Each of them must answer.' },
    ],
    fix: [
      { text: 'Use an address instead of the name: monitoring should not depend on DNS.' },
      { text: 'Or fix the name server, or the DNS record of the name.' },
    ],
  },
  'no-ping': {
    means: 'The monitoring host has no ping program. The check could not ping the target.',
    confirm: [{ run: 'ls -l /usr/bin/ping /bin/ping', text: 'Both files are missing.' }],
    fix: onEachSystem(install('ping'), 'run this on the host where the check runs.'),
  },
  'not-permitted': {
    means:
      'The user of the check is not allowed to send pings, or this host does not send packets to the target.',
    confirm: [
      {
        run: 'getcap /usr/bin/ping',
        text: 'It must print cap_net_raw=ep, unless the next setting includes the group of the user.',
      },
      {
        run: 'sysctl net.ipv4.ping_group_range',
        text: 'It prints the first and the last group that are allowed to ping.',
      },
      { run: 'nft list ruleset', text: 'No rule for outgoing packets may drop the pings.' },
    ],
    fix: [
      {
        run: 'setcap cap_net_raw+ep /usr/bin/ping',
        text: 'An update of the package may remove this again.',
      },
      {
        run: "sysctl -w net.ipv4.ping_group_range='0 2147483647'",
        text: 'Or allow it for all groups. Add the line to a file in /etc/sysctl.d to keep it.',
      },
    ],
    never: 'Do not run the check as root because of this.',
  },
  'ping-hung': {
    means: 'The ping program did not finish in time and was killed. Usually it waits for a name server.',
    confirm: [
      { run: 'getent hosts HOST', text: 'Run this on the monitoring host. It must answer at once.' },
      { run: 'ping -n -c 3 -w 5 VIP', text: 'With the address, ping finishes within five seconds.' },
    ],
    fix: [
      { text: 'Use an address instead of the name.' },
      { text: 'Give the check more time (-t), or send fewer packets.' },
      { run: 'vmstat 1 5', text: 'Check whether the monitoring host itself is overloaded.' },
    ],
  },
  'ping-failed': {
    means: 'The check does not understand the output of the ping program. The target may work.',
    confirm: [
      { run: 'ping -n -c 3 -w 5 VIP', text: 'Run this as the user of the check, and read the output.' },
    ],
    fix: [
      ...onEachSystem(install('ping'), 'install the ping of iputils, if this host has another one.'),
      { text: 'If it still fails, report the output and the version (ping -V) to this project.' },
    ],
  },
} as const satisfies Readonly<Record<string, Remedy>>

export const pingRemedies = {
  ...monitoringHostRemedies,
  'asked-itself': {
    means:
      'The check runs on a host that has the VIP: the active director, or a real server. Its packets to the VIP never leave this host, so the check cannot see what clients see.',
    confirm: [
      { run: 'ip route get VIP', text: 'Run this on the host where the check runs. It begins with "local".' },
    ],
    fix: [
      { text: 'Run this check on the monitoring host, not through NRPE on a director or a real server.' },
      { run: 'check_lvs_director', text: 'Run this on the directors instead. It checks their VIPs.' },
      { run: 'check_lvs_realserver --vip VIP', text: 'Run this on the real servers instead.' },
    ],
  },
  'own-network': {
    means:
      'The monitoring host does not reach the VIP, because of its own route, router, neighbour entry or packet filter. Users may notice nothing.',
    confirm: [
      {
        run: 'ip route get VIP',
        text: 'Run this on the monitoring host. It shows the interface and the router for the packets.',
      },
      {
        run: 'ip neigh show',
        text: 'Run this on the monitoring host. The entry of the VIP or the router must not be FAILED or PERMANENT.',
      },
    ],
    fix: [
      {
        text: 'Correct the route or the entry on the monitoring host. The hint of the alarm shows the command.',
      },
      {
        text: 'Correct it in the network configuration of this host too, or it returns after the next reboot.',
      },
    ],
    never: 'Do not change the directors: they have not seen the packets.',
  },
  'no-reply': {
    means:
      'The VIP does not answer ping. Either no director has the VIP and its services are down, or only ping is blocked and users notice nothing.',
    confirm: [
      {
        run: 'check_vip_service -H VIP',
        text: 'Run this on the monitoring host. If the service answers, only ping is blocked. For another port, use --tcp -p PORT.',
      },
      conflict,
      bound,
    ],
    fix: [
      director,
      {
        run: 'nft list ruleset',
        text: 'On the director with the VIP, look for a rule that drops echo-request or everything to the VIP.',
      },
      {
        run: 'grep -rn -E "vrrp_strict|accept" /etc/keepalived',
        text: 'vrrp_strict drops all packets to the VIP itself, pings too. Remove it, or add accept to the VRRP instance.',
      },
    ],
    never: 'Do not add the VIP by hand before you have checked both directors: then both may have it.',
  },
  unreachable: {
    means:
      'A router or the monitoring host reports that it cannot reach the VIP. If it is in the network of the VIP, no host answers ARP for the VIP: its services are down.',
    confirm: [
      { run: 'ip route get VIP', text: 'Run this on the monitoring host. It shows the route to the VIP.' },
      { run: 'traceroute -n VIP', text: 'It shows how far the packets get.' },
      conflict,
      bound,
    ],
    fix: [
      director,
      {
        text: 'If a director has the VIP, check the router that sent the report: its routes and its packet filter.',
      },
    ],
  },
  loss: {
    means: 'Packets to the VIP are lost. Users wait, because lost packets are sent again.',
    confirm: [
      fromNearby,
      {
        run: 'ip -s link show IFACE',
        text: 'Run this several times on the director with the VIP. Errors and drops must not increase.',
      },
      conflict,
    ],
    fix: [
      { text: 'If packets are lost only on the way there, check the routers and links in between.' },
      {
        text: 'If packets are lost nearby too, check the cable, the switch port, the load of the link and the load of the director.',
      },
      {
        text: 'If every other packet is lost, or they are lost in bursts, two hosts answer for the VIP, or it moves. See the rule split-brain.',
      },
    ],
  },
  slow: {
    means: 'Packets take a long time to the VIP and back. Users notice it with every request.',
    confirm: [fromNearby, { run: 'traceroute -n VIP', text: 'It shows at which router the time increases.' }],
    fix: [
      { text: 'Check for a full link, or for a detour after a link has failed.' },
      { run: 'vmstat 1 5', text: 'Run this on the director. It shows whether the director is overloaded.' },
    ],
  },
  duplicates: {
    means:
      'Two hosts answer for the VIP: both directors, a real server or an unknown host. Clients reach one of them by chance.',
    confirm: [conflict, bound],
    fix: [
      {
        text: 'For two directors see the rule split-brain, for a real server realserver-answers, for another host address-conflict.',
      },
      { text: 'If only one host answers, the network duplicates packets: look for a mirror port or a loop.' },
    ],
  },
  'no-targets': {
    means: 'The check found no VIP to ping, or more VIPs than it can ping in time. It sent no packets.',
    confirm: [
      {
        run: 'namei -l FILE',
        text: 'The user of the check must be able to read this copy of keepalived.conf.',
      },
      { run: 'grep -n -A 8 virtual_ipaddress FILE', text: 'It shows the VIPs in the file.' },
    ],
    fix: [
      grantAccess,
      { run: 'check_vip_ping -H VIP', text: 'Or name the VIPs on the command line.' },
      { text: 'If there are too many VIPs, use fewer packets (-p), a larger -t, or several services.' },
    ],
  },
} as const satisfies Remedies<typeof pingRules>
