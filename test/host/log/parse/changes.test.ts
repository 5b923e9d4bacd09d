import { describe, expect, test } from 'vitest'
import { findReloads } from '../../../../lib/host/log/parse/reloads.ts'
import { findServerChanges } from '../../../../lib/host/log/parse/server-changes.ts'
import { findTransitions } from '../../../../lib/host/log/parse/transitions.ts'
import { line, linesOf } from './support.ts'

describe('changes of role', () => {
  const rolesIn = (lines: Parameters<typeof findTransitions>[0]) =>
    findTransitions(lines).map(
      ({ instance, to, initial }) => `${instance} ${to}${initial ? ' at first' : ''}`,
    )

  test.each<readonly [string, string, readonly string[]]>([
    ['clean', 'd2', ['VI_1 BACKUP at first', 'VI_1 MASTER', 'VI_1 BACKUP', 'VI_1 MASTER']],
    ['lab-failover', 'd2', ['VI_1 MASTER']],
    ['lab-failback', 'd2', ['VI_1 BACKUP']],
    ['fault', 'd1', ['VI_1 BACKUP at first', 'VI_1 MASTER', 'VI_1 FAULT', 'VI_1 BACKUP', 'VI_1 MASTER']],
    ['sync-group', 'd2', ['VI_1 BACKUP at first', 'VI_2 BACKUP at first', 'VI_2 MASTER', 'VI_1 MASTER']],
  ])('%s on %s', (scenario, director, expected) => {
    expect(rolesIn(linesOf(scenario, director))).toEqual(expected)
  })

  const old = [
    'VRRP_Instance(VI_1) Entering BACKUP STATE',
    'VRRP_Instance(VI_1) Transition to MASTER STATE',
    'VRRP_Instance(VI_1) Entering MASTER STATE',
    'VRRP_Instance(VI_1) Now in FAULT state',
    'VRRP_Group(G1) Syncing instances to BACKUP state',
    'VRRP_Instance(VI_1) Entering BACKUP STATE',
  ].map(text => line(text))
  test('an instance that begins in FAULT state', () => {
    // Recorded from keepalived 2.2.7 and 2.4.3.
    const lines = [
      'Starting Keepalived v2.4.3 (07/20,2026)',
      '(VI_1): entering FAULT state (interface vrrp.51 down)',
      '(VI_1) entering FAULT state',
      '(VI_1) Entering BACKUP STATE',
      '(VI_1) Entering MASTER STATE',
    ].map(text => line(text))
    const first = ['VI_1 FAULT at first', 'VI_1 FAULT at first', 'VI_1 BACKUP at first']
    expect(rolesIn(lines)).toEqual([...first, 'VI_1 MASTER'])
  })

  test('keepalived 1 does not mark the initial role: it is the first one after a start', () => {
    const start = line('Starting Keepalived v1.3.5 (03/19,2017)')
    const later = ['VI_1 MASTER', 'VI_1 FAULT', 'VI_1 BACKUP']
    expect(rolesIn([start, ...old])).toEqual(['VI_1 BACKUP at first', ...later])
    expect(rolesIn(old)).toEqual(['VI_1 BACKUP', ...later])
  })
})

test.each<readonly [string, string, readonly string[]]>([
  ['clean', 'd1', ['start', 'stop', 'start', 'reload', 'stop']],
  ['clean', 'd2', ['start', 'reload', 'stop']],
  ['reload-bad', 'd1', ['start', 'reload', 'reload', 'stop']],
  ['lab-reload-good', 'd1', ['reload']],
  ['lab-checks', 'd1', []],
])('starts, reloads and stops: %s on %s', (scenario, director, expected) => {
  expect(findReloads(linesOf(scenario, director)).map(({ kind }) => kind)).toEqual(expected)
})

describe('real servers', () => {
  test('that fail and come back', () => {
    const changes = findServerChanges(linesOf('lab-checks'))
    expect(changes).toHaveLength(14)
    expect(changes.filter(({ isRemoval }) => isRemoval)).toHaveLength(7)
  })

  test.each([
    [
      'Removing service [192.0.2.21]:tcp:80 from VS [192.0.2.10]:tcp:80',
      '[192.0.2.21]:tcp:80',
      '[192.0.2.10]:tcp:80',
    ],
    [
      'Adding service [2001:db8::21]:sctp:80 to VS [2001:db8::10]:sctp:80',
      '[2001:db8::21]:sctp:80',
      '[2001:db8::10]:sctp:80',
    ],
    ['Removing service [192.0.2.21]:none:0 from VS FWM 1', '[192.0.2.21]:none:0', 'FWM 1'],
    // keepalived 1
    ['Removing service [192.0.2.11]:80 from VS [192.0.2.10]:80', '[192.0.2.11]:80', '[192.0.2.10]:80'],
  ])('%s', (text, server, virtualServer) => {
    const isRemoval = text.startsWith('Removing')
    expect(findServerChanges([line(text)])).toMatchObject([{ isRemoval, server, virtualServer }])
  })

  test('that keepalived removes because it stops do not count', () => {
    expect(findServerChanges(linesOf('lab-stop'))).toEqual([])
  })
})

test('lines of the kernel contain no changes of role, reloads or real servers', () => {
  const kernel = [
    '(VI_1) Entering MASTER STATE',
    'Reloading ...',
    'Removing service [192.0.2.11]:tcp:80 from VS [192.0.2.10]:tcp:80',
  ].map(text => line(text, { source: 'kernel' }))
  expect([findTransitions(kernel), findReloads(kernel), findServerChanges(kernel)]).toEqual([[], [], []])
})
