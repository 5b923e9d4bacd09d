export const onDirectors = {
  run: 'ip address show to VIP',
  text: 'On both directors: exactly one of them should have the VIP.',
} as const

export const answers = {
  run: 'arping -c 3 -I IFACE VIP',
  text: 'On a third host in the same network: shows each MAC that answers. For IPv6: ndisc6 -m VIP IFACE.',
} as const

export const adverts = {
  run: 'tcpdump -c 20 -ni IFACE vrrp',
  text: 'On both directors: all adverts should come from one director. tcpdump ends after 20 packets.',
} as const

export const firewall = {
  run: 'nft list ruleset',
  text: 'On both directors: the packet filter must allow protocol 112 (VRRP) to 224.0.0.18, or to the other director with unicast_peer. For IPv6: to ff02::12.',
} as const

export const flush = {
  run: 'ip neigh flush to VIP',
  text: 'On routers and hosts that have learned the wrong MAC.',
} as const

export const announce = {
  run: 'arping -A -c 3 -I IFACE VIP',
  text: 'On the MASTER: tells all routers and hosts at once where the VIP is.',
} as const

export const byMac = {
  run: 'tcpdump -c 20 -nei IFACE ether host MAC',
  text: 'Shows the packets and the addresses of that host. The MAC address tables of the switches show its port.',
} as const
