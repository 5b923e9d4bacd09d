import type { Fault } from '../fault.ts'
import { filterOfR1 } from '../watches.ts'

/** iptables and nft do not show it. */
export const fault: Fault = {
  title: 'a filter of tc on a real server drops packets to one port of a VIP',
  kind: 'real server',
  watch: { 'packet filter r1': filterOfR1 },
  cause: [
    {
      on: 'r1',
      run: `tc qdisc add dev eth0 ingress
tc filter add dev eth0 ingress pref 1 protocol ip u32 match ip dst 192.0.2.11 match ip dport 443 0xffff action drop`,
    },
  ],
  seen: [
    {
      by: 'packet filter r1',
      rule: 'firewall-refuses',
      state: 'CRITICAL',
      names: ['port 443 of 192.0.2.11', 'tc eth0 ingress'],
      advice: 'tc filter del dev eth0 ingress pref 1',
      within: 5,
    },
  ],
  fix: [{ on: 'r1', run: 'tc qdisc del dev eth0 ingress' }],
}
