import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runBinary } from '../support/binary.ts'
import { type Host, hideLoad, makeHost } from '../support/host.ts'
import { vips } from '../support/lan.ts'
import { need } from '../support/need.ts'

const repeat = (count: number, make: (bytes: string, at: number) => string) =>
  Array.from({ length: count }, (_, at) => make(`${at >> 8}.${at & 255}`, at)).join('\n')

/** A real server with both VIPs, and a web server. */
async function makeRealServer(): Promise<Host> {
  const host = await makeHost('r1')
  await hideLoad(host)
  await host.shell(`sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
    ip link add eth0 type veth peer name other; ip link set eth0 up; ip link set other up
    ip address add 192.0.2.21/24 dev eth0; ip address add 2001:db8::21/64 dev eth0 nodad
    ip address add ${vips[4]}/32 dev lo; ip address add ${vips[6]}/128 dev lo preferred_lft 0
    ip route add default via 192.0.2.1; ip route add default via 2001:db8::1
    busybox httpd -p 80 -h /run`)
  return host
}

async function load(host: Host, command: string, text: string): Promise<void> {
  expect(await host.run(command.split(' '), { stdin: `${text}\n`, seconds: 120 })).toMatchObject({
    exitCode: 0,
  })
}

/** The output of the check. It needs less than 200 MB, and so does each program that it runs. */
async function check(host: Host, ...before: readonly string[]): Promise<string> {
  const argv = ['--vip', vips[4], '--vip', vips[6], '-p', '80', '--firewall', '-t', '100']
  const inside = [...host.enter, 'time', '-qf', '%M', ...before]
  const { stdout, stderr } = await runBinary('check_lvs_realserver', argv, { inside, seconds: 110 })
  expect(Number(stderr) / 1000, stderr).toBeLessThan(200)
  expect(stdout).toMatch(/^LVS REALSERVER /)
  return stdout
}

const plainlyOk = /^LVS REALSERVER OK (?!.*not checked)/s

/** As fail2ban makes them. */
const bans = (count: number) => `*filter\n:f2b - [0:0]\n-A INPUT -p tcp -m multiport --dports 22,80 -j f2b
${repeat(count, bytes => `-A f2b -s 10.${bytes}.7 -j REJECT`)}\nCOMMIT`

need(
  'netns',
  'binaries',
  'reachable',
  'time',
  'nft',
  'iptables',
  'sudo',
)('a large host', () => {
  const slow = { timeout: 300_000 }

  test('50,000 bans of iptables, beside a table of nft with a set of 50,000', slow, async () => {
    await using host = await makeRealServer()
    await load(host, 'iptables-nft-restore', bans(50_000))
    await load(
      host,
      'nft -f -',
      `table inet filter {
      set banned { type ipv4_addr; elements = {\n${repeat(50_000, bytes => `10.${bytes}.8,`)} }; }
      chain input { type filter hook input priority 0; ip saddr @banned drop; }\n}`,
    )
    expect(await check(host)).toMatch(plainlyOk)
    await host.shell('iptables-nft -A INPUT -p tcp --dport 80 -j DROP')
    expect(await check(host)).toMatch(/^LVS REALSERVER CRITICAL .*--dport 80 -j DROP/)
  })

  test('the sudoers file of 0.10.0 still works, and sudo logs no refusal', slow, async () => {
    await using host = await makeRealServer()
    await load(host, 'iptables-nft-restore', bans(4_000))
    await host.shell(`nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; }'
      nft add rule inet wall in tcp dport 80 drop; mount -t tmpfs -o mode=755 none /etc/sudoers.d`)
    const old = readFileSync(`${import.meta.dirname}/../fixtures/releases/0.10.0/sudoers/lvs-shop`, 'utf8')
    const rules = `Defaults logfile=/run/sudo.log, !fqdn\n${old.replace(/^\S+ ALL=/gm, 'nobody ALL=')}`
    writeFileSync(host.path('/etc/sudoers.d/lvs-checks'), rules, { mode: 0o440 })
    const output = await check(host, 'setpriv', '--reuid=65534', '--regid=65534', '--clear-groups')
    expect(output).toMatch(/^LVS REALSERVER CRITICAL .*nft inet wall in handle/)
    const log = (await host.shell('cat /run/sudo.log')).replace(/\s+/g, ' ')
    expect(log).toContain('nft -j list ruleset')
    expect(log).not.toMatch(/not allowed|password|list (?:chains|table)/)
  })

  test('5,000 interfaces with addresses, and 10,000 routes', slow, async () => {
    await using host = await makeRealServer()
    const pair = (bytes: string, at: number) =>
      `link add a${at} type veth peer name b${at}\naddress add 10.${bytes}.1/24 dev a${at}`
    await load(host, 'ip -batch -', repeat(2_500, pair))
    await load(
      host,
      'ip -batch -',
      repeat(10_000, (_, at) => `route add 2001:db8:1:${at}::/64 via 2001:db8::1`),
    )
    expect(await check(host)).toMatch(plainlyOk)
  })

  test('a packet that meets too many rules is not checked', slow, async () => {
    await using host = await makeRealServer()
    const jumps = (chain: string, next: string) => repeat(400, () => `-A ${chain} -j ${next}`)
    await load(
      host,
      'iptables-nft-restore',
      `*filter\n:a - [0:0]\n:b - [0:0]\n${jumps('INPUT', 'a')}\n${jumps('a', 'b')}\nCOMMIT`,
    )
    expect(await check(host)).toMatch(/not checked.*more than the limit of 100,000 rules/)
  })
})
