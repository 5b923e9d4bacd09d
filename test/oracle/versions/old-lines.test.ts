import { expect, test } from 'vitest'
import { findLogErrors } from '../../../lib/host/log/parse/errors.ts'
import type { LogLine } from '../../../lib/host/log/parse/event.ts'
import { buildRoleHistories } from '../../../lib/host/log/parse/role-history.ts'
import { findServerChanges } from '../../../lib/host/log/parse/server-changes.ts'

/** Lines that no recording contains. Those of 1.3 are from the source of 1.3.5. */
function toLines(...texts: readonly string[]): LogLine[] {
  return texts.map((text, at) => ({
    source: 'keepalived',
    pid: 31,
    priority: undefined,
    text,
    time: 1_000_000 + at * 100,
  }))
}

const idsOf = (...texts: readonly string[]) => findLogErrors(toLines(...texts)).map(({ id }) => id)

test.each([
  ['Kernel is reporting: interface eth0 DOWN', 'FAULT', 'interface eth0 went down'],
  [
    'VRRP_Instance(VI_1) Received advert with higher priority 150, ours 100',
    'BACKUP',
    'another director sent a higher priority',
  ],
  ['VRRP_Instance(VI_1) Received higher prio advert', 'BACKUP', 'another director sent a higher priority'],
])('1.3 names the cause of a new role: %s', (line, role, cause) => {
  const lines = toLines(
    'VRRP_Instance(VI_1) Entering MASTER STATE',
    line,
    `VRRP_Instance(VI_1) Entering ${role} STATE`,
  )
  expect(buildRoleHistories(lines).get('VI_1')?.steps.at(-1)).toMatchObject({
    to: role,
    cause: { text: cause },
  })
})

test.each([
  ['Check on service [192.0.2.21]:80 failed after 1 retry.', 'its health check failed'],
  ['Misc check to [192.0.2.21] for [/usr/local/bin/check 80] failed.', 'its MISC_CHECK failed'],
])('1.3 names why it removes a real server: %s', (line, text) => {
  const lines = toLines(line, 'Removing service [192.0.2.21]:80 from VS [192.0.2.10]:80')
  expect(findServerChanges(lines)).toMatchObject([
    { isRemoval: true, server: '[192.0.2.21]:80', cause: { text } },
  ])
})

test('1.3 reports a link that is down, and two MASTERs', () => {
  const down = 'Kernel is reporting: interface eth0 DOWN'
  const election =
    'VRRP_Instance(VI_1) Received advert with lower priority 100, ours 150, forcing new election'
  expect(idsOf(down)).toEqual(['link-down'])
  expect(idsOf(down, 'Kernel is reporting: interface eth0 UP')).toEqual([])
  expect(idsOf(election, election)).toEqual(['two-masters'])
})

test('2.0 writes only a colon between file and line', () => {
  const [found] = findLogErrors(toLines("(/etc/keepalived/a.conf:12) Unknown keyword 'prioritty'"))
  expect(found?.text).toBe(
    "keepalived reports an error in /etc/keepalived/a.conf, line 12: Unknown keyword 'prioritty'",
  )
  expect(idsOf('(eth0:1) removing VIPs.')).toEqual([])
})

test('an include without a match is usual', () => {
  expect(idsOf("No config files matched '/etc/keepalived/conf.d/*.conf'.")).toEqual([])
})

test('only 2.0 reports at a reload that its running sync daemon has not started', () => {
  const failed = 'IPVS cmd IP_VS_SO_SET_STARTDAEMON(1163) error: No such device(19)'
  expect(idsOf('Starting Keepalived v2.0.19', 'Reloading ...', failed)).toEqual([])
  expect(idsOf('Starting Keepalived v2.0.19', failed)).toEqual(['sync-daemon-failed'])
  expect(idsOf('Starting Keepalived v2.1.5', 'Reloading ...', failed)).toEqual(['sync-daemon-failed'])
})

test('before 2.2.7 the user of script_user is the default one', () => {
  expect(idsOf("Default script user 'watcher' does not exist")).toEqual(['script-user-missing'])
})

test('2.1 calls a tracked script unused if it has dropped it', () => {
  const lines = toLines('Warning - script CHECK is not used')
  const find = (...names: string[]) => findLogErrors(lines, { now: 0, droppableScripts: new Set(names) })
  expect(find('CHECK')).toMatchObject([{ id: 'script-dropped', state: 'critical' }])
  expect(find('OTHER')).toEqual([])
})
