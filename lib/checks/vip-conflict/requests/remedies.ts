import type { Remedies } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import { grantAccess, onEachSystem, whoMayRead } from '../../remedy-steps.ts'
import type { conflictRules } from '../rules.ts'

/** The check could not find out which host holds a VIP. */
export const unknownRemedies = {
  'hand-over': {
    means:
      'Two hosts answered for the VIP one after the other. The VIP was moving, or both hold it: one run of the check cannot tell.',
    confirm: [
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it again: after a failover, one director holds the VIP.',
      },
      {
        run: 'journalctl -u keepalived -g STATE -n 20',
        text: 'On the directors: shows whether the VIP moved at that time.',
      },
    ],
    fix: [
      { text: 'If the VIP moved once, there is nothing to fix here. Look for the cause on the directors.' },
      {
        text: 'If the check reports this again and again, the VIP keeps moving: see flapping of check_lvs_director. Give the check more time: -t 20.',
      },
    ],
  },
  'director-unknown': {
    means:
      'The check cannot tell whether the host that answers is the right director. The VIP may be where it should be.',
    confirm: [
      { run: 'ip -br link', text: 'On each director: shows its MAC in the network of the VIP.' },
      { run: 'ip address show to VIP', text: 'On each director: shows whether it holds the VIP.' },
    ],
    fix: [
      { run: 'check_vip_conflict -H VIP --director NAME=MAC', text: 'Name each director with its MAC.' },
      {
        run: 'check_vip_conflict -H VIP --listen 4',
        text: 'With use_vmac, all directors have the same MAC. The adverts show which one is MASTER.',
      },
    ],
  },
  'no-such-director': {
    means:
      '--owner names a director that the check does not know. So it cannot tell whether the right director holds the VIP.',
    confirm: [{ run: 'grep -rn router_id /etc/keepalived', text: 'On the directors: shows their names.' }],
    fix: [
      {
        run: 'check_vip_conflict -H VIP --owner NAME --director NAME=ADDRESS',
        text: 'Add the director with its address or its MAC.',
      },
    ],
  },
  'not-permitted': {
    means:
      'The user of the check may not send ARP requests, or may not listen for adverts. The holder of the VIP is unknown.',
    confirm: [
      {
        run: 'getcap /usr/*bin/arping /usr/*bin/ndisc6 /usr/*bin/tcpdump',
        text: 'Each program that the check uses should have cap_net_raw.',
      },
    ],
    fix: [grantAccess],
    never: 'Do not run the check as root instead.',
  },
  'no-program': {
    means: 'A program that the check needs is not installed on this host. The holder of the VIP is unknown.',
    confirm: [
      {
        run: 'ls -l /usr/*bin/arping /usr/*bin/ndisc6 /usr/*bin/tcpdump',
        text: 'Shows which of them are installed.',
      },
    ],
    fix: [
      ...onEachSystem(
        install('arping', 'ndisc6', 'tcpdump'),
        'ndisc6 is for IPv6 VIPs, tcpdump for --listen.',
      ),
    ],
  },
  'cannot-ask': {
    means:
      'A program that sends requests or listens for adverts has failed. The holder of the VIP is unknown.',
    confirm: [
      {
        run: 'arping -c 3 -I IFACE VIP',
        text: 'As the user of the check: shows the error. For IPv6: ndisc6 -m VIP IFACE.',
      },
      { run: 'ip -br link', text: 'The interface should be in this list and UP.' },
    ],
    fix: [
      { text: 'Use -I IFACE with the right interface.' },
      { text: 'With --listen: listen for three times advert_int, plus one second.' },
    ],
  },
  'off-link': {
    means:
      'This host is not in the network of the VIP. Routers do not forward ARP, so the check cannot ask for the VIP here.',
    confirm: [{ run: 'ip route get VIP', text: 'If the output contains via, a router is in between.' }],
    fix: [
      {
        text: 'Run the check through NRPE on a host in that network: on a director, or better on a third host.',
      },
      { text: 'If this host has another interface in that network, use -I IFACE.' },
    ],
  },
  'no-link-to-vip': {
    means: 'The interface of this host in the network of the VIP is down. The holder of the VIP is unknown.',
    confirm: [
      {
        run: 'ip -br link show dev IFACE',
        text: 'DOWN: the interface is switched off. NO-CARRIER: check the cable and the switch.',
      },
      { run: 'ethtool IFACE', text: 'Link detected should be yes.' },
    ],
    fix: [
      {
        run: 'ip link set IFACE up',
        text: 'If the interface is only switched off. Otherwise check the cable and the switch.',
      },
    ],
  },
  'nothing-to-ask': {
    means: 'The check found no VIP, or too many for its time limit. It has checked nothing.',
    confirm: [
      whoMayRead,
      { run: 'grep -rn -A 8 virtual_ipaddress /etc/keepalived', text: 'Shows the VIPs of the file.' },
    ],
    fix: [
      grantAccess,
      { run: 'check_vip_conflict -H VIP', text: 'Or name the VIPs: those of one network in one service.' },
      { text: 'If there are too many VIPs, use a larger -t or several services.' },
    ],
  },
  'file-unreadable': {
    means: 'A file of --peer or --neighbour cannot be read. The check has judged everything else.',
    confirm: [
      {
        run: 'namei -l FILE',
        text: 'Shows the folder or the file that the user of the check may not open, or that is missing.',
      },
    ],
    fix: [
      grantAccess,
      { text: 'Each new copy of the file needs this again: add the commands to the job that copies it.' },
    ],
  },
} as const satisfies Partial<Remedies<typeof conflictRules>>
