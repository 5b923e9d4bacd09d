import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { makeLan, secondVips, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { ask } from '../../support/verdict.ts'
import { untilBound, vrrpConfig } from '../../support/vrrp.ts'

const configOf = (virtualRouterId: number, ...addresses: string[]) =>
  vrrpConfig({ state: 'MASTER', priority: 255, virtualRouterId, addresses })
const usual = '/etc/keepalived/keepalived.conf'
const [first, second] = ['/etc/keepalived/first.conf', '/etc/keepalived/second.conf']
const ownPidFiles = (name: string) => `-p /run/${name}.pid -r /run/${name}-vrrp.pid`
const askDirector = (host: Host, ...argv: string[]) => ask(host, 'check_lvs_director', ['--no-log', ...argv])

async function stop(host: Host, pidFile: string): Promise<void> {
  const pid = (await host.shell(`cat ${pidFile}; kill $(cat ${pidFile})`)).trim()
  await until('keepalived to end', async () =>
    (await host.run(['grep', '-q', 'keepalived', `/proc/${pid}/cmdline`])).exitCode === 0 ? undefined : true,
  )
}

need(...sceneNeeds)('a keepalived with --use-file', () => {
  test.concurrent('the checks take its file and its id, also after it has stopped', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    writeFileSync(d1.path(first), configOf(51, `@a ${vips[4]}`, '@b 192.0.2.99'))
    writeFileSync(d1.path(second), `instance two\n${configOf(61, secondVips[4])}`)
    await d1.shell(`keepalived --use-file=${first} -i a ${ownPidFiles('first')}`)
    await untilBound(true, [vips[4]], d1)
    const [director, config, drift, conflict, status] = await Promise.all([
      askDirector(d1),
      ask(d1, 'check_keepalived_config'),
      ask(d1, 'check_ipvs_drift'),
      ask(d1, 'check_vip_conflict', ['--config', usual]),
      d1.check('lvs-checks', ['status', '-t', '30'], { seconds: 40 }),
    ])
    expectVerdict(director, { state: 'OK', names: ['VI_1 MASTER', first] })
    expectVerdict(config, { state: 'OK', names: [first] })
    expect(drift.facts).toMatchObject({ config: first, expected: { value: { configId: 'a' } } })
    expectVerdict(conflict, { state: 'UNKNOWN', rule: 'nothing-to-ask', hint: `--config ${first}` })
    expect(status.stdout).toContain(vips[4])
    expect(status.stdout).not.toContain('192.0.2.99')

    writeFileSync(d1.path(usual), configOf(51, vips[4]))
    expectVerdict(await askDirector(d1, '--config', usual), { state: 'WARNING', rule: 'config-elsewhere' })

    await d1.shell(`keepalived -f ${second}`)
    await untilBound(true, [secondVips[4]], d1)
    const [any, byFile, byPid] = await Promise.all([
      askDirector(d1),
      askDirector(d1, '--config', second),
      askDirector(d1, '--pid-file', '/run/first.pid'),
    ])
    expectVerdict(any, { state: 'UNKNOWN', rule: 'config-unreadable', names: [first, second] })
    expectVerdict(byFile, { state: 'OK', names: ['VI_1 MASTER'] })
    expectVerdict(byPid, { state: 'OK', names: [first] })

    await Promise.all([stop(d1, '/run/first.pid'), stop(d1, '/run/keepalived/keepalived_two.pid')])
    await d1.shell(`cp ${usual} ${usual}.rpmsave; keepalived -f ${usual}.rpmsave`)
    await untilBound(true, [vips[4]], d1)
    expectVerdict(await askDirector(d1), { state: 'WARNING', rule: 'config-elsewhere', names: ['.rpmsave'] })

    await stop(d1, '/run/keepalived.pid')
    await d1.shell(`echo 'DAEMON_ARGS="-f ${first} -i a"' > /run/options
      mount --bind /run/options /etc/default/keepalived`)
    const stopped = await askDirector(d1)
    expectVerdict(stopped, { state: 'CRITICAL', rule: 'keepalived-not-running' })
    expect(stopped.facts).toMatchObject({ local: { config: first, expected: { value: { configId: 'a' } } } })
  })

  test.concurrent('in a network namespace, with a relative path, and as a process of a user', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await d1.shell(`ip netns add red
      ip -n red link add red0 type veth peer name red1
      ip -n red address add 192.0.2.7/24 dev red0
      ip -n red link set red0 up
      ip -n red link set red1 up`)
    const config = configOf(51, vips[4]).replace('eth0', 'red0')
    const untilMaster = () =>
      until('the VIP', async () => (await d1.shell('ip -n red address')).includes(vips[4]) || undefined)
    const asRoot = { user: undefined }

    writeFileSync(d1.path(first), `net_namespace red\n${config}`)
    await d1.shell(`keepalived -f ${first} ${ownPidFiles('first')}`)
    await untilMaster()
    expectVerdict(await askDirector(d1), { state: 'OK', names: ['VI_1 MASTER', first] })
    await stop(d1, '/run/first.pid')

    writeFileSync(d1.path(second), config)
    await d1.shell('cd /etc/keepalived; keepalived -s red -f second.conf')
    await untilMaster()
    expectVerdict(await ask(d1, 'check_keepalived_config', [], asRoot), { state: 'OK', names: [second] })
    const asUser = await ask(d1, 'check_keepalived_config')
    expectVerdict(asUser, { state: 'UNKNOWN', rule: 'config-unreadable', names: ['relative path'] })
    await stop(d1, '/run/keepalived/red/keepalived.pid')

    // Its process id may be in a stale pid file.
    await d1.shell(`echo confidential > /run/secret; chmod 600 /run/secret
      setpriv --reuid 65534 bash --norc -c 'exec -a keepalived tail -f /run/secret /dev/null' >/dev/null 2>&1 &
      echo $! > /run/keepalived.pid
      until grep -q '^keepalived' /proc/$!/cmdline; do sleep 0.05; done`)
    const misled = await ask(d1, 'check_keepalived_config', [], asRoot)
    expectVerdict(misled, { state: 'UNKNOWN', rule: 'config-missing', names: [usual] })
  })
})
