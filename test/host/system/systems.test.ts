import { globSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import type { RemedyStep } from '../../../lib/cluster/commands/explain/remedy.ts'
import { findFamily } from '../../../lib/host/probes/this-host.ts'
import { formatForDistribution, install } from '../../../lib/host/system/systems.ts'
import { explainedRules } from '../../cluster/commands/explain/steps.ts'
import { makeDirectory } from '../../support/temporary.ts'

const root: string = fileURLToPath(new URL('../../..', import.meta.url))

/** Words that are only right for one family: folders, units, users, packages and installers. */
const ofOneFamily =
  /usr\/lib(?:64)?\/nagios|nagios-nrpe|nagios-plugins-nrpe|nrpe\.d|nagios4|\b(?:apt(?:-get)?|dnf|yum) (?:install|upgrade)|\bapt-get\b|iputils-(?:ar)?ping|\bid (?:nagios|nrpe)\b|(?:nagios|nrpe) ALL=|\/etc\/net(?:work|plan)\b|systemctl \w+ (?:sshd?|nrpe)\b/

test('only the table contains the values of a family', () => {
  const files: readonly string[] = globSync('{lib,plugins}/**/*.ts', { cwd: root })
  const having = files.filter(file => ofOneFamily.test(readFileSync(join(root, file), 'utf8')))
  expect(having).toEqual(['lib/host/system/systems.ts'])
})

test('a remedy names the family beside such a value', () => {
  const steps: RemedyStep[] = explainedRules.flatMap(({ remedy }) => [...remedy.confirm, ...remedy.fix])
  const unnamed: RemedyStep[] = steps.filter(({ run = '', text }) => {
    const searchesBoth: boolean = run.includes(' /etc/sysconfig/network-scripts')
    return (
      ofOneFamily.test(`${run} ${text}`) &&
      !searchesBoth &&
      !/^On (?:Debian|Red Hat): |\(Red Hat\)/.test(text)
    )
  })
  expect(unnamed).toEqual([])
})

test('a text for a host of an unknown family names both, unless they are equal', () => {
  expect(formatForDistribution('redhat', install('arping', 'ip'))).toBe('dnf install iputils iproute')
  expect(formatForDistribution(undefined, ({ sshUnit }) => sshUnit)).toBe('ssh (Debian) or sshd (Red Hat)')
  expect(formatForDistribution(undefined, ({ packages }) => packages.tcpdump)).toBe('tcpdump')
})

test.each([
  [{ 'etc/os-release': 'VERSION_ID="12"\nID=debian\n' }, 'debian'],
  [{ 'etc/os-release': 'ID=linuxmint\nID_LIKE="ubuntu debian"\n' }, 'debian'],
  [{ 'etc/os-release': 'ID="rocky"\nID_LIKE="rhel centos fedora"\n' }, 'redhat'],
  [{ 'etc/os-release': 'ID="openEuler"\n' }, 'redhat'],
  [{ 'etc/os-release': "ID='scientific'\nID_LIKE='rhel'\n" }, 'redhat'],
  [{ 'etc/os-release': 'ID=debian\n', 'usr/bin/dnf': '' }, 'debian'],
  [{ 'etc/os-release': 'ID=fedora\n', 'usr/bin/apt-get': '' }, 'redhat'],
  [{ 'usr/lib/os-release': 'ID="amzn"\n' }, 'redhat'],
  [{ 'etc/os-release': 'ID="kylin"\n', 'usr/bin/dnf': '' }, 'redhat'],
  [{ 'etc/os-release': 'ID=solus\nVARIANT_ID=debian\n#ID_LIKE=rhel\n' }, undefined],
  [{}, undefined],
])('a host with %j is %s', (files: Readonly<Record<string, string>>, expected) => {
  using folder = makeDirectory()
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true })
    folder.write(path, text)
  }
  expect(findFamily(folder.path)).toBe(expected)
})
