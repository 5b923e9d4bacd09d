import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { realProbes } from '../../lib/checks/runtime/real-probes.ts'
import {
  chooseTransport,
  describeRespelledHosts,
} from '../../lib/cluster/commands/objects/ambiguous-settings.ts'
import { formats } from '../../lib/cluster/commands/objects/files.ts'
import { runObjects } from '../../lib/cluster/commands/objects/objects.ts'
import { readEarlierOutput } from '../../lib/cluster/commands/objects/publish/earlier-output.ts'
import { runCheck } from '../../lib/cluster/registry.ts'
import { checks, planOf, siteOf, sourceOf } from '../support/plan.ts'
import { makeDirectory } from '../support/temporary.ts'
import { fixtures } from './fixtures.ts'

const sshOption = 'options: { check_lvs_cluster: { ssh: true } }'
const copy = join(fixtures, 'site-1/mail.conf')

/** A configuration with the files of a release for the cluster mail, or an empty one. Each output replaces them. */
function prepare(format: 'nagios' | 'icinga2' | 'nrpe', release?: string) {
  const top = makeDirectory()
  const file = `lvs-mail${formats[format].extension}`
  top.write(file, release === undefined ? '' : readFileSync(join(fixtures, release, format, file)))
  const main = top.write('main', `cfg_file=${file}\n`)
  const generate = async (lines: string) => {
    const directors = `directors: [{ name: mx1, address: 192.0.2.2, config: ${copy} }]`
    const site = top.write('site.yaml', `cluster: mail\nmonitoring: 192.0.2.1\n${directors}\n${lines}`)
    const { stdout, stderr, exitCode } = await runObjects(
      [format, '--offline', '--site', site, '--main', main],
      new AbortController().signal,
      { checks: [...checks.values()], probes: realProbes, colour: false, runCheck },
    )
    expect(exitCode, stdout).toBe(0)
    top.write(file, stdout)
    return { text: stdout, notes: stderr }
  }
  return { ...top, generate }
}

describe.each(['nagios', 'icinga2'] as const)('%s: the option ssh of check_lvs_cluster', format => {
  const agentOf = (text: string) => /(?:service_description +|object Service ")(NRPE|Agent)\b/.exec(text)?.[1]

  test('keeps NRPE after 0.2.0, also in a second run', async () => {
    using folder = prepare(format, '0.2.0')
    for (const _ of [1, 2]) {
      const { text, notes } = await folder.generate(sshOption)
      expect(agentOf(text)).toBe('NRPE')
      expect(text).toMatch(/check_lvs_cluster!.*--ssh|lvs_cluster_ssh = true/)
      expect(notes).toContain('The others keep NRPE')
    }
    expect(agentOf((await folder.generate(`${sshOption}\ntransport: ssh`)).text)).toBe('Agent')
  })

  test('means ssh for all in a new directory, with a note, and keeps that', async () => {
    using folder = prepare(format)
    const { text, notes } = await folder.generate(sshOption)
    expect([agentOf(text), notes]).toEqual(['Agent', expect.stringContaining('moves all services to ssh')])
    expect(agentOf((await folder.generate(`${sshOption}\ntransport: nrpe`)).text)).toBe('Agent')
  })

  test('keeps NRPE in a new directory with transport: nrpe', async () => {
    using folder = prepare(format)
    expect(agentOf((await folder.generate(`${sshOption}\ntransport: nrpe`)).text)).toBe('NRPE')
  })
})

test('the agents get their files for NRPE despite that option', async () => {
  using folder = prepare('nrpe')
  expect((await folder.generate(sshOption)).text).toContain('command[lvs_director]')
})

test.each([
  ['0.2.0', 'nrpe'],
  ['0.10.0', 'nrpe'],
  ['site-1', 'ssh'],
])('the file for sudo in the directory %s is for %s', (release, expected) => {
  const folder = join(fixtures, release, release === 'site-1' ? '' : 'sudoers')
  const earlier = readEarlierOutput({ folder, cluster: 'mail', format: 'sudoers' })
  expect(chooseTransport('sudoers', siteOf(sshOption), false, earlier).transport).toBe(expected)
})

test('a host that 0.2.0 has named 1 instead of 01 gets a note', () => {
  const plan = planOf([sourceOf('', { name: '01' })])
  const describeAfter = (host: string) => describeRespelledHosts(plan, { hosts: new Set([host]) })
  expect(['1', '01'].map(describeAfter)).toEqual([
    [expect.stringContaining('the host 1 gets the name 01')],
    [],
  ])
})
