/** Mutations of what the kernel of a host shows. */

import { restoreRoutes } from '../../topologies/shop/testbed.ts'
import type { Kind, Mutation } from '../change.ts'
import type { Ask } from './programs.ts'
import { varyAddress, varyNumber, varyWord } from './values.ts'

const make = (
  kind: Kind,
  setting: string,
  cause: string,
  repair: string,
  ...namedBy: string[][]
): Mutation => ({ kind, setting, cause, repair, namedBy })

export async function mutateSysctls(ask: Ask): Promise<Mutation[]> {
  // The clients use IPv4. Other files, such as nf_hooks_lwtunnel, would change the whole machine from any namespace.
  const text: string = await ask(`cd /proc/sys
grep -sH . $(find net/core net/ipv4 net/netfilter/nf_conntrack_tcp* -type f -perm -200) || :`)
  return [...text.matchAll(/^(\S+):([\d\t]+)$/gm)].flatMap(([, file = '', value = '']) => {
    if (/\/(default|\w*tu?nl0)\/|rps_default_mask/.test(file)) return []
    const old: number[] = value.split('\t').map(Number)
    const values: number[][] =
      old.length === 1
        ? old.flatMap(varyNumber).map(each => [each])
        : [...new Set(old)].map(each => old.map(() => each))
    const setting: string = file.replace(/.*\//, '')
    const name: string = file.replaceAll('/', '.')
    const write = (numbers: number[]): string => `echo ${numbers.join(' ')} >/proc/sys/${file}`
    // The kernel has two names for this switch.
    const alias: string[][] = name.endsWith('.all.forwarding') ? [['ip_forward']] : []
    return values.map(other => ({
      ...make(
        'sysctl',
        setting,
        write(other),
        write(old),
        [setting.includes('_') ? setting : name],
        ...alias,
      ),
      title: `${name} from ${old.join(' ')} to ${other.join(' ')}`,
    }))
  })
}

export async function mutateIpvs(ask: Ask): Promise<Mutation[]> {
  const table: string = await ask('ipvsadm -Sn')
  const restore: string = `ipvsadm -C\nipvsadm -R <<END\n${table.trim().split('\n').toSorted().join('\n')}\nEND`
  const edit = (setting: string, words: string, ...namedBy: string[][]): Mutation =>
    make('ipvs', setting, `ipvsadm ${words}`, restore, ...namedBy)
  const gone = (subject: string): string[][] =>
    ['missing', 'removed', 'lacks', 'gone'].map(word => [subject, word])
  const services = [...table.matchAll(/^-A -t (\S+) -s (\S+)/gm)].flatMap(([, service = '', old = '']) => [
    edit('service', `-D -t ${service}`, ...gone(service)),
    edit('persistence', `-E -t ${service} -s ${old} -p 1`, [service, 'persistence'], ['persistence_timeout']),
    ...varyWord(old).map(other => edit('scheduler', `-E -t ${service} -s ${other}`, [service, other])),
  ])
  const servers = [...table.matchAll(/^-a (-t \S+ -r) (\S+) (-\w) -w (\d+)/gm)].flatMap(
    ([, service, server = '', method, weight]) => [
      edit('server', `-d ${service} ${server}`, ...gone(server)),
      ...varyWord(server).map(other => edit('new server', `-a ${service} ${other} ${method}`, [other])),
      ...Object.entries({ '-g': 'DR', '-m': 'NAT', '-i': 'TUN' })
        .filter(([flag]) => flag !== method)
        .map(([flag, name]) => edit(`method ${name}`, `-e ${service} ${server} ${flag}`, [name])),
      ...varyNumber(Number(weight)).map(other =>
        edit('weight', `-e ${service} ${server} ${method} -w ${other}`, ['weight', `${other}`]),
      ),
      ...[1, 5000].map(max =>
        edit('threshold', `-e ${service} ${server} ${method} -x ${max}`, ['threshold'], ['uthreshold']),
      ),
    ],
  )
  const old: string[] = (await ask('ipvsadm -L --timeout')).match(/\d+/g) ?? []
  const timeouts = old.map((_, at) =>
    make(
      'ipvs',
      'timeouts',
      `ipvsadm --set ${old.with(at, '30').join(' ')}`,
      `ipvsadm --set ${old.join(' ')}`,
      ['timeout', '30'],
      ['timeouts', '30'],
    ),
  )
  return [...services, ...servers, ...timeouts]
}

/** @param peers the addresses and networks that the cluster uses */
export async function mutateNetwork(ask: Ask, peers: readonly string[]): Promise<Mutation[]> {
  const routes: string[] = (await ask('ip -4 route')).trim().split(/ *\n/)
  // An address or a link takes its routes with it.
  const ip = (kind: Kind, setting: string, cause: string, repair: string, ...namedBy: string[][]): Mutation =>
    make(kind, setting, `ip ${cause}`, `ip ${repair} || :\n${restoreRoutes}`, ...namedBy)
  const add = (
    kind: Kind,
    setting: string,
    object: string,
    words: string,
    ...namedBy: string[][]
  ): Mutation =>
    ip(
      kind,
      setting,
      `${object} ${object === 'neighbour' ? 'replace' : 'add'} ${words}`,
      `${object} delete ${words}`,
      ...namedBy,
    )

  const ofRoutes = routes.flatMap(route => {
    const [target = '', , gateway = ''] = route.split(' ')
    const edit = (setting: string, words: string): Mutation =>
      ip('route', setting, `route ${words}`, `route replace ${route}`, ['route', target])
    const gateways: string[] =
      target === 'default' ? [varyAddress(gateway), ...peers.filter(each => each !== gateway)] : []
    return [
      edit(`no route ${target}`, `delete ${route}`),
      ...['mtu 600', 'mtu 1400', 'hoplimit 1', 'initcwnd 20'].map(option =>
        edit(option.replace(/ .*/, ''), `replace ${route} ${option}`),
      ),
      ...gateways.map(other => edit('gateway', `replace ${route.replace(gateway, other)}`)),
    ]
  })
  const ofPeers = peers.flatMap(peer => [
    ...['blackhole', 'unreachable', 'prohibit'].flatMap(type => [
      add('route', 'dead route', 'route', `${type} ${peer}`, ['route', peer]),
      ...['from', 'to'].map(side =>
        add(
          'route',
          `rule ${side}`,
          'rule',
          `${side} ${peer} priority 100 ${type}`,
          ['rule', peer],
          ['rule', type],
        ),
      ),
    ]),
    add('route', 'new route', 'route', `${peer} dev lo`, ['route', peer]),
  ])
  const addresses = [...(await ask('ip -4 -o address')).matchAll(/^\d+: (\S+) +inet (\S+)\/(\d+)/gm)]
  const ofAddresses = addresses.flatMap(([, device = '', address = '', length]) => {
    const old: string = `${address}/${length} dev ${device}`
    const near: string[] = peers.filter(
      peer => peer !== address && peer.startsWith(address.replace(/\d+$/, '')),
    )
    return [
      ip(
        'address',
        `no address on ${device}`,
        `address delete ${old}`,
        `address add ${old}`,
        [`${address}/${length}`],
        [`address ${address}`],
        [address, 'missing'],
        [address, 'lacks'],
      ),
      ...['16', '24', '28', '32']
        .filter(other => other !== length)
        .map(other => {
          const next: string = `${address}/${other} dev ${device}`
          return ip(
            'address',
            'prefix',
            `address add ${next}; ip address delete ${old}`,
            `address delete ${next} || :; ip address add ${old}`,
            [`${address}/${other}`],
          )
        }),
      ...near.flatMap(peer => [
        add(
          'address',
          `new address on ${device}`,
          'address',
          `${peer}/32 dev ${device}`,
          [`${peer}/32`],
          [`address ${peer}`],
        ),
        ...(device === 'lo'
          ? []
          : [
              add(
                'neighbour',
                `neighbour ${peer}`,
                'neighbour',
                `${peer} lladdr ${otherMac} dev ${device}`,
                [otherMac],
                ['neighbour', peer],
                ['ARP entry', peer],
              ),
            ]),
      ]),
    ]
  })
  const links = [
    ...(await ask('ip -o link show up')).matchAll(/^\d+: (\w+).* mtu (\d+).* qlen (\d+).*link\/\w+ (\S+)/gm),
  ]
  const ofLinks = links.flatMap(([, device = '', mtu, queue, mac]) => {
    const set = (key: string, other: unknown, old: unknown, ...names: string[]): Mutation =>
      ip(
        'link',
        key,
        `link set ${device} ${key} ${other}`,
        `link set ${device} ${key} ${old}`,
        ...names.map(name => [device, name]),
      )
    return [
      ...[576, 1280, 1400, 9000].map(other => set('mtu', other, mtu, 'MTU')),
      ...varyNumber(Number(queue)).map(other => set('txqueuelen', other, queue, 'txqueuelen', 'qlen')),
      set('promisc', 'on', 'off', 'promisc'),
      ...(device === 'lo'
        ? []
        : [
            set('arp', 'off', 'on', 'ARP', 'NOARP'),
            set('multicast', 'off', 'on', 'multicast'),
            set('address', otherMac, mac, 'MAC', otherMac),
          ]),
      ip('link', 'state', `link set ${device} down`, `link set ${device} up`, [device, 'down']),
      ...['200kbit', '1gbit'].map(rate =>
        make(
          'link',
          'qdisc',
          `tc qdisc add dev ${device} root tbf rate ${rate} burst 64k latency 50ms`,
          `tc qdisc delete dev ${device} root`,
          ['tbf'],
          [device, 'qdisc'],
        ),
      ),
    ]
  })
  return [...ofRoutes, ...ofPeers, ...ofAddresses, ...ofLinks]
}

const otherMac: string = '02:00:00:00:99:99'

export async function mutateFilter(
  ask: Ask,
  peers: readonly string[],
  ports: readonly string[],
): Promise<Mutation[]> {
  const text: string = await ask(
    'for table in filter mangle raw nat; do iptables -t $table -S | sed "s/^/$table /"; done',
  )
  const matches: (readonly [option: string, value: string])[] = [
    ...['-s', '-d'].flatMap(option => peers.map(peer => [option, peer] as const)),
    ...['-p tcp --dport', '-p tcp --sport', '-p udp --dport'].flatMap(option =>
      ports.map(port => [option, port] as const),
    ),
    ['-m length --length', '1400:65535'],
  ]
  const targets: Record<string, string[]> = {
    filter: ['DROP', 'REJECT', 'ACCEPT'],
    mangle: ['DROP', 'MARK --set-mark 7', 'TTL --ttl-set 1'],
    raw: ['DROP', 'NOTRACK'],
    nat: ['REDIRECT --to-ports 8999', 'MASQUERADE'],
  }
  return [...text.matchAll(/^(\w+) -P (\w+) ACCEPT/gm)].flatMap(([, table = '', chain = '']) => {
    const iptables: string = `iptables -w -t ${table}`
    const rules = (targets[table] ?? []).flatMap(target => {
      const [verb = ''] = target.split(' ')
      return matches.map(([option, value]) => {
        const rule: string = `${chain} ${option} ${value} -j ${target}`
        return make(
          'filter',
          `${chain} ${verb}`,
          `${iptables} -I ${rule}`,
          `${iptables} -D ${rule}`,
          [chain, value],
          [chain, verb],
        )
      })
    })
    const policy = make(
      'filter',
      `${chain} policy`,
      `${iptables} -P ${chain} DROP`,
      `${iptables} -P ${chain} ACCEPT`,
      [chain, 'policy'],
    )
    return table === 'filter' ? [policy, ...rules] : rules
  })
}
