import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import { startDaemon } from '../../../integration/monitoring-systems/daemon.ts'
import { builtChecks } from '../../../integration/monitoring-systems/nagios.ts'
import { makeScene, type Scene } from '../../../integration/monitoring-systems/scene.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { vips } from '../../../support/lan.ts'
import { need } from '../../../support/need.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'
import { untilBound } from '../../../support/vrrp.ts'

const program = join(builtChecks, 'lvs-checks')

need(
  'nrpe',
  'netns',
  'keepalived',
  'arping',
  'ndisc6',
  'busybox',
  'binaries',
  'reachable',
)('lvs-checks status, with real agents', () => {
  let scene: Scene
  beforeAll(async () => {
    scene = await makeScene()
  })
  afterAll(() => scene[Symbol.asyncDispose]())
  const ask = (host: Host, ...words: string[]) => host.run([program, 'status', ...words])

  test.concurrent('finds the checks of a real server by its VIPs, and says so if a host has none', async () => {
    expect((await ask(scene.lan.r1)).stdout).toMatch(
      /^r1 is OK: .*\n\nclients\n.*VIP 192.0.2.10, 2001:db8::10/,
    )
    expect((await ask(scene.lan.x)).stdout).toMatch(
      /^x is UNKNOWN: this host is neither a director nor a real server/,
    )
  })

  test.concurrent('with only --call there is nothing to draw', async () => {
    const { stdout } = await ask(scene.lan.x, '--call', `check_vip_ping -p 1 ${vips[4]}`)
    expect(stdout).toBe('x is OK: 1 check found no problem\n')
  })

  test.concurrent('a monitoring host without routes blames neither a director nor a real server', async () => {
    const alone = ['unshare', '--net', program, 'status', '--site', scene.siteFile, '--output', 'json']
    const { exitCode, stdout } = await scene.lan.m.run(alone)
    const states = JSON.parse(stdout).facts.reports.map(({ state }: Report) => state)
    expect(new Set(states).difference(new Set(['OK']))).toEqual(new Set(['UNKNOWN']))
    expect(exitCode).toBe(3)
  })

  test.concurrent('--every writes the page again and again, and ends cleanly', async () => {
    using folder = makeDirectory()
    const page = join(folder.path, 'lvs.html')
    const read = () => (existsSync(page) ? readFileSync(page, 'utf8') : undefined)
    await using daemon = await startDaemon(
      [program, 'status', '--site', scene.siteFile, '--html', page, '--every', '1s'],
      {
        folder: folder.path,
        host: scene.lan.m,
        ready: () => read() !== undefined || undefined,
      },
    )
    const first = read()
    expect(first).toMatch(
      /Connections are accepted.*d1 holds 2 VIPs, and 2 services accept connections on 1 real server/s,
    )
    expect(first).toMatch(/If one thing fails.*d1 dies.*The last \d.*class="master" style.*d1 took the VIPs/s)
    await until('the next page', () => read()?.includes(' runs since ') || undefined, 20)
    daemon.signal('SIGTERM')
    await until('its end', () => !daemon.isRunning() || undefined)
    expect(readdirSync(folder.path).toSorted()).toEqual(['lvs.html', 'printed.txt'])
  }, 60_000)

  test('--since tells a failover from the logs of both directors', async () => {
    await scene.keepalived.d1.stop()
    await untilBound(true, Object.values(vips), scene.lan.d2)
    const { stdout } = await ask(scene.lan.m, '--site', scene.siteFile, '--since', '10m')
    expect(stdout).toMatch(/d1 {2}no keepalived .* d2 {2}MASTER/)
    expect(stdout).toMatch(/^[\d: -]+ d1 took the VIPs$/m)
    expect(stdout).toMatch(/^[\d: -]+ d1: keepalived stopped$/m)
    expect(stdout).toMatch(/^[\d: -]+ the VIPs moved to d2$/m)
  })

  test('an agent that is stopped is UNKNOWN, and a host that is gone is down, both within the deadline', async () => {
    await scene.agents.r1[Symbol.asyncDispose]()
    await scene.lan.d1.shell('ip link set eth0 down')
    const { exitCode, stdout } = await ask(scene.lan.m, '--site', scene.siteFile, '-t', '12')
    expect(stdout.split('\n').filter(line => /^(shop|fault \d) is /.test(line))).toEqual([
      expect.stringMatching(/^shop is CRITICAL: d1 (?:at \S+ )?is down or cut off/),
      'fault 2 is UNKNOWN: NRPE gets no results from r1: connection refused',
    ])
    expect(exitCode).toBe(2)
  })
})
