import { afterAll, beforeAll, expect, test } from 'vitest'
import { hosts, type Lan, makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import { ask } from '../../support/verdict.ts'

need(
  'netns',
  'nft',
  'busybox',
  'binaries',
)('a connection that fails is explained by its cause', () => {
  let lan: Lan
  beforeAll(async () => {
    lan = await makeLan()
    await lan.m.shell(`ip route add unreachable 203.0.113.1
      ip route add prohibit 203.0.113.2
      ip route add blackhole 203.0.113.3`)
    await lan.x.shell(`ip address add fe80::66/64 dev eth0 nodad
      nft 'add table inet wall; add chain inet wall input { type filter hook input priority 0; }'
      nft 'add rule inet wall input tcp dport 82 drop'
      nft 'add rule inet wall input tcp dport 83 reject with icmpx admin-prohibited'
      nft 'add rule inet wall input tcp dport 84 reject with icmpx no-route'
      busybox httpd -f -p 80 -h /run > /dev/null 2>&1 &`)
    await until(
      'the web server',
      async () => (await lan.x.run(['ss', '-Hltn'])).stdout.includes(':80') || undefined,
    )
  })
  afterAll(() => lan[Symbol.asyncDispose]())

  test.concurrent.each([
    [hosts.x[4], 80, 'accepts a connection'],
    [hosts.x[6], 80, 'accepts a connection'],
    ['fe80::66%eth0', 80, 'accepts a connection'],
    [hosts.x[4], 81, 'connection refused'],
    [hosts.x[4], 82, 'no answer'],
    [hosts.x[6], 83, 'a router or firewall on the path forbids'],
    [hosts.x[6], 84, 'a router has no route'],
    ['198.51.100.1', 80, 'this host has no route'],
    ['203.0.113.1', 80, 'no route to host'],
    ['203.0.113.2', 80, 'this host forbids'],
    ['203.0.113.3', 80, 'blackhole route'],
  ])('%s, port %i: %s', async (address, port, words) => {
    const { facts } = await ask(lan.m, 'check_vip_service', [
      '--tcp',
      '-H',
      address,
      '-p',
      `${port}`,
      '-t',
      '4',
    ])
    const [{ trouble, connection }] = Object(facts).vip
    expect(trouble?.text ?? `accepts a connection at ${connection.address}`).toContain(words)
  })
})
