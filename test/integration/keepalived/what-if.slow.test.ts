import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  type Design,
  keepalivedConfig,
  keepalivedFile,
  trackProcess,
  vip,
} from '../../lab/topologies/pair/configs.ts'
import { Pair, pairNeeds } from '../../lab/topologies/pair/pair.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'

const weak: Design = { proxy: 'haproxy', script: trackProcess('haproxy', -20) }
const strong: Design = { proxy: 'haproxy' }

const askWhatIf = ({ hosts: { m } }: Pair, words: readonly string[]) =>
  m.run(['lvs-checks', 'what-if', '--site', '/run/shop.yaml', '-t', '50', ...words])

need(...pairNeeds)('what-if in a pair with keepalived and HAProxy', () => {
  test('predicts what then happens', { timeout: 900_000 }, async () => {
    await using pair = await Pair.start(weak)
    const { m, d1 } = pair.hosts
    const whatIf = (...words: string[]) => askWhatIf(pair, words)
    const expectAnswer = async (words: string[], exitCode: number, text: string) =>
      expect(await whatIf(...words)).toMatchObject({ exitCode, stdout: expect.stringContaining(text) })

    await expectAnswer(
      [],
      2,
      `fix it: use weight -60 for chk_haproxy on all directors (d1:${keepalivedFile}:10)`,
    )

    const fixed = keepalivedConfig(strong, 'd1')
    writeFileSync(m.path('/run/new.conf'), fixed)
    await expectAnswer(['--reload', 'd1=/run/new.conf'], 0, 'weight -20 becomes -60')
    writeFileSync(d1.path(keepalivedFile), fixed)
    await pair.reloadKeepalived('d1')
    await expectAnswer(['--reload', 'd1=/run/new.conf'], 0, 'keepalived has loaded /run/new.conf')

    await expectAnswer(['--stop', 'd1', '--planned', 'd2'], 1, 'd2 takes over, although it is in maintenance')

    // A request that is never finished keeps its connection open, and the agent also sees those of the checks.
    await m.shell(
      `for n in 1 2 3; do (printf G; sleep 200) | busybox nc ${vip} 80 >/dev/null 2>&1 & done 2>/dev/null`,
    )
    await until(
      'the connections',
      async () => (await d1.shell('ss -Htn sport = :80')).trim().split('\n').length >= 3 || undefined,
    )
    const [failover] = JSON.parse(
      (await whatIf('--fail', 'd1:chk_haproxy', '--output', 'json')).stdout,
    ).predictions
    expect(failover).toMatchObject({ verdict: 'safe', vips: [{ before: ['d1'], after: ['d2'] }] })
    expect(failover.brokenConnections).toBeGreaterThanOrEqual(3)
    await pair.killProxy('d1')
    await pair.untilHeldBy(['d2'])

    await expectAnswer(['--stop', 'd2'], 2, 'not safe: if you stop d2, d1 takes over, but cannot serve')

    writeFileSync(d1.path(keepalivedFile), fixed.replace('virtual_router_id 51', 'virtual_router_id 15'))
    await expectAnswer(['--reload', 'd1'], 2, `d1 and d2 both have ${vip}`)
    await pair.reloadKeepalived('d1')
    await pair.untilHeldBy(['d1', 'd2'])
  })

  test('knows that a standby in strict mode takes the VIP, but drops its packets', {
    timeout: 900_000,
  }, async () => {
    const edit: Design['edit'] = (config, director) =>
      director === 'd2' ? config.replace('global_defs {', '$&\n  vrrp_strict') : config
    await using pair = await Pair.start({ ...strong, edit })
    const { stdout, exitCode } = await askWhatIf(pair, ['--stop', 'd1'])
    expect(stdout).toContain(`not safe: if you stop d1, d2 takes over, but drops all packets to ${vip}`)
    expect(stdout).toContain('remove vrrp_strict')
    expect(exitCode).toBe(2)
    await pair.stopKeepalived('d1')
    await pair.untilHeldBy(['d2'])
    await pair.untilAnswer(vip, 80, /timeout/)

    const fixed = keepalivedConfig(strong, 'd2')
    writeFileSync(pair.hosts.m.path('/run/new.conf'), fixed)
    const repair = await askWhatIf(pair, ['--reload', 'd2=/run/new.conf'])
    expect(repair.stdout).toMatch(/^cannot tell: if you reload d2, d2 may still drop all packets/)
    expect(repair.stdout).toContain('restart keepalived on d2 instead of the reload')
    writeFileSync(pair.hosts.d2.path(keepalivedFile), fixed)
    await pair.stopKeepalived('d2')
    await pair.startKeepalived('d2')
    await pair.untilServed()
  })
})
