import type { HostPlan, Plan } from '../../support/hosts/wiring.ts'

/** A host with a bond of two links. On the bond, it has a VLAN with an address for each entry of `vlans`. */
function planBond(vlans: Readonly<Record<number, string>>, ...ip: readonly string[]): HostPlan {
  return {
    links: [{}, {}],
    ip: [
      'link add bond0 type bond mode active-backup miimon 100',
      'link set eth0 master bond0',
      'link set eth1 master bond0',
      'link set bond0 up',
      ...Object.entries(vlans).flatMap(([id, address]) => [
        `link add link bond0 name bond0.${id} up type vlan id ${id}`,
        `address add ${address}/24 dev bond0.${id}`,
      ]),
      ...ip,
    ],
  }
}

/** The client m, the directors d1 and d2, and the real servers r1 (DR and TUN) and n1 (NAT). guest/install.sh makes their files. */
export const plan: Plan<'m' | 'd1' | 'd2' | 'r1' | 'n1'> = {
  m: planBond({ 10: '192.0.2.100', 20: '198.51.100.100' }),
  d1: planBond({ 10: '192.0.2.2', 20: '198.51.100.2' }),
  d2: planBond({ 10: '192.0.2.3', 20: '198.51.100.3' }),
  r1: planBond(
    { 10: '192.0.2.21' },
    'address add 192.0.2.10/32 dev lo',
    'address add 192.0.2.11/32 dev lo',
    'address add 192.0.2.13/32 dev tunl0',
    'link set tunl0 up',
  ),
  n1: planBond({ 20: '198.51.100.31' }, 'route add default via 198.51.100.1'),
}
