/** Random setups of which a host has only one: its packet filter, and the program that manages its network. */

import { mostly, type Pick, put, type Setup } from './setups.ts'

export const filtered = { vip: '192.0.2.10', ports: [81, 82, 83] } as const
/** Packets to the port 90 + N get the mark N. */
export const marked = { vip: '198.51.100.1', marks: [1, 2] } as const
/** A real server behind NAT, on UDP. Requests to its second port get another source address. */
export const natted = { server: '192.0.2.1', ports: [53, 54], source: '192.0.2.77' } as const
export const redirected = { from: 84, to: 8484 } as const
export const gateway = '192.0.2.254'
export const names = {
  answers: `UDP 53 between clients and ${natted.server}`,
  masked: `UDP 54 between clients and ${natted.server}`,
  redirected: `TCP ${redirected.from} to ${filtered.vip}`,
} as const

/**
 * @param hasManagers the host has the layer of managers.ts
 * @param isRoot only then the agent sees the active rules of NAT
 */
export function setUpFilter(hasManagers: boolean, isRoot: boolean, pick: Pick): Setup {
  const { vip, ports } = filtered
  const about = [
    ...ports.map(port => `TCP ${port} to ${vip}`),
    ...marked.marks.map(String),
    ...(isRoot ? Object.values(names) : [names.answers]),
  ]
  const some = (usual: string, ...others: string[]): string => mostly(pick, usual, '', ...others)
  const way = pick(
    'nft',
    'nft',
    'script',
    ...(hasManagers ? ['persistent', 'persistent', 'ufw', 'firewalld'] : []),
  )
  if (way === 'nft') {
    const accept = (port: number): string =>
      pick(
        `tcp dport ${port} accept`,
        `ip daddr ${vip} tcp dport { 22, ${port} } ct state new counter accept comment "web"`,
      )
    const mark = (each: number): string =>
      `ip daddr ${marked.vip} tcp dport ${90 + each} meta mark set ${pick(`${each}`, `0x0000000${each}`)}`
    const write = (
      accepts: string[],
      marks: string[],
      [answer, redirect, mask]: string[],
    ): string => `flush ruleset
table inet filter {
  chain input {
    type filter hook input priority ${pick('0; policy drop;', 'filter; policy drop;')}
    ct state established,related accept
    iif "lo" accept
    ${accepts.join('\n    ')}
  }
  chain marks {
    ${marks.join('\n    ')}
  }
  chain forward {
    type filter hook forward priority 0; policy drop;
    ${answer}
  }
}
table ip own {
  chain before {
    type nat hook prerouting priority dstnat;
    ${redirect}
  }
  chain after {
    type nat hook postrouting priority srcnat;
    ${mask}
  }
}`
    const others: string[] = [
      `ip saddr ${natted.server} udp sport { 53, 54 } accept`,
      `tcp dport ${redirected.from} redirect to :${redirected.to}`,
      `udp dport 54 snat to ${natted.source}`,
    ]
    const hook = 'type filter hook prerouting priority mangle;'
    const saved: string = write(
      ports.map(port =>
        some(
          accept(port),
          `# ${accept(port)}`,
          `udp dport ${port} accept`,
          `ip saddr 203.0.113.7 accept`,
          `tcp dport ${port} drop\n${accept(port)}`,
          `tcp dport ${port} meta hour "03:00"-"03:01" accept`,
          `iifname "eth7" ${accept(port)}`,
        ),
      ),
      [
        mostly(pick, hook, hook, ''),
        ...marked.marks.map(each =>
          some(mark(each), mark(each).replace('dport 9', 'dport 7'), `${mark(each)} oops`),
        ),
      ],
      others.map(each =>
        some(
          each,
          each.replace(/[ds]port/, half => (half === 'dport' ? 'sport' : 'dport')),
        ),
      ),
    )
    return {
      about,
      write: `: >/etc/nftables.conf\n${put('/etc/nftables.conf', saved)}${mostly(pick, 'systemctl -q enable nftables', 'systemctl -q enable nftables', '')}`,
      byHand: `nft -f - <<'END'\n${write(ports.map(accept), [hook, ...marked.marks.map(mark)], others)}\nEND`,
    }
  }
  const accept = (port: number): string => `-A INPUT -p tcp -m tcp --dport ${port} -j ACCEPT`
  const mark = (each: number): string =>
    `-A PREROUTING -d ${marked.vip}/32 -p tcp -m tcp --dport ${90 + each} -j MARK --set-mark ${each}`
  const forward = `-A FORWARD -s ${natted.server}/32 -p udp -m udp --sport 53:54 -j ACCEPT`
  const accepts: string[] = [...ports.map(accept), forward]
    .map(each =>
      some(each, each.replaceAll('tcp', 'udp').replace('sport', 'dport'), each.replace('ACCEPT', 'REJECT')),
    )
    .filter(Boolean)
  const translations: string[] = [
    `-A PREROUTING -p tcp -m tcp --dport ${redirected.from} -j REDIRECT --to-ports ${redirected.to}`,
    `-A POSTROUTING -p udp -m udp --dport 54 -j SNAT --to-source ${natted.source}`,
  ]
  const nat: string[] = translations
    .map(each => some(each, each.replace('dport', 'sport'), each.replace(/8484/, '8485')))
    .filter(Boolean)
  const marks: string[] = marked.marks
    .map(each => some(mark(each), mark(each).replace('PREROUTING', 'OUTPUT')))
    .filter(Boolean)
  const byHand: string = [
    ...[...ports.map(accept), forward].map(each => each.replace('-A', '-I')),
    ...translations.map(each => `-t nat ${each.replace('-A', '-I')}`),
    ...marked.marks.map(each => `-t mangle ${mark(each)}`),
  ]
    .map(each => `iptables ${each}`)
    .join('\n')
  const mangle = `*mangle\n:PREROUTING ACCEPT [0:0]\n${marks.join('\n')}\nCOMMIT\n*nat\n${nat.join('\n')}\nCOMMIT`
  if (way === 'script') {
    const lines: string[] = [
      ...accepts,
      pick('-P INPUT DROP', '-A INPUT -j REJECT'),
      '-P FORWARD DROP',
      ...nat.map(each => `-t nat ${each}`),
      ...marks.map(each => `-t mangle ${each}`),
      mostly(pick, '-Z', '-t mangle -F'),
    ]
    const script: string = put(
      '/opt/rules',
      `#!/bin/sh\n${lines.map(each => `iptables ${each}`).join('\n')}`,
      '755',
    )
    return {
      about,
      write: script + put('/etc/rc.local', mostly(pick, '/opt/rules', '# /opt/rules'), '755'),
      byHand,
    }
  }
  if (way === 'persistent') {
    const rules = `${mangle}\n*filter\n:INPUT DROP [0:0]\n:FORWARD DROP [0:0]\n${accepts.join('\n')}\nCOMMIT`
    const file: string = put(
      `/etc/iptables/${mostly(pick, 'rules.v4', 'rules.v4', 'rules')}`,
      rules,
      pick('644', '640'),
    )
    return { about, write: file + mostly(pick, 'systemctl -q enable netfilter-persistent', ''), byHand }
  }
  if (way === 'ufw') {
    const allowed: string = ports
      .map(port => some(`ufw allow ${port}/tcp`, `ufw allow ${port}/udp`))
      .concat(some(`ufw route allow proto udp from ${natted.server} port 53:54`, 'ufw default allow routed'))
      .join('\n')
    const switched: string = mostly(pick, "sed -i 's/^ENABLED=.*/ENABLED=yes/' /etc/ufw/ufw.conf", '')
    return {
      about,
      write: `ufw logging off\n${allowed}\n${put('/etc/ufw/before.rules', mangle, '640')}${switched}\nsystemctl -q enable ufw`,
      byHand,
    }
  }
  const permanent: number[] = ports.filter(() => pick(true, false))
  const direct = marks.map(each =>
    each.replace(/^-A (\w+) (.*)/, '<rule ipv="ipv4" table="mangle" chain="$1" priority="0">$2</rule>'),
  )
  return {
    about: [...about, ...ports.map(port => `${port}/tcp`)],
    write: `${put('/etc/firewalld/zones/public.xml', `<zone>${permanent.map(port => `<port port="${port}" protocol="tcp"/>`).join('')}</zone>`)}${put('/etc/firewalld/direct.xml', `<direct>${direct.join('\n')}</direct>`)}sed -i 's/^IPv6_rpfilter=.*/IPv6_rpfilter=no/' /etc/firewalld/firewalld.conf; systemctl -q enable firewalld`,
    byHand: `systemctl start firewalld; firewall-cmd -q ${ports.map(port => `--add-port=${port}/tcp`).join(' ')}`,
  }
}

/** A gateway, a further address on eth0, and a bridge with one. Without ARP, the bridge needs no settings. */
export function setUpNetwork(hasManagers: boolean, pick: Pick): Setup {
  const [vip, onBridge] = ['192.0.2.11', '192.0.2.12']
  const about: string[] = [vip, onBridge, 'br7', '192.0.2.2', gateway]
  const byHand = `ip address add ${vip}/32 dev eth0 || true; ip link add br7 up type bridge || true; ip link set br7 arp off; ip address add ${onBridge}/32 dev br7 || true; ip route replace default via ${gateway} dev eth0 onlink`
  const way = pick('ifupdown', 'networkd', 'networkd', ...(hasManagers ? ['netplan', 'NetworkManager'] : []))
  const leaveIfupdown = 'rm /etc/network/interfaces.d/eth0\n'
  if (way === 'ifupdown') {
    const bridge = `auto br7\niface br7 inet static\n ${mostly(pick, 'pre-up ip link add br7 type bridge', 'bridge_ports none')}\n address ${onBridge}/32`
    const stanzas = `${mostly(pick, 'auto eth0:1', '')}\niface eth0:1 inet static\n address ${vip}/32\n${bridge}`
    const end: string = mostly(
      pick,
      '',
      '',
      'systemctl -q disable networking',
      'echo CONFIGURE_INTERFACES=no >>/etc/default/networking',
      'echo iface eth1 inet statik >>/etc/network/interfaces',
    )
    const route: string = mostly(
      pick,
      `gateway ${gateway}`,
      `up ip route add default via ${gateway}`,
      `# gateway ${gateway}`,
      'gateway 192.0.2.253',
    )
    const files: string =
      put('/etc/network/interfaces.d/eth0', route) + put('/etc/network/interfaces.d/more', stanzas)
    return { about, write: files + end, byHand }
  }
  if (way === 'networkd') {
    const file = (name: string, text: string): string => put(`/etc/systemd/network/${name}`, text)
    const write: string[] = [
      mostly(pick, leaveIfupdown, '', 'rm /lib/systemd/system/networking.service /sbin/ifup\n'),
      file('50-lo.network', '[Match]\nName=lo'),
      file(
        '20-eth0.network',
        `[Match]\nName=${mostly(pick, 'eth0', 'e*', 'ens3')}\n[Network]\nAddress=192.0.2.2/24\n${mostly(pick, 'Address', 'DNS')}=${vip}/32\n${mostly(pick, 'Gateway', '[Route]\nGateway', '[Route]\nDestination=10.0.0.0/8\nGateway', 'DNS')}=${gateway}`,
      ),
      file(`30-br7.${mostly(pick, 'netdev', 'link')}`, '[NetDev]\nName=br7\nKind=bridge'),
      file(
        '30-br7.network',
        `[Match]\nName=br7\n[Network]\n${mostly(pick, 'ConfigureWithoutCarrier=yes', '')}\nAddress=${onBridge}/32`,
      ),
      mostly(
        pick,
        'systemctl -q enable systemd-networkd; systemctl -q disable systemd-networkd-wait-online',
        '',
      ),
    ]
    return { about, write: write.join(''), byHand }
  }
  if (way === 'netplan') {
    const yaml = `network:\n  version: 2\n  ethernets:\n    eth0:\n      addresses: [192.0.2.2/24, ${vip}/32]\n      routes: [{ to: ${mostly(pick, 'default', '10.0.0.0/8')}, via: ${gateway} }]`
    const later: string = mostly(pick, '', `sleep 0.1; sed -i 's|, ${vip}/32||' /etc/netplan/a.yaml`)
    const write = `${leaveIfupdown}${put('/etc/netplan/a.yaml', yaml, pick('600', '644'))}systemctl -q mask systemd-networkd-wait-online`
    return {
      about,
      write,
      byHand: `netplan generate; systemctl restart systemd-networkd; ${byHand}\n${later}`,
    }
  }
  const add = 'nmcli connection add'
  const write: string[] = [
    `${leaveIfupdown}ip address flush dev eth0; systemctl start NetworkManager`,
    mostly(pick, 'systemctl -q enable NetworkManager; systemctl -q disable NetworkManager-wait-online', ''),
    `${add} type ethernet con-name own ifname eth0 ipv4.method manual ipv6.method ignore ipv4.addresses 192.0.2.2/24 ${mostly(pick, 'ipv4.gateway', 'ipv4.dns')} ${gateway}`,
    `nmcli connection modify ${mostly(pick, '', '--temporary')} own ${mostly(pick, `+ipv4.addresses ${vip}/32`, `ipv4.dns ${vip}`)}`,
    `${add} save ${mostly(pick, 'yes', 'no')} type bridge ifname br7 autoconnect ${mostly(pick, 'yes', 'no')} stp no ipv4.method manual ipv6.method ignore ipv4.addresses ${onBridge}/32`,
    'nmcli connection up own',
  ]
  return { about, write: write.join('\n'), byHand }
}
