import type { Remedies } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import { grantAccess, onEachSystem, whoMayRead } from '../../remedy-steps.ts'
import type { realServerRules } from '../rules.ts'

const nameServices = {
  run: 'check_lvs_realserver --vip VIP -p PORT',
  text: 'Name the VIPs and ports on the command line.',
} as const

/** For everything that the check could not read or does not know. */
export const unknownRemedies = {
  'no-entry': {
    means: 'The given keepalived.conf does not contain this real server. Nothing was checked.',
    confirm: [
      { run: 'grep -rn real_server FILE', text: 'It shows the real servers of the file.' },
      {
        run: 'ip -br address',
        text: 'It shows the addresses of this host. One of them must be in the file.',
      },
    ],
    fix: [
      { text: 'If the file belongs to another cluster, use the right one.' },
      nameServices,
      { text: 'If this real server was removed permanently, remove its services from monitoring.' },
    ],
  },
  'mark-without-vip': {
    means:
      'The directors use a firewall mark, and keepalived.conf does not contain the VIPs behind it. These VIPs were not checked.',
    confirm: [
      {
        run: 'nft list ruleset',
        text: 'Run this on the director. It shows the rule that sets the mark, and its addresses.',
      },
      { run: 'iptables -t mangle -S PREROUTING', text: 'The same if the director uses iptables.' },
    ],
    fix: [
      { run: 'check_lvs_realserver --config FILE --vip VIP -p PORT', text: 'Name each VIP and each port.' },
    ],
  },
  'too-many': {
    means: 'There are more services than the check looks at. The others are not monitored.',
    confirm: [{ run: 'grep -c real_server FILE', text: 'It counts the entries.' }],
    fix: [nameServices, { text: 'Use several services in your monitoring system, with some VIPs each.' }],
  },
  'config-unreadable': {
    means: 'The check cannot read keepalived.conf. It does not know what to expect on this host.',
    confirm: [whoMayRead, { run: 'namei -l FILE', text: 'The same for a copy in another place.' }],
    fix: [grantAccess],
  },
  'addresses-unreadable': {
    means:
      'The check cannot read the addresses or routes of this host. It does not know whether the VIPs are there.',
    confirm: [
      {
        run: 'ip -j -d address show',
        text: 'Run this as the user of the check. It prints JSON without an error.',
      },
      { run: 'ip -V', text: 'iproute2 must be 4.14 (ss171112) or later: older versions do not know -j.' },
    ],
    fix: [...onEachSystem(install('ip'), 'if ip is missing or too old.')],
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
  'settings-unreadable': {
    means:
      'The check cannot read a kernel setting or the default route, or --interface names a missing interface. Only the part that depends on it was not checked.',
    confirm: [
      { run: 'ip -br link', text: 'It shows the names of the interfaces.' },
      {
        run: "sysctl -a --pattern 'net.ipv4.conf.*arp_'",
        text: 'Run this as the user of the check. It prints numbers.',
      },
    ],
    fix: [
      { text: 'Correct the name in --interface.' },
      {
        text: 'If /proc/sys is hidden, remove ProtectKernelTunables or ProcSubset from the systemd unit of the agent.',
      },
    ],
  },
  'load-unreadable': {
    means: 'The check cannot read the load. It does not know whether this host is overloaded.',
    confirm: [
      { run: 'cat /proc/loadavg', text: 'Run this as the user of the check. It prints five values.' },
    ],
    fix: [
      { text: 'If /proc is hidden, remove ProcSubset=pid from the systemd unit of the agent.' },
      { text: 'Or remove -w and -c: the check then ignores the load.' },
    ],
  },
} as const satisfies Partial<Remedies<typeof realServerRules>>
