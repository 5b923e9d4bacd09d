import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { namespaces } from '../../support/hosts/namespaces.ts'
import { makeHosts } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { config, copies, matched, named, plan, startCluster, waitFor } from './hosts.ts'

async function ask(
  host: Host,
  call: string,
): Promise<{ exitCode: number | null; first: string; hint: string }> {
  const [check = '', ...argv] = call.split(' ')
  const { exitCode, stdout } = await host.check(check, [...argv, '--output', 'json', '-t', '60'])
  const { text, finding } = JSON.parse(stdout)
  const problem = [finding, ...finding.children].find(({ state, rule }) => rule && state === 'UNKNOWN')
  return { exitCode, first: text, hint: problem?.actions[0].command ?? '' }
}

const director = 'check_lvs_director --no-log'
const conflict = `check_vip_conflict --config ${config}`
const unknownFor = (path: string) => ({ exitCode: 3, first: expect.stringContaining(path) })

need(...sceneNeeds)('a part of keepalived.conf is lost', () => {
  test.concurrent('each check names an unreadable include, and its command helps', async () => {
    await using hosts = await makeHosts(namespaces, plan)
    const { d1 } = hosts
    await startCluster(hosts, false)
    await d1.shell(`chmod 600 ${matched}`)
    for (const call of [
      director,
      conflict,
      'check_ipvs_drift',
      'check_keepalived_config',
      `check_vip_ping --config ${config}`,
      `check_vip_service -H 192.0.2.21 --config ${config}`,
      `check_lvs_realserver --config ${config}`,
    ])
      expect(await ask(d1, call), call).toMatchObject({
        ...unknownFor(matched),
        hint: expect.stringContaining(matched),
      })
    await d1.shell('chmod 700 /etc/keepalived/conf.d')
    for (const closed of ["conf.d'", matched]) {
      const answer = await ask(d1, director)
      expect(answer).toMatchObject(unknownFor(closed))
      await d1.shell(answer.hint)
    }
    expect((await ask(d1, director)).exitCode).toBe(0)
  })

  test.concurrent('a deleted include is UNKNOWN until keepalived has loaded the rest', async ({ expect }) => {
    await using hosts = await makeHosts(namespaces, plan)
    const { d1, m } = hosts
    await startCluster(hosts, false)
    const describe = async () => (await d1.check('check_lvs_cluster', ['--agent', '--describe'])).stdout
    expect((await ask(d1, director)).exitCode).toBe(0)
    // The start of keepalived must be clearly before the run that saves its configuration.
    await d1.shell('sleep 3')
    expect(await describe()).toContain('"loaded":"yes"')
    // A file that mv has put there keeps its old time. With "yes", status would compare it with the other director.
    await d1.shell(`sed -i s/150/140/ ${matched}; touch -d yesterday ${matched}`)
    expect(await describe()).toContain('"loaded":"no"')
    await d1.shell(`rm ${matched}`)
    expect(await describe()).toContain(`${matched}' is missing`)
    expect(await ask(d1, conflict)).toMatchObject(unknownFor(matched))
    expect(await ask(d1, 'check_keepalived_config')).toMatchObject({
      exitCode: 0,
      first: expect.stringContaining('not checked: missing includes'),
    })
    await d1.shell(
      `kill -HUP $(cat /run/keepalived.pid)\n${waitFor('grep -q "Reloading" /var/log/messages')}`,
    )
    await expect
      .poll(async () => (await ask(d1, director)).exitCode, { timeout: 30_000, interval: 1_000 })
      .toBe(0)
    await d1.shell(`rm ${named}`)
    expect(await ask(d1, director)).toMatchObject(unknownFor('web.conf'))
    await m.shell(`rm -r ${copies}/conf.d`)
    expect(await ask(m, `check_vip_ping --config ${copies}/keepalived.conf`)).toMatchObject(
      unknownFor(`${copies}/conf.d`),
    )
  })

  test.concurrent('a deleted working directory changes nothing', async () => {
    await using hosts = await makeHosts(namespaces, plan)
    await startCluster(hosts, false)
    const inside = [...hosts.d1.enter, 'sh', '-c', 'cd $(mktemp -d -p /run); rmdir $PWD; exec "$@"', 'sh']
    for (const check of ['check_lvs_director', 'check_ipvs_drift', 'check_keepalived_config']) {
      const { stdout } = await hosts.d1.check(check, [], { inside })
      expect(stdout).toMatch(/^[A-Z ]+ - (?!.*internal error)/)
    }
  })
})
