import { chmodSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { type NamespaceHost, namespaces } from '../../support/hosts/namespaces.ts'
import { Network } from '../../support/hosts/network.ts'
import { goodConfig } from '../../support/keepalived-config.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { problemsOf } from '../../support/verdict.ts'

need(
  'root',
  'netns',
  'ip',
  'ping',
  'binaries',
)('behind a real router', () => {
  const folder = makeDirectory()
  const network = new Network(namespaces, {
    director: { links: [{ addresses: ['192.0.2.2/24'] }], ip: ['route add default via 192.0.2.254'] },
    router: {
      links: [{ addresses: ['192.0.2.254/24'] }, { segment: 'far', addresses: ['203.0.113.254/24'] }],
      sysctls: ['net.ipv4.ip_forward=1'],
      // An address of the next hop itself, as hosts that speak BGP have it.
      ip: ['address add 198.51.100.254/32 dev lo'],
    },
    far: {
      links: [{ segment: 'far', addresses: ['203.0.113.5/24'] }],
      ip: ['route add default via 203.0.113.254'],
    },
  })
  let director: NamespaceHost
  const config = (address: string) =>
    folder.write('keepalived.conf', goodConfig.replace('real_server 192.0.2.11', `real_server ${address}`))

  beforeAll(async () => {
    chmodSync(folder.path, 0o755)
    director = (await network.bootAll({ isolate: 'network' })).director
  })
  afterAll(async () => {
    await network[Symbol.asyncDispose]()
    folder[Symbol.dispose]()
  })

  async function see(address: string) {
    const argv = ['--config', config(address), '--no-log', '--output', 'json']
    // The check must not find the keepalived of another test.
    const inside = [...director.enter, 'unshare', '--pid', '--fork', '--mount-proc']
    const { stdout } = await runBinary('check_lvs_director', argv, { inside, user: 'nobody' })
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
