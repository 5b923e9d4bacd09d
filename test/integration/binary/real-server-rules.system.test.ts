import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdtempSync, rmSync } from 'node:fs'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { spawnOn } from '../../support/hosts/host.ts'
import { type NamespaceHost, namespaces } from '../../support/hosts/namespaces.ts'
import { Network } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'

// Rules of the packet filter replace the VIP, its port or the ARP settings. A neighbour shows what they really do.

const vip = '192.0.2.10'
const nat = `iptables -t nat -A PREROUTING -p tcp -d ${vip}`
const quietArp = 'sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2'
const onLo = `${quietArp}; ip address add ${vip} dev lo`
const nft = (table: string, chain: string, rule: string): string =>
  `nft 'add table ${table}; add chain ${table} c { ${chain}; }; add rule ${table} c ${rule}'`

/** The service listens on port 8080. */
const setups: Readonly<Record<string, readonly [script: string, port: number, asRoot: RegExp]>> = {
  REDIRECT: [`${nat} --dport 8080 -j REDIRECT`, 8080, /OK - .* redirected by iptables/],
  'REDIRECT to another port, with the VIP on lo': [
    `${onLo}; ${nat} --dport 80 -j REDIRECT --to-ports 8080`,
    80,
    /OK - .* port 8080 open/,
  ],
  'DNAT of nft': [
    nft(
      'ip t',
      'type nat hook prerouting priority -100',
      `ip daddr ${vip} tcp dport 80 dnat to 192.0.2.21:8080`,
    ),
    80,
    /OK - .* redirected by nft .* port 8080 open/,
  ],
  'the family arp of nft': [
    `${nft('arp t', 'type filter hook output priority 0', `arp saddr ip ${vip} arp saddr ip set 192.0.2.21`)}; ip address add ${vip} dev eth0`,
    8080,
    /OK - .* on eth0, .* no ARP answers/,
  ],
}

const reset = `nft flush ruleset; iptables -t nat -F; ip address flush to ${vip}; ip route flush table main type local
sysctl -qw net.ipv4.conf.all.arp_ignore=0 net.ipv4.conf.all.arp_announce=0`

need(
  'root',
  'netns',
  'ip',
  'setpriv',
  'nft',
  'iptables',
)('a real server with rules', () => {
  let real: NamespaceHost
  let neighbour: NamespaceHost
  let service: ChildProcess
  const network = new Network(namespaces, { real: '192.0.2.21', neighbour: '192.0.2.1' })
  beforeAll(async () => {
    ;({ real, neighbour } = await network.bootAll({ isolate: 'network' }))
    // It sends to the MAC address of the real server, as a director does.
    await neighbour.shell(`ip route add ${vip} via 192.0.2.21`)
    const script =
      "require('dgram').createSocket('udp4').bind(5300); require('net').createServer(each => each.on('error', () => {}).end()).listen(8080, '0.0.0.0', () => console.log())"
    service = spawnOn(real, [process.execPath, '-e', script], { stdio: ['ignore', 'pipe', 'inherit'] })
    if (service.stdout !== null) await once(service.stdout, 'data')
  })
  let store: string
  beforeEach(() => {
    store = mkdtempSync('/var/tmp/real-server-rules-')
    chownSync(store, 65_534, 65_534)
    return () => rmSync(store, { recursive: true })
  })
  afterAll(async () => {
    service.kill('SIGKILL')
    await network[Symbol.asyncDispose]()
  })

  async function check(port: number | string, user?: 'nobody', ...more: string[]): Promise<string> {
    const argv = ['--vip', vip, '-p', String(port), '-w', '99', '-c', '99', ...more]
    const inside = [...real.enter, 'env', `LVS_CHECKS_CACHE=${store}`]
    return (await runBinary('check_lvs_realserver', argv, { inside, user })).stdout
  }

  test.for(Object.entries(setups))(
    '%s serves clients, and is no outage',
    async ([, [script, port, asRoot]]) => {
      await real.shell(`${reset}; ${script}`)
      await neighbour.shell(`timeout 5 bash -c ': </dev/tcp/${vip}/${port}'`)
      const [root, nobody] = await Promise.all([check(port), check(port, 'nobody')])
      expect(root).toMatch(asRoot)
      expect(nobody).toMatch(/^LVS REALSERVER UNKNOWN - .* unless /)
      const declaration: string[] = /--assume-rule \S+/.exec(nobody)?.[0].split(' ') ?? []
      expect(await check(port, 'nobody', ...declaration)).toMatch(/^LVS REALSERVER OK - .*not checked/)
    },
  )

  test('a local route in the main table replaces the VIP, but not the ARP settings', async () => {
    await real.shell(`${reset}; ip route add local ${vip} dev lo table main`)
    await neighbour.shell(`timeout 5 bash -c ': </dev/tcp/${vip}/8080'`)
    expect(await check(8080)).toMatch(/CRITICAL - eth0 answers ARP/)
    await real.shell(quietArp)
    expect(await check(8080)).toMatch(/OK - .* covered by the local route/)
  })

  test('a stateful firewall does not excuse a VIP that an earlier run has seen', async () => {
    const stateful = nft('inet t', 'type filter hook input priority 0', 'ct state established accept')
    await real.shell(`${reset}; ${onLo}; ${stateful}`)
    expect(await check(8080, 'nobody')).toMatch(/^LVS REALSERVER OK/)
    await real.shell(`${reset}; ${stateful}`)
    expect(await check(8080, 'nobody')).toMatch(/CRITICAL - VIP 192.0.2.10 is missing/)
  })

  test('a declaration does not count if the check has read the rules', async () => {
    await real.shell(reset)
    expect(await check(8080, undefined, '--assume-rule', 'redirect')).toMatch(/CRITICAL - VIP .* is missing/)
  })

  test.for(['--sport 1024:65535', '! -s 198.51.100.7'])(
    'a rule that sends the clients with %s to a closed port is a fault',
    async clients => {
      await real.shell(`${reset}; ${onLo}; ${nat} ${clients} --dport 8080 -j REDIRECT --to-ports 8000`)
      await expect(neighbour.shell(`timeout 5 bash -c ': </dev/tcp/${vip}/8080'`)).rejects.toThrow()
      expect(await check(8080)).toMatch(/CRITICAL - the firewall sends port 8080 .*:8000, which refuses/)
    },
  )

  test('a rule that sends UDP to a closed port is a fault, and an OK names an open one', async () => {
    const rule = `${nat.replace('tcp', 'udp')} --dport 5300 -j REDIRECT --to-ports`
    await real.shell(`${reset}; ${onLo}; ${rule} 5301`)
    expect(await check('5300/udp')).toMatch(/CRITICAL - the firewall sends .*:5301\/udp, which refuses/)
    await real.shell(`${reset}; ${onLo}; ${rule} 5300`)
    expect(await check('5300/udp')).toMatch(/OK - .* the firewall sends .* to port 5300/)
  })

  test('each next hop of the default route must be a director', async () => {
    const route = 'default nexthop via 192.0.2.1 nexthop via 192.0.2.2'
    await real.shell(`${reset}; ip route add ${route}`)
    onTestFinished(async () => void (await real.shell(`ip route del ${route}`)))
    const behindNat = ['--method', 'NAT', '--gateway', '192.0.2.2']
    expect(await check(8080, undefined, ...behindNat)).toMatch(/a next hop of .* leads to 192.0.2.1 /)
    expect(await check(8080, undefined, ...behindNat, '--gateway', '192.0.2.1')).toMatch(/^LVS REALSERVER OK/)
  })

  test('a rule for another port does not replace the VIP', async () => {
    await real.shell(`${reset}; ${nat} --dport 443 -j REDIRECT`)
    expect(await check(8080)).toMatch(/CRITICAL - VIP 192.0.2.10 is missing/)
  })

  test('a rule that leads to a closed port is not the fault', async () => {
    await real.shell(`${reset}; ${nat} --dport 80 -j REDIRECT --to-ports 8000`)
    const output = await check(80)
    expect(output).toMatch(/CRITICAL - nothing listens on port 8000 of 192.0.2.21/)
    expect(output).not.toContain('Remove')
  })
})
