import { expect, test } from 'vitest'
import { readSshConfig } from '../../../../lib/cluster/commands/init/ssh-config.ts'
import { findCommonJump, writeSshSection } from '../../../../lib/cluster/commands/setup/ssh-settings.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'

/** The lines of `ssh -G` for the hosts that have a block in the configuration. */
const configs: Record<string, string> = {
  lb1: 'port 2222\nproxyjump gate',
  lb2: 'port 2222\nproxyjump gate',
  gate: 'hostname 2001:db8::9\nuser jump\nport 2200',
}
const read = (host: string) =>
  within(30, deadline => {
    const command = () => realProbes.command('echo', [configs[host] ?? 'port 22'], deadline)
    return readSshConfig(host, { ...realProbes, command }, deadline)
  })
const loginOf = (host: string) => ({ host, user: undefined, port: undefined })
const write = (...hosts: string[]) =>
  writeSshSection(new Map(hosts.map(host => [host, loginOf(host)])), undefined, read)

test('a port is only common if the real servers have it too', async () => {
  expect(await write('lb1', 'lb2')).toEqual({ port: 2222 })
  expect(await write('lb1', 'lb2', 'web1')).toEqual({ ports: { lb1: 2222, lb2: 2222 } })
  expect(await write('web1')).toBeUndefined()
})

test('a jump host loses its alias, and counts only if all directors use it', async () => {
  expect(await findCommonJump(['lb1', 'lb2'].map(loginOf), read)).toBe('jump@[2001:db8::9]:2200')
  expect(await findCommonJump(['lb1', 'lb3'].map(loginOf), read)).toBeUndefined()
})
