import { chmodSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runBinary, runProgram } from '../../support/binary.ts'
import { goodConfig } from '../../support/keepalived-config.ts'
import { need } from '../../support/need.ts'
import { makeNamespace, type Namespace } from '../../support/netns.ts'
import { makeFolder } from '../../support/temporary.ts'
import { problemsOf } from '../../support/verdict.ts'

need(
  'root',
  'netns',
  'ip',
  'ping',
  'binaries',
)('behind a real router', () => {
  const folder = makeFolder()
  const hosts: Namespace[] = []
  let [director, router, far] = [] as unknown as [Namespace, Namespace, Namespace]
  const config = (address: string) =>
    folder.write('keepalived.conf', goodConfig.replace('real_server 192.0.2.11', `real_server ${address}`))

  beforeAll(async () => {
    chmodSync(folder.path, 0o755)
    ;[director, router, far] = [makeNamespace(), makeNamespace(), makeNamespace()]
    hosts.push(director, router, far)
    for (const each of hosts) each.ip('link', 'set', 'lo', 'up')
    director.ip('link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', router.name)
    router.ip('link', 'add', 'eth1', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', far.name)
    director.ip('address', 'add', '192.0.2.2/24', 'dev', 'eth0')
    router.ip('address', 'add', '192.0.2.254/24', 'dev', 'eth0')
    // An address of the next hop itself, as hosts that speak BGP have it.
    router.ip('address', 'add', '198.51.100.254/32', 'dev', 'lo')
    router.ip('address', 'add', '203.0.113.254/24', 'dev', 'eth1')
    far.ip('address', 'add', '203.0.113.5/24', 'dev', 'eth0')
    for (const [host, device] of [
      [director, 'eth0'],
      [router, 'eth0'],
      [router, 'eth1'],
      [far, 'eth0'],
    ] as const)
      host.ip('link', 'set', device, 'up')
    far.ip('route', 'add', 'default', 'via', '203.0.113.254')
    director.ip('route', 'add', 'default', 'via', '192.0.2.254')
    const words = ['sh', '-c', 'echo 1 >/proc/sys/net/ipv4/ip_forward']
    expect(await runProgram(words, { netns: router.name })).toMatchObject({ exitCode: 0 })
  })
  afterAll(() => {
    for (const each of hosts) each[Symbol.dispose]()
    folder[Symbol.dispose]()
  })

  async function see(address: string) {
    const argv = ['--config', config(address), '--no-log', '--output', 'json']
    // The check must not find the keepalived of another test.
    const inside = ['unshare', '--pid', '--fork', '--mount-proc']
    const { stdout } = await runBinary('check_lvs_director', argv, {
      inside,
      netns: director.name,
      user: 'nobody',
    })
    return problemsOf(JSON.parse(stdout).finding).filter(({ rule }) => rule === 'real-server-off-link')
  }

  test('critical: the real server and the router are named', async () => {
    const [problem, ...others] = await see('203.0.113.5')
    expect({ state: problem?.state, others }).toEqual({ state: 'CRITICAL', others: [] })
    for (const name of ['203.0.113.5', '192.0.2.10 80', '192.0.2.254']) expect(problem?.text).toContain(name)
  })
  test('ok: a next hop that is the real server itself, and one on the link', async () => {
    expect(await see('198.51.100.254')).toEqual([])
    expect(await see('192.0.2.254')).toEqual([])
  })
  test('ok: there is no route, which its health check reports', async () => {
    director.ip('route', 'add', 'unreachable', '203.0.113.99/32')
    expect(await see('203.0.113.99')).toEqual([])
  })
})
