import type { Remedies } from '../../../core/remedy.ts'
import { adverts, announce, answers, byMac, firewall, flush, onDirectors } from '../remedy-steps.ts'
import type { answerRules } from './rules.ts'

const showStates = (text: string) => ({ run: 'journalctl -u keepalived -g STATE -n 20', text })

export const answerRemedies = {
  'vip-unanswered': {
    means: 'No director holds the VIP. All its services are down.',
    confirm: [
      onDirectors,
      { run: 'systemctl status keepalived', text: 'On both directors: keepalived should be running.' },
      showStates('On both directors: shows when it became MASTER, BACKUP or FAULT.'),
    ],
    fix: [
      {
        run: 'check_lvs_director',
        text: 'On both directors: shows what is wrong, and the command that fixes it.',
      },
      {
        run: 'systemctl start keepalived',
        text: 'If keepalived is not running. Begin with the director whose network works and whose log has no errors.',
      },
      {
        text: 'If both directors are in FAULT state, a tracked script or interface fails on both. Fix the common cause.',
      },
    ],
    never: 'Do not add the VIP by hand before you have checked both directors: then both may have it.',
  },
  'split-brain': {
    means:
      'Both directors hold the VIP. Each client reaches one of them by chance. Connections break, and with persistence or NAT users lose their sessions.',
    confirm: [
      onDirectors,
      {
        run: 'systemctl status keepalived',
        text: 'On both directors: if keepalived was killed or is suspended, it has left its VIPs behind.',
      },
      adverts,
      firewall,
    ],
    fix: [
      {
        run: 'systemctl stop keepalived',
        text: 'On the director with the lower priority: this ends the split brain at once. The other director serves all clients.',
      },
      {
        run: 'ip address del VIP/PREFIX dev IFACE',
        text: 'If keepalived was killed there: remove the VIPs that it has left behind.',
      },
      {
        text: 'Let the adverts pass: check the packet filters, the switch (multicast, IGMP snooping) and the VLAN. With unicast_peer, each director needs the address of the other.',
      },
      {
        run: 'check_keepalived_config --peer FILE',
        text: 'With a copy of the file of the other director: VRID, authentication, version and VIPs must be the same.',
      },
      {
        run: 'systemctl start keepalived',
        text: 'Start the stopped director again. It should become BACKUP.',
      },
      announce,
    ],
    never:
      'Do not remove a VIP by hand while keepalived is running: keepalived adds it again, or the whole instance moves.',
  },
  'realserver-answers': {
    means:
      'A real server answers for the VIP. Clients that hear its answer first bypass the director, and its load rises until it fails.',
    confirm: [
      answers,
      { run: 'check_lvs_realserver --vip VIP', text: 'On the real server: shows why it answers.' },
      { run: 'ip address show to VIP', text: 'On the real server: the VIP should be on lo only.' },
    ],
    fix: [
      {
        run: 'sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2',
        text: 'On the real server. Write both settings into a file in /etc/sysctl.d, too.',
      },
      {
        run: 'ip address del VIP/PREFIX dev IFACE',
        text: 'If the VIP is on another interface than lo. It belongs on lo, with /32, or with /128 for IPv6.',
      },
      flush,
      announce,
    ],
    never:
      'Do not remove the VIP from lo while the service is running: then the real server drops the packets from the director.',
  },
  'address-conflict': {
    means:
      'A host outside the cluster has the address of the VIP. Users do not reach the service if their router has learned the MAC of that host.',
    confirm: [
      answers,
      byMac,
      {
        run: 'ip neigh show',
        text: 'If the same MAC has another address here, that address identifies the host.',
      },
    ],
    fix: [
      {
        text: 'Look up the MAC in the address tables of the switches to find the port. Disable the port if you cannot find the owner of the host.',
      },
      { text: 'Give that host another address, and remove the VIP from the DHCP range.' },
      flush,
      announce,
      {
        text: 'If the host is a director or a real server, name it in the check: --director NAME=MAC or --realserver NAME=MAC.',
      },
    ],
    never: 'Do not rely on more gratuitous ARP: the other host keeps answering.',
  },
  'duplicate-on-holder': {
    means:
      'This director holds the VIP, but another host answers for it too. Each client reaches one of them by chance.',
    confirm: [
      answers,
      adverts,
      {
        run: 'ip -6 address show to VIP',
        text: 'For IPv6: dadfailed means that the kernel does not use the address.',
      },
    ],
    fix: [
      {
        text: 'If the other host is a director, see split-brain. If it is a real server, see realserver-answers. For any other host, see address-conflict.',
      },
      {
        run: 'ip -6 address del VIP/PREFIX dev IFACE',
        text: 'For IPv6 with dadfailed, once no other host answers. Then reload keepalived.',
      },
      announce,
    ],
  },
  'stale-neighbour': {
    means:
      'This host had a wrong MAC for the VIP. Its own entry is correct now, but routers and clients may still send packets to the wrong host.',
    confirm: [
      {
        run: 'ip neigh show to VIP',
        text: 'On routers and clients: should show the MAC of the director that holds the VIP.',
      },
      answers,
      showStates('On the directors: shows when the VIP moved.'),
    ],
    fix: [
      flush,
      announce,
      {
        run: 'ip neigh del VIP dev IFACE',
        text: 'If the entry is PERMANENT: somebody added it by hand, and no failover changes it.',
      },
      {
        text: 'Add vrrp_garp_master_refresh 60 to global_defs on both directors, then reload keepalived. The MASTER then repeats its gratuitous ARP every minute.',
      },
      {
        text: 'If a switch filters gratuitous ARP (dynamic ARP inspection, port security), allow it for the directors.',
      },
    ],
  },
  'unexpected-owner': {
    means:
      'The VIP is not on the director that you expect. Users are served, but the expected director may be unable to take over.',
    confirm: [
      showStates('On the expected director: shows when it lost the VIP, and what happened before.'),
      { run: 'check_lvs_director', text: 'On the expected director: shows why it is not MASTER.' },
      {
        run: 'grep -rn -E "priority|nopreempt" /etc/keepalived',
        text: 'With nopreempt, the VIP stays where it is until you move it.',
      },
    ],
    fix: [
      {
        text: 'Fix the cause of the move. If the expected director has the higher priority, it takes the VIP back.',
      },
      {
        run: 'systemctl restart keepalived',
        text: 'On the director that holds the VIP, if nopreempt keeps it there. Choose a quiet hour.',
      },
      { text: 'If the VIP should stay there, change --owner of the check.' },
    ],
  },
  'hand-over': {
    means:
      'Two hosts answered for the VIP one after the other. The VIP was moving, or both hold it: one run of the check cannot tell.',
    confirm: [
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it again: after a failover, one director holds the VIP.',
      },
      showStates('On the directors: shows whether the VIP moved at that time.'),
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
} as const satisfies Remedies<typeof answerRules>
