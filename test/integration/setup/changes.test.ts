import { expect, test } from 'vitest'
import { listChanges } from './changes.ts'
import type { Item, Kind, Snapshot } from './snapshot.ts'

function makeSnapshot(states: Record<string, string>, packages: Record<string, string> = {}): Snapshot {
  const items = Object.entries(states).map(([key, state]): [string, Item] => {
    const [kind, name = ''] = key.split(' ')
    return [key, { kind: kind as Kind, name, state }]
  })
  return { items: new Map(items), packages: new Map(Object.entries(packages)) }
}

test('the plan of 0.12.0 lacks the changes for hidepid', () => {
  const plan: string = `4. Set up the agent on lvs1
     An agent is the user lvs-checks, with a key that can only run the checks. It gets missing programs, such as arping.
     A service of systemd, the privileged helper, lets it see what root sees. It can change nothing.`
  const before: Snapshot = makeSnapshot({ 'file /etc/fstab': 'old', 'mount /proc': 'old' })
  const after: Snapshot = makeSnapshot({
    'file /etc/fstab': 'new',
    'mount /proc': 'new',
    'user lvs-checks': 'new',
    'group lvs-checks': 'new',
  })
  expect(listChanges(before, after, plan)).toEqual(['changed file /etc/fstab', 'changed mount /proc'])
  expect(listChanges(before, after, `${plan} Remount /proc, and edit /etc/fstab.`)).toEqual([])
})

test.for([
  ['user lvs-checks', 'the user lvs-checks-reader'],
  ['user lvs-checks-reader', 'the user lvs-checks'],
  ['unit lvs-checks@nagios.service', 'the user lvs-checks'],
  ['file /etc/lvs-checks-door/nagios', 'the directory /etc/lvs-checks'],
  ['file /etc/sudoers.d/lvs-checks', 'the user lvs-checks, and /etc/fstab'],
] as const)('%s is not announced by "%s"', ([key, plan]) => {
  const [without, withIt] = [makeSnapshot({}), makeSnapshot({ [key]: 'new' })]
  expect(listChanges(without, withIt, plan)).toEqual([`added ${key}`])
  expect(listChanges(withIt, without, plan)).toEqual([`removed ${key}`])
})

test('the name of a package announces its new files, but no edit', () => {
  const before: Snapshot = makeSnapshot({ 'file /etc/sudoers': 'old' }, { '/etc/sudoers': 'sudo' })
  const after: Snapshot = makeSnapshot({ 'file /etc/sudoers': 'new' }, { '/etc/sudoers': 'sudo' })
  expect(listChanges(makeSnapshot({}), after, 'Install sudo')).toEqual([])
  expect(listChanges(before, after, 'Password for sudo')).toEqual(['changed file /etc/sudoers'])
})
