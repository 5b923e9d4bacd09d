import { build } from 'esbuild'
import { expect, test } from 'vitest'
import { bootGuest } from '../lab/machine/guest.ts'
import { write } from '../lab/topologies/lvs/cluster.ts'
import { takeOutput } from '../support/hosts/host.ts'
import { kernel } from '../support/hosts/kernel.ts'
import { Network } from '../support/hosts/network.ts'
import { need } from '../support/need.ts'
import { healthServers } from './health-servers.ts'

need('lab')('health checks of the real keepalived', () => {
  test('exactly those servers pass that the table expects', { timeout: 300_000 }, async () => {
    const { outputFiles } = await build({
      entryPoints: [`${import.meta.dirname}/health-guest.ts`],
      ...{ bundle: true, write: false, format: 'cjs', platform: 'node' },
    })
    await using guest = await bootGuest()
    await using network = new Network(kernel(guest), { director: '192.0.2.2' })
    await network.boot('director')
    const program = write('/run/health.js', outputFiles[0]?.text ?? '')
    const output = takeOutput(
      'director',
      'health.js',
      await guest.run('director', `${program}/lab/node /run/health.js`, 200),
    )
    expect(JSON.parse(output)).toEqual(
      Object.keys(healthServers).filter(name => !healthServers[name]?.failure),
    )
  })
})
