/** Failures that only the counters and the connections of the director show, each after the harmless traffic that looks like it. */
import { describe, expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import { bootGuest, type Guest } from '../machine/guest.ts'
import { perform, type Work } from '../runner/work.ts'
import { type Cluster, startCluster } from '../topologies/shape/cluster.ts'
import { shape } from './shape/shape.ts'

const families = [
  {
    name: 'IPv4',
    vip: '192.0.2.10',
    clients: '198.18.%d.%d',
    forged: '198.19.%d.%d',
    forgedNetwork: '198.19.0.0/16',
    iptables: 'iptables',
    wrongGateway: 'ip route replace default via 198.51.100.1',
    behindNat: '198.51.100.22',
    ofClients: '198.18.0.0/15 via 192.0.2.1',
    tooBig: '-p icmp --icmp-type fragmentation-needed',
    countErrors: `awk '/^Icmp: [A-Z]/ { for (i = 1; i <= NF; i++) if ($i == "OutDestUnreachs") at = i } /^Icmp: [0-9]/ { print $at }' /proc/net/snmp`,
    tunnelMtu: 1480,
  },
  {
    name: 'IPv6',
    vip: '[2001:db8::10]',
    clients: '2001:db8:c::%d:%d',
    forged: '2001:db8:c:1::%d:%d',
    forgedNetwork: '2001:db8:c:1::/64',
    iptables: 'ip6tables-legacy',
    wrongGateway: 'ip route replace ::/0 via 2001:db8:1::1',
    behindNat: '2001:db8:1::22',
    ofClients: '2001:db8:c::/48 via 2001:db8::1',
    tooBig: '-p icmpv6 --icmpv6-type packet-too-big',
    countErrors: `awk '/^Icmp6OutPktTooBigs/ { print $2 }' /proc/net/snmp6`,
    tunnelMtu: 1460,
  },
] as const

const timeout: number = 600_000

function start(guest: Guest): Promise<Cluster> {
  return startCluster(guest, shape)
}

/**
 * Eight programs send a request a second, each time from another address. They note the exit codes of curl in /run/codes.
 * @param toAddress the format of printf that makes an address of two numbers
 * @param options lines for the configuration of curl
 */
async function startClients(
  cluster: Cluster,
  toAddress: string,
  url: string,
  options: string,
): Promise<void> {
  const request: string = `globoff
silent
output /dev/null
write-out "%%{stderr}%%{exitcode}\\\\n"
${options}
url ${url}
interface ${toAddress}
next
`
  await cluster.host('client').shell(`: >/run/codes
for program in 1 2 3 4 5 6 7 8; do
  for each in $(seq 1 250); do printf '${request}' $program $each; done | sed '$d' >/run/requests-$program
  curl --rate 1/s --config /run/requests-$program >/dev/null 2>>/run/codes &
  echo $! >>/run/clients.pid
done`)
}

const stopClients: Work = { client: 'kill $(cat /run/clients.pid)' }
/** All addresses of the client share what it has learnt about the MTU, but new clients would not know it. */
const forgetMtu: Work = {
  client: 'while sleep 0.5; do ip route flush cache; ip -6 route flush cache; done >/dev/null 2>&1 &',
}
const count = { served: 'grep -cx 0 /run/codes', timedOut: 'grep -cx 28 /run/codes' } as const

async function waitForCount(cluster: Cluster, host: string, command: string, least: number): Promise<void> {
  const read = async (): Promise<number> => Number(await cluster.host(host).shell(`${command} || :`))
  await until(`${least} of ${command}`, async () => ((await read()) >= least ? true : undefined), 120)
}

async function check(cluster: Cluster, user?: 'nobody'): Promise<string> {
  const { stdout } = await cluster.host('lvs1').run(['check_lvs_director', '-t', '40', '--no-ping'], { user })
  return stdout
}

async function expectQuiet(cluster: Cluster): Promise<void> {
  for (const user of ['nobody', 'nobody', undefined] as const)
    expect(await check(cluster, user)).toMatch(/^LVS DIRECTOR OK/)
}

need('lab', 'binaries')('the director believes its kernel', () => {
  describe.each(families)('$name', family => {
    const { vip, clients, forged, iptables, behindNat } = family
    const withoutVip: Work = { web1: `ip address del ${vip.replace(/[[\]]/g, '')} dev lo` }

    test.each([
      { method: 'DR', port: 80, cause: withoutVip, words: 'stay half-open' },
      { method: 'TUN', port: 81, cause: withoutVip, words: 'stay half-open' },
      {
        method: 'NAT',
        port: 82,
        cause: { web2: family.wrongGateway },
        words: `route back from ${behindNat}`,
      },
    ])(
      '$method: a flood is quiet, but clients that never get an answer are not',
      { timeout },
      async scene => {
        await using guest = await bootGuest()
        const cluster: Cluster = await start(guest)
        const url: string = `http://${vip}:${scene.port}/`
        await perform(cluster, { client: `${iptables} -A INPUT -p tcp -d ${family.forgedNetwork} -j DROP` })
        await startClients(cluster, forged, url, 'max-time 0.5')
        await waitForCount(cluster, 'lvs1', 'grep -c SYN_RECV /proc/net/ip_vs_conn', 30)
        await expectQuiet(cluster)

        await perform(cluster, { ...stopClients, ...scene.cause })
        await startClients(cluster, clients, url, 'max-time 5')
        await waitForCount(cluster, 'client', count.timedOut, 16)
        const text: string = await check(cluster, 'nobody')
        expect(text).toContain(`CRITICAL - no client of ${vip}:${scene.port} gets an answer`)
        expect(text).toContain(scene.words)
      },
    )

    test('an ordinary user tells a flood from broken NAT, beside NAT that works', { timeout }, async () => {
      await using guest = await bootGuest()
      const cluster: Cluster = await start(guest)
      await perform(cluster, { client: `${iptables} -A INPUT -p tcp -d ${family.forgedNetwork} -j DROP` })
      await startClients(cluster, clients, `http://${vip}:83/`, 'max-time 5\nhead')
      await waitForCount(cluster, 'client', count.served, 30)
      await startClients(cluster, forged, `http://${vip}:82/`, 'max-time 0.5')
      await waitForCount(cluster, 'lvs1', 'grep -c SYN_RECV /proc/net/ip_vs_conn', 30)
      await expectQuiet(cluster)

      // The director's own connections still work, so only the counters show the fault.
      const [network] = family.ofClients.split(' ')
      await perform(cluster, { web2: `${iptables} -A OUTPUT -p tcp --sport 82 -d ${network} -j DROP` })
      await startClients(cluster, clients, `http://${vip}:82/`, 'max-time 0.5')
      await waitForCount(cluster, 'client', count.timedOut, 60)
      expect(await check(cluster, 'nobody')).toContain(`CRITICAL - no client of ${vip}:82 gets an answer`)
    })

    const upload: string = `max-time 4\ncookie id=${'0'.repeat(1_800)}`
    const ofRouter: Work = { router: `${iptables} -A FORWARD ${family.tooBig} -j DROP` }
    test.each([
      {
        way: 'a tunnel',
        port: 81,
        options: upload,
        narrow: undefined,
        cause: ofRouter,
        words: new RegExp(`uploads to .* MTU of the tunnel to .* \\(${family.tunnelMtu}\\)`),
      },
      {
        way: 'the route to a real server behind NAT',
        port: 82,
        options: upload,
        narrow: { lvs1: `ip route add ${behindNat} dev eth1 mtu 1400` },
        cause: ofRouter,
        words: /uploads to .* MTU of the route to .* \(1400\)/,
      },
      {
        way: 'the route to the clients of NAT',
        port: 83,
        options: 'max-time 4',
        narrow: { lvs1: `ip route add ${family.ofClients} mtu 1400` },
        cause: { web2: `${iptables} -A INPUT ${family.tooBig} -j DROP` },
        words: /downloads from .* MTU of the route to .* \(1400\)/,
      },
    ])('$way: discovery of the MTU is quiet, until its errors get lost', { timeout }, async scene => {
      await using guest = await bootGuest()
      const cluster: Cluster = await start(guest)
      await perform(cluster, { ...scene.narrow, ...forgetMtu })
      await startClients(cluster, clients, `http://${vip}:${scene.port}/`, scene.options)
      await waitForCount(cluster, 'client', count.served, 20)
      await waitForCount(cluster, 'lvs1', family.countErrors, 15)
      await expectQuiet(cluster)

      await perform(cluster, { ...scene.cause, client: ': >/run/codes' })
      // The first eight requests repeat their packets in step, so the check could watch during a pause of all of them.
      await waitForCount(cluster, 'client', count.timedOut, 16)
      const text: string = await check(cluster, 'nobody')
      expect(text).toMatch(/^LVS DIRECTOR CRITICAL/)
      expect(text).toMatch(scene.words)
    })
  })
})
