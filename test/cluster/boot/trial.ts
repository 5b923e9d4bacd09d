import type { BootFact } from '../../../lib/cluster/wire/boot.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, type BootedNetwork, systemd } from '../../support/hosts/systemd.ts'
import { until } from '../../support/until.ts'
import { askAgent } from './booted.ts'
import {
  filtered,
  gateway,
  marked,
  names,
  natted,
  redirected,
  setUpFilter,
  setUpNetwork,
} from './host-setups.ts'
import { makePick, put, type Setup, setUpService, setUpSetting, setUpVip } from './setups.ts'

/** What the agent has predicted, and what the boot has brought. */
export interface Result {
  readonly fact: BootFact
  readonly isThere: boolean
  readonly setup: string
}

export const isFalse = ({ fact, isThere }: Result): boolean => fact.effect === (isThere ? 'lost' : 'restored')

const vipCount = 30

const keepalivedConf = `vrrp_instance VI_1 {\n interface eth0\n virtual_router_id 1\n virtual_ipaddress {\n ${marked.vip}\n }\n}
${marked.marks.map(each => `virtual_server fwmark ${each} {\n lb_kind DR\n protocol TCP\n real_server 192.0.2.21 80 {\n }\n}`).join('\n')}
${natted.ports.map(port => `virtual_server ${marked.vip} ${port} {\n lb_kind NAT\n protocol UDP\n real_server ${natted.server} ${port} {\n }\n}`).join('\n')}`

/**
 * Sets a host up, asks its agent, reboots it, and looks at what is there.
 * @param layer that of managers.ts
 */
export async function playBoot(seed: number, layer?: string): Promise<Result[]> {
  const pick = makePick(seed)
  const isRoot: boolean = pick(true, false)
  const vips: Setup[] = Array.from({ length: vipCount }, (_, at) => setUpVip(at, pick))
  const setups: Setup[] = [
    setUpNetwork(layer !== undefined, pick),
    ...vips,
    setUpSetting('arp_ignore', 1, pick),
    setUpSetting('arp_announce', 2, pick),
    ...filtered.ports.map(port => setUpService(port, pick)),
    setUpFilter(layer !== undefined, isRoot, pick),
  ]
  await using network = new Network(systemd, { host: '192.0.2.2' })
  const host: BootedHost = await network.boot('host', { layer })
  const start: string[] = [
    'rm /etc/systemd/system/{multi-user.target.wants/{keepalived,ssh}.service,timers.target.wants/*}',
    put('/etc/keepalived/keepalived.conf', keepalivedConf),
    put('/etc/rc.local', pick('#!/bin/sh', '#!/bin/bash', '#!/bin/sh -e'), '755'),
    put('/etc/cron.d/started', '@reboot root touch /run/cron-started'),
  ]
  await host.shell(
    [
      ...start,
      ...setups.map(({ write }) => `{ ${write}\n} || true`),
      put('/etc/rc.local', 'exit 0', '755'),
    ].join('\n'),
  )
  // systemd knows more about units that it has already started once.
  if (pick(true, false, false, false)) await reboot(host)
  const byHand: string[] = setups.map(each => `{ ${each.byHand}\n} || true`)
  await host.shell(['touch /run/by-hand; systemctl daemon-reload', ...byHand].join('\n'))
  const addresses: string[] = ['192.0.2.11', '192.0.2.12', ...vips.flatMap(({ about }) => about)]
  const calls: string[] = [
    'check_lvs_director',
    `check_lvs_realserver --vip ${filtered.vip} -p ${[...filtered.ports, redirected.from].join(' -p ')}`,
    `check_lvs_realserver --vip ${addresses.join(' --vip ')} -p 81`,
  ]
  const behindNat = await askAgent(
    host,
    [`check_lvs_realserver --method NAT -p 81 --gateway ${gateway}`],
    isRoot,
  )
  const facts: BootFact[] = [
    ...(await askAgent(host, calls, isRoot)).facts,
    ...behindNat.facts.filter(({ kind }) => kind === 'gateway'),
  ]
  await reboot(host)
  const there: string[] = [...(await listLive(host)), ...(await listOpenings(host, network))]
  return facts.flatMap(fact => {
    const setup = setups.find(({ about }) => about.includes(fact.name))
    return setup === undefined ? [] : { fact, isThere: there.includes(fact.name), setup: setup.write }
  })
}

/** Neither cron nor the managers of the network tell systemd when they are done. */
async function reboot(host: BootedHost): Promise<void> {
  await host.reboot()
  const isBusy = `pgrep -P "$(systemctl show -P MainPID cron)" || [ ! -e /run/cron-started ] ||
    { systemctl -q is-active systemd-networkd && networkctl list eth0 lo | grep -E 'pending|initialized|configuring'; } ||
    { systemctl -q is-active NetworkManager && ! nm-online -sqt 0; }`
  let last = ''
  const isSettled = async (): Promise<true | undefined> => {
    const [before, now] = [last, await host.shell(`if ${isBusy}; then date +%N; fi; ip -4 -o address`)]
    last = now
    return now === before || undefined
  }
  await until('the jobs of the boot to end', isSettled, 120)
}

async function listLive(host: BootedHost): Promise<string[]> {
  const shown: string =
    await host.shell(String.raw`ip -4 -o address show | grep -oP 'inet \K[0-9.]*'; ip -br link show up | grep -o '^[^@ ]*'
    ip route show default | cut -d' ' -f3
    ss -Hlnt | sed -E 's/.*:([0-9]+) .*/TCP \1/'
    cd /proc/sys/net/ipv4/conf
    for each in all eth0; do
      ! grep -q 1 {all,eth0}/arp_ignore || echo net.ipv4.conf.$each.arp_ignore
      ! grep -q 2 {all,eth0}/arp_announce || echo net.ipv4.conf.$each.arp_announce
    done`)
  return shown.split('\n')
}

/** A client sends a packet to each port. Rules behind all others count those that have passed, and those that were changed. */
async function listOpenings(host: BootedHost, network: BootedNetwork<'host'>): Promise<string[]> {
  const rules: string[] = [
    ...filtered.ports.map(
      port => `input tcp dport ${port} counter comment \\"TCP ${port} to ${filtered.vip},${port}/tcp\\"`,
    ),
    ...marked.marks.map(
      each => `prerouting tcp dport ${90 + each} meta mark ${each} counter comment \\"${each}\\"`,
    ),
    `prerouting tcp dport ${redirected.to} counter comment \\"${names.redirected}\\"`,
    `forward udp sport 53 counter comment \\"${names.answers}\\"`,
    `postrouting ip saddr ${natted.source} counter comment \\"${names.masked}\\"`,
  ]
  await host.shell(`ip link set eth0 up
    for each in 192.0.2.2/24 ${filtered.vip} ${marked.vip}; do ip address replace $each dev eth0; done
    nft add table ip judge
    for each in input prerouting forward postrouting; do nft "add chain ip judge $each { type filter hook $each priority 1000; }"; done
    ${rules.map(each => `nft "add rule ip judge ${each}"`).join('\n')}
    sysctl -qw net.ipv4.ip_forward=1; ip route replace 203.0.113.0/24 dev eth0
    echo >/dev/udp/${natted.server}/54`)
  const targets = [
    ...[...filtered.ports, redirected.from].map(port => `${filtered.vip}/${port}`),
    ...marked.marks.map(each => `${marked.vip}/${90 + each}`),
  ]
  const client = `ip address add 192.0.2.1/24 dev lan; ip route add default via 192.0.2.2
    ip neighbour add 192.0.2.2 lladdr 00:00:5e:00:53:02 dev lan
    echo 1 >/proc/sys/net/ipv4/tcp_syn_retries
    ${process.execPath} -e "const s = dgram.createSocket('udp4').bind(53); s.send('a', 40000, '203.0.113.251', () => s.close())"
    for each in ${targets.join(' ')}; do (: </dev/tcp/$each) & done; wait`
  await (await network.getSwitch()).run(['bash', '--norc', '-c', client], {
    seconds: 120,
  })
  const counted: string = await host.shell('nft list table ip judge')
  const seen: string[] = [...counted.matchAll(/packets [1-9].*comment "(.*)"/g)].flatMap(([, list = '']) =>
    list.split(','),
  )
  return seen.filter(each => each !== names.masked || seen.includes(names.answers))
}
