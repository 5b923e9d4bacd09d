/** The forms of `what-if --reboot` that need Debian's kernel. guest/forms.sh sets them up, and a reboot judges the agent. */
import assert from 'node:assert/strict'
import { type BootFact, readBootAnswer } from '../../../lib/cluster/wire/boot.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import type { Host } from '../../support/hosts/host.ts'
import { kernel, type QemuHost } from '../../support/hosts/kernel.ts'
import { Network } from '../../support/hosts/network.ts'
import { bootQemu } from '../../support/hosts/qemu.ts'
import type { Link } from '../../support/hosts/wiring.ts'
import { makeDisk } from './disk.ts'

/** These links stand for hardware. Their managers are i (ifupdown), d (systemd-networkd), m (NetworkManager) and s (a script). */
const hardware: readonly Link[] = ['i', 'd', 'm', 's']
  .flatMap(manager => [0, 1, 2, 3].map(number => manager + number))
  .map((device, at) => ({ device, mac: `00:00:5e:00:53:${11 + at}` }))

const kinds: readonly string[] = ['bond', 'vlan', 'dummy', 'macvlan', 'ipip']
const links: readonly string[] = [
  ...['d', 'm', 's'].flatMap(manager => kinds.map(kind => manager + kind)),
  ...['ibond', 'ibond.5', 'vlan6', 'i3', 'i1', 'd1', 'm1'],
  ...['ibond.7', 'dloose', 'mmanual', 'sdown', 'svxlan'],
]
/** They exist only by hand. */
const gone: readonly string[] = [
  'ibond.7',
  '192.0.2.15',
  'dloose',
  '192.0.2.26',
  'mmanual',
  '192.0.2.36',
  'sdown',
  'TCP 82',
]
/** The agent does not know this kind. */
const unknown: readonly string[] = ['svxlan']

const config: string = [
  ...links.map(
    (link, at) =>
      `vrrp_instance VI_${at} {\ninterface ${link}\nvirtual_router_id ${at + 1}\nvirtual_ipaddress {\n203.0.113.${100 + at}\n}\n}`,
  ),
  'virtual_server 203.0.113.100 21 {\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.200 21 {\n}\n}',
].join('\n')

const calls: readonly string[] = [
  'check_lvs_director',
  'check_lvs_realserver --method TUN --vip 192.0.2.50 --vip 2001:db8::50 -p 81 -p 82 -p 83',
]

const makeContainers = `tar -C /opt/image -c . | docker import - web
  serve() { docker run -d --security-opt apparmor=unconfined --network host --stop-signal KILL --restart $1 web /bin/busybox httpd -f -p $2; }
  serve always 81; serve no 82; serve unless-stopped 83`
const byHand = `ifup ibond.7; ip link set sdown up; nmcli connection up mmanual
  ip link add link dbond name dloose up type vlan id 6; ip address replace 192.0.2.26/32 dev dloose`
const listLive = String.raw`ip -br link show up | grep -o '^[^@ ]*'; ip -o address | grep -oP 'inet6? \K[^/ ]*'; cut -d' ' -f1 /proc/modules
  ss -Hlnt | sed -E 's/.*:([0-9]+) .*/TCP \1/'`
/** Only one form can load the module in each boot. */
const loadByScript = `sed -i /ip_vs_ftp/d /etc/modules; echo modprobe ip_vs_ftp >>/etc/rc.local
  systemctl -q disable docker containerd`

export async function testBoot(folder: string, dist: string, say: (text: string) => void): Promise<void> {
  using qemu = await bootQemu(makeDisk(folder, dist, 'forms.sh'), folder, 'host')
  await using network = new Network(kernel(qemu), { host: { links: hardware }, dhcp: '198.51.100.1' })
  const host: QemuHost = await network.boot('host')
  await settle(host)
  await host.shell(`echo ${quoteWord(config)} >/etc/keepalived/keepalived.conf\n${makeContainers}\n${byHand}`)
  const facts: BootFact[] = await askAgent(host)
  const there: string[] = await reboot(host)
  const wrong = facts.filter(({ name, effect, place, obstacle }) => {
    say(
      `${name}: ${effect} (${obstacle?.reason ?? place}), and is ${there.includes(name) ? 'there' : 'gone'}`,
    )
    const isRestored: boolean = !gone.includes(name) && !unknown.includes(name)
    return (effect === 'restored') !== isRestored || there.includes(name) === gone.includes(name)
  })
  assert.deepEqual(wrong, [])
  // Each link has an address, except the last two. Four links stand for hardware, and the two tunnels come on top.
  const counts = Object.entries(Object.groupBy(facts, ({ kind }) => kind)).map(([kind, own]) => [
    kind,
    own.length,
  ])
  const expected = {
    interface: links.length - 4 + 2,
    address: links.length - 2,
    vip: 2,
    service: 3,
    module: 1,
  }
  assert.deepEqual(Object.fromEntries(counts), expected)

  await host.shell(loadByScript)
  const module = (await askAgent(host)).find(({ kind }) => kind === 'module')
  assert.match(`${module?.effect} by ${module?.place}`, /^restored by \/etc\/rc\.local/)
  assert.ok((await reboot(host)).includes('ip_vs_ftp'))
}

async function askAgent(host: Host): Promise<BootFact[]> {
  const words: string = calls.map(call => `--call ${quoteWord(call)}`).join(' ')
  const output: string = await host.shell(`check_lvs_cluster --agent --boot -t 200 ${words}`)
  const answer = readBootAnswer(output)
  assert.ok(answer?.ok, output)
  return answer.value.facts.filter(({ kind }) => kind !== 'keepalived' && kind !== 'setting')
}

async function reboot(host: QemuHost): Promise<string[]> {
  await host.reboot()
  await settle(host)
  return (await host.shell(listLive)).split('\n')
}

/** The managers of the network do not tell systemd when they are done. DHCP is their last step. */
async function settle(host: Host): Promise<void> {
  await host.shell(`. /vm/functions.sh
    systemctl is-system-running --wait || systemctl --failed
    has_leases() { [ "$(ip -4 -o address | grep -c dynamic)" = 3 ]; }
    wait_until has_leases || { ip -br address; exit 1; }`)
}
