import type { Remedies } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import { onEachSystem } from '../../remedy-steps.ts'
import type { fromOutsideRules } from './rules.ts'

export const remoteRemedies = {
  'host-down': {
    means:
      'The monitoring host cannot reach the director. The other director has to serve: check next whether the VIPs have moved there.',
    confirm: [
      {
        run: 'ping -c 3 HOST',
        text: 'Run it on another host of its network, to rule out a problem on the way.',
      },
      {
        run: 'arping -c 3 -I IFACE HOST',
        text: 'Run it in its own network. An answer means that the host is up, but a packet filter drops ping.',
      },
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it on a host of that network. The other director answers for the VIP.',
      },
    ],
    fix: [
      { text: 'Check its console, its power supply or its virtual machine.' },
      {
        text: 'Check that the other director is MASTER for all instances: it serves alone until this one is back.',
      },
      {
        run: 'journalctl -b -1 -e',
        text: 'When the director is back, this shows its last log lines before the restart.',
      },
    ],
    never: 'Do not restart the other director while this one is down.',
  },
  'host-silent': {
    means:
      'The host is up, and the network works: the host answers ARP requests of the monitoring host. But something on it drops all other packets. If clients have the same fate, no other director takes over.',
    confirm: [
      { run: 'arping -c 3 -I IFACE HOST', text: 'Run it on the monitoring host.' },
      {
        run: 'check_lvs_director --firewall',
        text: 'Run it on the console of the director. It finds rules of the packet filter that drop packets, and a full table of connections.',
      },
    ],
    fix: [
      {
        text: 'Remove the ban or the rule that drops packets of the monitoring host. Look at programs that ban hosts, such as fail2ban.',
      },
    ],
  },
  'no-ping-reply': {
    means: 'The director is up but does not answer ping. Users notice nothing, but monitoring sees less.',
    confirm: [
      {
        run: 'nft list ruleset',
        text: 'Run it on the director. Look for a rule that drops ICMP echo requests.',
      },
      { run: 'sysctl net.ipv4.icmp_echo_ignore_all', text: '1: the kernel does not answer.' },
    ],
    fix: [
      { run: 'sysctl -w net.ipv4.icmp_echo_ignore_all=0', text: 'If it is 1.' },
      { text: 'Accept echo requests from the monitoring host, on the director and on the way there.' },
    ],
  },
  'port-closed': {
    means:
      'The director is up, but the agent or sshd does not answer on its port. The monitoring host cannot run its other checks there.',
    confirm: [
      { run: 'ss -ltn sport = :PORT', text: 'Run it on the director. A program should listen on the port.' },
      ...onEachSystem(
        ({ nrpe }) => `systemctl status ${nrpe.unit}`,
        'the agent should be active. For another agent, use its name.',
      ),
      { run: 'nft list ruleset', text: 'The packet filter must accept the monitoring host on this port.' },
    ],
    fix: [
      ...onEachSystem(
        ({ nrpe }) => `systemctl start ${nrpe.unit}`,
        'start the agent. Then read its log to find out why it ended.',
      ),
      { text: 'If the agent uses another port, use -p PORT.' },
    ],
  },
  'cannot-ask': {
    means: 'The monitoring host could not check the director, so its state is unknown.',
    confirm: [
      { run: 'getent hosts HOST', text: 'Run it on the monitoring host. The name must have an address.' },
      { run: 'ping -c 1 HOST', text: 'Run it as the user of the check. This user must be able to run ping.' },
      { run: 'ip route get HOST', text: 'Run it on the monitoring host. It must show a route.' },
    ],
    fix: [
      { text: 'Use an address instead of the name: monitoring should not depend on DNS.' },
      { text: 'If the route is missing, add it on the monitoring host.' },
      ...onEachSystem(install('ping'), 'if ping is missing.'),
      { run: 'setcap cap_net_raw+ep /usr/bin/ping', text: 'If the user may not run it.' },
    ],
  },
} as const satisfies Remedies<typeof fromOutsideRules>
