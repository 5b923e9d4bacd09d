import { expect, test } from 'vitest'
import { installedPrograms, readVersion } from '../../../../lib/host/keepalived/probe/version.ts'
import { locateConfig } from '../../../../lib/host/keepalived-conf/probe/locate.ts'
import { processProbes } from '../../../support/processes.ts'
import { makeDirectory } from '../../../support/temporary.ts'

test('the first program that shows a version counts', () => {
  using folder = makeDirectory()
  folder.write('old', '\0Keepalived v2.1.5 (07/13,2020)\0')
  folder.write('new', '\0Keepalived v2.2.8 (04/04,2023)\0')
  folder.write('wrapper', '#!/bin/sh\n')
  const read = (...names: readonly string[]) => readVersion(names.map(name => `${folder.path}/${name}`))
  expect(read('missing', 'wrapper', 'old', 'new')).toEqual({ version: '2.1.5' })
  expect(read('missing', 'wrapper')).toEqual({ version: 'unknown', isVersionUnreadable: true })
  expect(read('missing')).toEqual({ version: 'unknown' })
})

test.each([
  ['/opt/keepalived/sbin/keepalived', ['/proc/29/exe', '/opt/keepalived/sbin/keepalived']],
  ['keepalived', ['/proc/29/exe', ...installedPrograms]],
])('the running keepalived comes before the installed one: %s', async (called, programs) => {
  const init = { parent: 0, name: 'systemd', words: ['/sbin/init'] }
  const probes = processProbes({ processes: { 1: init, 29: { words: [called] } } })
  expect(await locateConfig({}, probes)).toMatchObject({ value: { programs } })
})
