import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'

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

/** The output of a check. It needs less than 200 MB, and so does each program that it runs. */
async function measure(
  host: Host,
  name: 'check_lvs_realserver' | 'check_lvs_director',
  argv: readonly string[],
  before: readonly string[] = [],
): Promise<string> {
  const inside = [...host.enter, 'time', '-qf', '%M %U %S', ...before]
  const { stdout, stderr } = await runBinary(name, [...argv, '--firewall', '-t', '100'], {
    inside,
    seconds: 110,
  })
  const [kilobytes = Number.NaN, user = 0, system = 0] = stderr.split(' ').map(Number)
  expect(kilobytes / 1000, stderr).toBeLessThan(200)
  // Far above the usual two seconds, so that a slow machine passes. Quadratic work needs more.
  expect(user + system, stderr).toBeLessThan(15)
  return stdout
}

async function check(host: Host, ...before: readonly string[]): Promise<string> {
  const argv = ['--vip', vips[4], '--vip', vips[6], '-p', '80']
  const stdout = await measure(host, 'check_lvs_realserver', argv, before)
  expect(stdout).toMatch(/^LVS REALSERVER /)
  return stdout
}

const plainlyOk = /^LVS REALSERVER OK (?!.*not checked)/s

/** As fail2ban makes them. */
const bans = (count: number) => `*filter\n:f2b - [0:0]\n-A INPUT -p tcp -m multiport --dports 22,80 -j f2b
${repeat(count, bytes => `-A f2b -s 10.${bytes}.7 -j REJECT`)}\nCOMMIT`

/** As kube-proxy makes them: 8 rules in 3 chains for a service with two pods. */
function kubernetes(services: number): string {
  const chains = repeat(services, (_, at) => `:SVC-${at} - [0:0]\n:SEP-${at}-0 - [0:0]\n:SEP-${at}-1 - [0:0]`)
  const rules = repeat(services, (bytes, at) => {
    const comment = `-m comment --comment "namespace/service-${at}:http cluster IP"`
    const service = `-d 10.96.${bytes} -p tcp ${comment} -m tcp --dport 80`
    const pod = (number: number, chance: string) => `-A SVC-${at} ${comment} ${chance} -j SEP-${at}-${number}
-A SEP-${at}-${number} -s 10.${number}.${bytes} ${comment} -j MASQ
-A SEP-${at}-${number} -p tcp ${comment} -j DNAT --to-destination 10.${number}.${bytes}:8080`
    return `-A SERVICES ${service} -j SVC-${at}\n-A SVC-${at} ! -s 10.0.0.0/15 ${service} -j MASQ
${pod(0, '-m statistic --mode random --probability 0.5')}\n${pod(1, '')}`
  })
  return `*nat\n:SERVICES - [0:0]\n:MASQ - [0:0]\n${chains}\n-A PREROUTING -j SERVICES\n-A OUTPUT -j SERVICES
-A MASQ -j MARK --set-xmark 0x4000/0x4000\n${rules}\nCOMMIT`
}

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

  test('50,000 rules of kube-proxy, also on a director with a firewall mark', slow, async () => {
    await using host = await makeRealServer()
    await load(host, 'iptables-nft-restore', kubernetes(6_250))
    await host.shell(`iptables-nft -t nat -N OWN; iptables-nft -t nat -A SERVICES -d ${vips[4]} -j OWN
      iptables-nft -t nat -A OWN -p tcp --dport 80 -j REDIRECT --to-ports 81`)
    expect(await check(host)).toMatch(/^LVS REALSERVER CRITICAL .*nat OWN .*--to-ports 81/s)
    const config = 'virtual_server fwmark 7 {\n lb_kind DR\n real_server 192.0.2.22 80 {\n }\n}\n'
    writeFileSync(host.path('/run/marked.conf'), config)
    const output = await measure(host, 'check_lvs_director', ['-f', '/run/marked.conf'])
    // keepalived does not run.
    expect(output).toMatch(/^LVS DIRECTOR CRITICAL /)
  })

  test('25,000 bans that nft itself must print', slow, async () => {
    await using host = await makeRealServer()
    await load(
      host,
      'nft -f -',
      `table inet filter {\nchain input { type filter hook input priority 0
      ${repeat(25_000, bytes => `ip saddr 10.${bytes}.7 counter drop`)}\ntcp dport 80 drop\n}\n}`,
    )
    expect(await check(host)).toMatch(/^LVS REALSERVER CRITICAL .*nft inet filter input handle/)
  })

  test('the sudoers file of 0.10.0 still works, and sudo logs no refusal', slow, async () => {
    await using host = await makeRealServer()
    await load(host, 'iptables-nft-restore', bans(4_000))
    await host.shell(`nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; }'
      nft add rule inet wall in tcp dport 80 drop; mount -t tmpfs -o mode=755 none /etc/sudoers.d`)
    const old = readFileSync(`${import.meta.dirname}/../../fixtures/releases/0.10.0/sudoers/lvs-shop`, 'utf8')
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
