import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { renderPlainIcingaCommands } from '../../../lib/cluster/commands/objects/write/icinga2-commands.ts'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { need } from '../../support/need.ts'
import { checks, pair, siteOf } from '../../support/plan.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { startIcinga } from './icinga.ts'

const site = siteOf(`cluster: shop
contacts: { groups: [admins] }
vips: { 192.0.2.10: { name: www, ping: false } }
host-check: { timeout: "7" }`)

need('icinga2')('a service of the user on a generated host of Icinga 2', () => {
  test('gets no option of the host check, and the host check keeps them', async () => {
    using plugins = makeDirectory()
    mkdirSync(join(plugins.path, 'bin'))
    for (const name of [...checks.keys(), 'check_nrpe'])
      plugins.write(`bin/${name}`, '#!/bin/sh\necho "${0##*/} $*"\n', 0o755)
    const plan = { ...makeClusterPlan(pair, site), services: [] }
    const server: string = plan.hosts.find(({ kind }) => kind === 'real server')?.name ?? ''
    const own = { d1: 'lvs_director', [server]: 'lvs_realserver', www: 'vip_service_tcp' }
    const services = Object.entries(own).map(
      ([host, command]) => `object Service "mine" { host_name = "${host}"; check_command = "${command}" }\n`,
    )
    const generated = renderFiles('icinga2', plan, site, checks).map(({ path, text }) => [
      `conf.d/${path}`,
      text,
    ])
    const files = {
      ...Object.fromEntries(generated),
      'conf.d/plain.conf': renderPlainIcingaCommands([...checks.values()]),
      'conf.d/mine.conf': services.join(''),
    }
    await using icinga = await startIcinga({ files, plugins: join(plugins.path, 'bin') })
    const run = (service?: string) =>
      Promise.all(Object.keys(own).map(async host => (await icinga.force(host, service)).output.trim()))
    expect(await run('mine')).toEqual([
      'check_lvs_director --service-of 192.0.2.1',
      'check_lvs_realserver --service-of 192.0.2.21',
      'check_vip_service --tcp --hostname 192.0.2.10',
    ])
    expect(await run()).toEqual([
      'check_lvs_director --hostname 192.0.2.1 --ping-first --port 5666 --timeout 7',
      expect.stringMatching(/^check_lvs_realserver --hostname \S+ --timeout 7$/),
      expect.stringMatching(/^check_vip_service --tcp --hostname 192.0.2.10 --port \d+$/),
    ])
  })
})
