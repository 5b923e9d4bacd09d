import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { startNrpe } from '../../integration/monitoring-systems/nrpe.ts'
import type { Host } from '../../support/hosts/host.ts'
import { hosts, makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { logOf, startKeepalived } from '../../support/vrrp.ts'
import { instance, irregularConfig } from './support.ts'

const binaryOf = (name: string) => join(import.meta.dirname, '../../../dist', name)
const words = ['--agent', '--describe']
const included = '/etc/keepalived/conf.d/web.conf'

async function ask(host: Host, ...more: readonly string[]) {
  const { stdout } = await host.check('check_lvs_cluster', [...words, ...more])
  const read = readDescription(stdout) ?? expect.fail(stdout)
  return read.ok ? { ...read.value, ...read.value.model.instances[0] } : read
}

need(...sceneNeeds, 'nrpe')('a director describes itself', () => {
  test.concurrent('with includes and @ID, through an edit, a reload and a stop', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await d1.shell('mkdir /etc/keepalived/conf.d')
    writeFileSync(d1.path(included), instance({ more: '@d1 priority 150\n@d2 priority 90' }))
    const keepalived = await startKeepalived(d1, 'include conf.d/*.conf\n')
    const started = Date.now()
    expect(await ask(d1)).toMatchObject({
      file: '/etc/keepalived/keepalived.conf',
      loaded: 'yes',
      hostName: 'd1',
      addresses: [hosts.d1[4], hosts.d1[6]],
      model: { global: { version: expect.stringMatching(/^2\.\d+\.\d+$/) } },
      priority: { value: 150, mark: { file: included, line: 8 } },
    })

    expect(await ask(d1, '--call', `check_lvs_director --config ${included}`)).toMatchObject({
      text: expect.stringContaining('keepalived runs with /etc/keepalived/keepalived.conf'),
    })

    // The time of a load is only exact to two seconds.
    await until('three seconds', () => Date.now() - started > 3_000 || undefined)
    writeFileSync(d1.path(included), instance({ id: 52 }))
    expect(await ask(d1)).toMatchObject({ loaded: 'no', loadedAgo: expect.toSatisfy(seconds => seconds > 3) })
    await d1.shell('kill -HUP $(cat /run/keepalived.pid)')
    await until('a reload', () => logOf(d1).includes('Reload complete') || undefined)
    expect(await ask(d1)).toMatchObject({ loaded: 'yes', routerId: { value: 52 } })
    await keepalived.stop()
    expect(await ask(d1)).toMatchObject({ loaded: 'stopped', routerId: { value: 52 } })

    // A part of the configuration must not look like all of it.
    writeFileSync(
      d1.path('/etc/keepalived/keepalived.conf'),
      `${instance({ name: 'MAIL' })}include conf.d/*.conf\n`,
    )
    for (const path of [included, '/etc/keepalived/conf.d']) {
      await d1.shell(`chmod o= ${path}`)
      expect(await ask(d1)).toMatchObject({ ok: false, text: expect.stringContaining('conf.d'), hint: [{}] })
      await d1.shell(`chmod o=rX ${path}`)
    }
  }, 90_000)

  test.concurrent('with 500 virtual and 2,000 real servers, through NRPE', async () => {
    await using lan = await makeLan()
    const { d1, m } = lan
    using folder = makeDirectory()
    writeFileSync(d1.path('/etc/keepalived/keepalived.conf'), irregularConfig())
    const files = { 'lvs.cfg': `command[lvs_describe]=${binaryOf('check_lvs_cluster')} ${words.join(' ')}\n` }
    await using _ = await startNrpe({
      files,
      host: d1,
      address: hosts.d1[4],
      port: 5666,
      allowed: hosts.m[4],
    })
    const call = ['objects', 'nagios', hosts.d1[4], '-o', folder.path]
    const run = await m.run(
      ['env', `LVS_CHECKS_CACHE=${folder.path}/cache`, binaryOf('lvs-checks'), ...call],
      { seconds: 80 },
    )
    expect(run.stdout).toMatch(/^LVS OBJECTS OK/)
    const text = readFileSync(`${folder.path}/lvs-lvs.cfg`, 'utf8')
    expect(text.match(/service_description +TCP /g)).toHaveLength(500)
    expect(text.match(/alias +real server /g)?.length).toBeGreaterThan(1_990)
  }, 90_000)
})
