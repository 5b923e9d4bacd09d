import { expect, test } from 'vitest'
import { keepLogin } from '../../../../lib/cluster/commands/init/directors.ts'
import { undescribed } from '../../../../lib/cluster/load/file/directors.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { nameDirectors } from '../../../../lib/objects/plan/directors.ts'
import { emptySite, type Site } from '../../../../lib/objects/site/site.ts'
import { within } from '../../../support/deadline.ts'

/** The lines of `ssh -G`. Only the alias lb1 has a block in the configuration. */
const probes: Probes = {
  ...realProbes,
  command: (_, argv, deadline) => {
    const own = argv.includes('lb1') ? 'user adm1\nport 2222\nproxyjump gate' : 'user root\nport 22'
    return realProbes.command('printf', ['%s\n', `hostname 192.0.2.1\n${own}`], deadline)
  },
}

function findLogin(name: string, address: string): Promise<Site['ssh']> {
  const sources = [undescribed({ name })]
  const found = { site: { ...emptySite, transport: 'ssh' as const }, sources, silentPeers: [] }
  const directors = nameDirectors([undescribed({ name, address })], new Set())
  return within(30, deadline => keepLogin(found, directors, probes, deadline))
}

test('the address of an alias keeps its user, port and jump host', async () => {
  expect(await findLogin('lb1', '192.0.2.1')).toMatchObject({
    user: 'adm1',
    port: 2222,
    options: ['ProxyJump=gate'],
  })
})

test('a name that stays in the site file needs no login', async () => {
  expect(await findLogin('lb1', 'lb1')).toEqual(emptySite.ssh)
})
