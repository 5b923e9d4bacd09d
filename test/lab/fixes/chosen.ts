/** Each kind of command that changes a host has a scenario here, or a reason why none reaches it. */
import type { Following } from '../runner/scenario.ts'
import { onEach, type Shell } from '../runner/work.ts'
import { listDirectors, restoreRoutes } from '../topologies/shop/testbed.ts'

/** `npm run oracle -- fixes --list` shows their kinds. Those of lvs/ are the cheapest, because they share one cluster. */
export const chosen: readonly string[] = [
  'lvs/address/duplicate-on-holder',
  'lvs/configuration/byte-order-mark',
  'lvs/configuration/config-unreadable',
  'lvs/configuration/script-user-missing',
  'lvs/director/checkers-stopped',
  'lvs/director/director-without-ipv6',
  'lvs/director/route-drops-real-server',
  'lvs/director/started-twice',
  'lvs/director/sync-daemon-stopped',
  'lvs/director/sync-filtered-on-standby',
  'lvs/real-server/nat-gateway-missing-ipv6',
  'lvs/real-server/nat-gateway-wrong',
  'lvs/real-server/tunnel-rp-filter',
  'lvs/table/forwarding-changed-by-hand',
  'lvs/table/mark-rule-flushed',
  'lvs/table/persistence-changed-by-hand',
  'lvs/table/real-server-added-by-hand',
  'lvs/table/real-server-removed-by-hand',
  'lvs/table/table-flushed',
  'lvs/table/virtual-server-added-by-hand',
  'shapes/dr-firewall-marks/healthy',
  'shapes/dr-tutorial/healthy',
  'shapes/tun-gue/other-port',
  'booted/haproxy-websites/fail-lb1-chk_haproxy',
  'pairs/default-zone-blocks-adverts',
  'pairs/firewall-reload-closes-port',
  'pairs/script-always-succeeds',
  'pairs/standby-proxy-dead',
  'incidents/crashing-workers',
  'random-changes/dr/nofile-of-nginx-3',
  'random-changes/dr/state-4',
  'random-changes/nat/forward-policy',
  'random-changes/nginx/neighbour-192-0-2-2',
]

/** What a user does and knows in a trial, beyond the `reader` of the scenario. */
export const readers: Readonly<Record<string, Following<Shell>>> = {
  // "If an edit touches VIPs, …": nobody has edited the file.
  'lvs/table/virtual-server-added-by-hand': { byHand: [] },
  // "Fix that, then start it": a killed nginx has nothing to fix.
  'pairs/script-always-succeeds': { byHand: [] },
  'random-changes/dr/state-4': { byHand: onEach(listDirectors('dr'), restoreRoutes) },
}

interface Unreached {
  readonly kinds: readonly string[]
  readonly why: string
}

export const unreached: readonly Unreached[] = [
  {
    kinds: [
      'chown',
      'cp',
      'groupadd',
      'iconv',
      'ip tunnel change',
      'ipvsadm -A',
      'ipvsadm --set',
      'ipvsadm --stop-daemon',
      'mkdir',
      'rm',
      'systemctl unmask',
    ],
    why: 'no scenario has such a fault',
  },
  {
    kinds: ['nft delete', 'nft insert', 'ufw allow'],
    why: 'the guest lacks nf_tables, and no booted scenario prints them',
  },
  {
    kinds: ['lvs-checks permissions', 'setcap', 'setfacl'],
    why: 'they grant rights to the checks, and no scenario prints them as a fix',
  },
  {
    kinds: ['lvs-checks status'],
    why: '--confirm-repair ends an alarm, and repairs nothing that clients use',
  },
  { kinds: ['apt-get'], why: 'the lab has no network' },
  { kinds: ['ethtool -s'], why: 'a virtual link has no speed to set' },
  { kinds: ['ip neigh flush'], why: 'in stale-neighbour, the run of the check already corrects the entry' },
  { kinds: ['mysqladmin flush-hosts'], why: 'the client of a pair does not ask the database' },
  {
    kinds: ['crictl', 'docker', 'keepalived', 'kill -HUP', 'nsenter', 'podman'],
    why: 'no scenario gets a fix for a keepalived without its unit',
  },
  { kinds: ['mv', 'nmcli', 'update-rc.d'], why: 'only what-if --reboot prints them' },
]
