import { expect, test } from 'vitest'
import { hosts, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { type Expected, expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { ask } from '../../support/verdict.ts'

/** A change after which a client gets no answer from the real server, although its service runs. */
interface Fault {
  readonly title: string
  readonly cause: string
  readonly expected: Expected
  /** The command in the hint that fixes it. */
  readonly fix: RegExp
}

const client = hosts.m[4]
const faults: readonly Fault[] = [
  {
    title: 'a ban',
    cause: `ip route add blackhole ${client}`,
    expected: { state: 'CRITICAL', rule: 'no-route-back', names: [client, 'blackhole'] },
    fix: /ip route del blackhole \S+/,
  },
  {
    title: 'a bridge with the network of the clients, and strict rp_filter',
    cause: `ip link add docker0 type bridge
      ip link set docker0 up
      ip route add 192.0.2.64/26 dev docker0
      sysctl -qw net.ipv4.conf.eth0.rp_filter=1`,
    expected: { state: 'CRITICAL', rule: 'rp-filter', names: [client, 'eth0', 'docker0'] },
    fix: /ip route del \S+ dev docker0/,
  },
  {
    title: 'the VIP on lo with the prefix length of the network',
    cause: `ip address del ${vips[4]}/32 dev lo
      ip address add ${vips[4]}/24 dev lo`,
    expected: { state: 'CRITICAL', rule: 'vip-netmask', names: [vips[4], client] },
    fix: /ip address add .*/,
  },
  {
    title: 'policy routing',
    cause: `ip route add default via 192.0.2.254 table 100
      ip rule add from ${vips[4]} table 100`,
    expected: { state: 'CRITICAL', rule: 'no-route-back', names: [client, '192.0.2.254'] },
    // The hint only shows the way to the rule.
    fix: /^$/,
  },
]

need(...sceneNeeds)('a real server', () => {
  test('its answers do not reach a client: the check names the cause, and its hint fixes it', async () => {
    await using lan = await makeLan()
    const { r1, m } = lan
    await r1.shell('echo OK >/run/index.html; busybox httpd -p 80 -h /run')
    // As a director forwards with DR.
    await m.shell(`ip route add ${vips[4]} via ${hosts.r1[4]}`)
    const hasAnswer = async () =>
      (await m.run(['timeout', '2', 'busybox', 'wget', '-q', '-O', '-', `http://${vips[4]}/`])).stdout ===
      'OK\n'
    const look = () => ask(r1, 'check_lvs_realserver', ['--vip', vips[4], '-p', '80'])
    expect(await hasAnswer()).toBe(true)
    expectVerdict(await look(), { state: 'OK' })
    for (const { title, cause, expected, fix } of faults) {
      await r1.shell(cause)
      expect(await hasAnswer(), title).toBe(false)
      const seen = await look()
      expectVerdict(seen, expected)
      const command = fix.exec(seen.problems[0]?.actions?.[0]?.command ?? '')?.[0]
      await r1.shell(command ?? `ip rule del from ${vips[4]} table 100`)
      expect(await hasAnswer(), `${title}: ${command}`).toBe(true)
    }
    // A ban of a host that has never been a client.
    await r1.shell(`ip route add blackhole ${hosts.x[4]}`)
    expectVerdict(await look(), { state: 'OK' })
  })
})
