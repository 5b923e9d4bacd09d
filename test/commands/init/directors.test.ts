import { expect, test } from 'vitest'
import { nameDirectors, undescribed } from '../../../lib/cluster/site/file/directors.ts'
import { emptySite, type Site } from '../../../lib/cluster/site/file/site.ts'
import { keepLogin } from '../../../lib/commands/init/directors.ts'
import type { Probes } from '../../../lib/probe/probes.ts'
import { world } from '../../../lib/runtime/real-probes.ts'
import { within } from '../../support/deadline.ts'

/** The lines of `ssh -G` for the hosts that have a block in the configuration. */
const configs: Record<string, string> = {
  lb1: 'hostname 192.0.2.1\nuser adm1\nport 2222\nproxyjump gate',
  gate: 'hostname 2001:db8::9\nuser jump\nport 2200',
}
const probes: Probes = {
  ...world,
  command: (_, argv, deadline) => {
    const own = configs[argv.at(-1) ?? ''] ?? 'hostname 192.0.2.1\nuser root\nport 22'
    return world.command('printf', ['%s\n', own], deadline)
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
    options: ['ProxyJump=jump@[2001:db8::9]:2200'],
  })
})

test('the monitoring system also needs the port of a name that stays in the site file', async () => {
  expect(await findLogin('lb1', 'lb1')).toMatchObject({ user: undefined, port: 2222 })
})

test('a host without a block needs no login', async () => {
  expect(await findLogin('lb2', 'lb2')).toEqual(emptySite.ssh)
})
