import type { Remedy } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import { onEachSystem } from '../../remedy-steps.ts'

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
    fix: [...onEachSystem(install('ping'), 'run this on the host where the check runs.')],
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
