import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { DriftFacts } from '../../../lib/checks/ipvs-drift/facts.ts'
import { gatherCounters } from '../../../lib/cluster/agent/kernel.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { within } from '../../support/deadline.ts'
import { deafProbes, onDebian } from '../../support/probes.ts'

const read = (name: string): string =>
  readFileSync(new URL(`../../fixtures/ipvs/running/${name}.txt`, import.meta.url), 'utf8')
const { table } = parseTable(read('proc'))
const services = [...(table?.services.values() ?? [])]
const drift = {
  table: success({ services: services.map(each => ({ ...each, servers: [...each.servers.values()] })) }),
  expected: success({ global: {} }),
}

/** Gathers as a user without privileges, who gets this answer from sudo. */
async function gather(bySudo: { exitCode: number; stdout: string; stderr: string }, mayUseSudo = true) {
  const asked: string[] = []
  const refused = { exitCode: 2, stdout: '', stderr: 'Permission denied (you must be root)\n' }
  const probes = {
    ...deafProbes,
    thisHost: onDebian,
    findProgram: async () => success('/usr/sbin/ipvsadm'),
    readFile: async () => success(Buffer.from('CapEff:\t0000000000000000\n')),
    command: async (program: string, argv: readonly string[]) => {
      asked.push([program, ...argv].join(' '))
      return success(program === 'sudo' ? bySudo : refused)
    },
  } as unknown as Probes
  const counters = await within(30, deadline =>
    gatherCounters(drift as unknown as DriftFacts, undefined, mayUseSudo, { checks: {}, probes, deadline }),
  )
  return { counters, asked }
}

const allowed = { exitCode: 0, stdout: read('list-stats-exact'), stderr: '' }

test('the agent uses the line of the packaged sudoers file', async () => {
  const { counters, asked } = await gather(allowed)
  expect(counters?.find(({ key }) => key === 'TCP 10.99.0.100:8081')).toMatchObject({
    traffic: { bytesIn: 852 },
    connections: [2],
  })
  const sudoers = readFileSync(
    new URL('../../../nagios-cfg/sudoers.d/nagios-plugins-lvs', import.meta.url),
    'utf8',
  )
  expect(sudoers).toContain(`NOPASSWD: ${asked.at(-1)?.replace('sudo -n ', '')}\n`)
})

test('with an older sudoers file, the counters are only absent', async () => {
  const { counters } = await gather({ exitCode: 1, stdout: '', stderr: 'sudo: a password is required\n' })
  expect(counters).toBeUndefined()
})

test('without --firewall, the agent does not try sudo', async () => {
  expect(await gather(allowed, false)).toEqual({ counters: undefined, asked: [] })
})
