import { realpathSync } from 'node:fs'
import { type HostName, hostNames, hosts, type LabAddress, outerVips, prefixed, vips } from './network.ts'

const modules = [
  'veth',
  'bridge',
  'ip_vs',
  'ip_vs_rr',
  'ip_vs_wrr',
  'ip_vs_wlc',
  'ip_vs_lc',
  'ip_vs_sh',
].concat(
  ['ipip', 'ip6_tunnel'],
  // Both directors need these tables at the same time. If one of them made the kernel load a table, the other could fail.
  ['iptable_mangle', 'ip6table_mangle', 'xt_mark'],
)

/** The script that makes all hosts of the lab in a guest, with their cables and addresses. */
export function topology(): string {
  return `modprobe -a ${modules.join(' ')}
: >/lab/node
mkdir /lab/dev
(cd /dev; cp -a null zero full random urandom tty /lab/dev)
ln -s /proc/self/fd /lab/dev/fd
mount --bind '/host${realpathSync(process.execPath)}' /lab/node
${eachHost(makeHost)}
${eachHost(waitForHost)}
ip -batch - <<'END'
${[...bridge('outer'), ...bridge('inner')].join('\n')}
END
ip -batch - <<END
${hostNames.flatMap(cables).join('\n')}
END
${eachHost(name => `nsenter --target $pid_${name} --net --mount -- dash -e <<'END' &\n${configure(name)}\nEND\nconfigured_${name}=$!`)}
${eachHost(name => `wait $configured_${name}`)}
`
}

function eachHost(lines: (name: HostName) => string): string {
  return hostNames.map(lines).join('\n')
}

function makeHost(name: HostName): string {
  const namespaces = '--net --mount --uts --ipc --pid --fork'
  return `mkfifo /lab/${name}.todo
unshare ${namespaces} busybox sh /share/host ${name} /lab/${name}.todo </dev/null >/dev/null 2>/lab/${name}.stderr &
unshare_${name}=$!`
}

/** Finds the first process of the host. */
function waitForHost(name: HostName): string {
  const children = `/proc/$unshare_${name}/task/$unshare_${name}/children`
  return `pid_${name}=
until [ -n "$pid_${name}" ]; do read -r pid_${name} _ <${children} || sleep 0.1; done
until [ -e /lab/${name}.up ]; do sleep 0.1; done
echo $pid_${name} >/lab/${name}.pid`
}

function bridge(name: string): string[] {
  return [`link add ${name} type bridge forward_delay 0 mcast_snooping 0`, `link set ${name} up`]
}

function cables(name: HostName): string[] {
  const { mac, outer, inner, innerMac = mac }: LabAddress = hosts[name]
  const cable = (to: string, device: string, address: string) => [
    `link add name ${to}-${name} type veth peer name ${device} address ${address} netns $pid_${name}`,
    `link set dev ${to}-${name} master ${to} up`,
  ]
  return [
    ...(outer === undefined ? [] : cable('outer', 'eth0', mac)),
    ...(inner === undefined ? [] : cable('inner', innerDevice(name), innerMac)),
  ]
}

function innerDevice(name: HostName): string {
  const { outer }: LabAddress = hosts[name]
  return outer === undefined ? 'eth0' : 'eth1'
}

/** The lines that configure a host. They run in its network and mount namespaces. Each program costs a guest 30 ms, so they call only one. */
function configure(name: HostName): string {
  const { role, outer, inner }: LabAddress = hosts[name]
  // The setting of systemd: every user may ping.
  const settings = ['ipv4/ping_group_range=0 2147483647']
  const commands = ['link set lo up']
  const connect = (device: string, ipv4: string, ipv6: string) => {
    // Duplicate address detection would prevent IPv6 adverts for up to two seconds.
    settings.push(`ipv6/conf/${device}/accept_dad=0`)
    commands.push(
      `address add ${ipv4}/24 dev ${device}`,
      `address add ${ipv6}/64 dev ${device} nodad`,
      `link set ${device} up`,
    )
  }
  if (outer !== undefined) connect('eth0', `192.0.2.${outer}`, `2001:db8::${outer}`)
  if (inner !== undefined) connect(innerDevice(name), `198.51.100.${inner}`, `2001:db8:1::${inner}`)
  if (role === 'director') settings.push(...ofDirector)
  if (role === 'real server' && outer === undefined) commands.push(...behindNat)
  if (role === 'real server' && outer !== undefined) {
    settings.push(...withVips.settings)
    commands.push(...withVips.commands)
  }
  const writes = settings.map(each => each.replace(/(.*)=(.*)/, 'echo $2 >/proc/sys/net/$1'))
  return [...writes, "ip -batch - <<'BATCH'", ...commands, 'BATCH'].join('\n')
}

const ofDirector = [
  'ipv4/ip_forward=1',
  'ipv6/conf/all/forwarding=1',
  // Clients must leave a real server that was removed, or that has weight 0.
  'ipv4/vs/expire_nodest_conn=1',
  'ipv4/vs/expire_quiescent_template=1',
]

const withVips = {
  settings: ['all/arp_ignore=1', 'all/arp_announce=2', 'all/rp_filter=0', 'tunl0/rp_filter=0'].map(
    each => `ipv4/conf/${each}`,
  ),
  commands: [
    ...outerVips.map(vip => `address add ${prefixed(vip)} dev lo${vip.includes(':') ? ' nodad' : ''}`),
    'link set tunl0 up',
    'link set ip6tnl0 up',
  ],
}

const behindNat = [`route add default via ${vips.gateway}`, `route add ::/0 via ${vips.gateway6}`]
