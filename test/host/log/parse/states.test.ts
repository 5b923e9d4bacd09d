import { describe, expect, test } from 'vitest'
import { isNewer } from '../../../../lib/host/keepalived-conf/version.ts'
import { linesOf, versions } from '../../../oracle/versions/logs.ts'
import { findLogErrors, line } from './support.ts'

const hour = 3600

/** Troubles some seconds after a recording, of both directors. `?`: keepalived would not log that they are over. */
function logErrorsOf(version: string, scene: string, secondsLater: number): string[][] {
  return (['d1', 'd2'] as const).map(host => {
    const lines = linesOf(version, scene, host)
    const now = (lines.at(-1)?.time ?? 0) + secondsLater * 1000
    const nothingRecent = secondsLater >= hour ? new Set<never>() : undefined
    return findLogErrors(lines, { now }, nothingRecent).map(({ id, unsure }) => `${id}${unsure ? '?' : ''}`)
  })
}

describe.each(versions)('keepalived %s', version => {
  const isSince233 = !isNewer('2.3.3', version)

  test.each([
    'repaired-on-first',
    'repaired-on-second',
    'repaired-on-both',
    'password-renewed',
    'split-brain-healed',
    'config-repaired',
    'link-up-again',
    'script-succeeds-again',
  ])('%s: nothing is reported eight seconds later', scene => {
    expect(logErrorsOf(version, scene, 8)).toEqual([[], []])
  })

  test.each([
    ['auth-pass', 'passwords-differ'],
    ['auth-type', 'authentication-differs'],
    ['advert-int', 'advert-int-differs'],
    ['version', 'version-differs'],
  ])('%s: both directors report it, and the newer versions keep it in mind', (scene, id) => {
    expect(logErrorsOf(version, scene, 0)).toEqual([[id], [id]])
    expect(logErrorsOf(version, scene, 3 * hour)).toEqual(isSince233 ? [[`${id}?`], [`${id}?`]] : [[], []])
  })

  test.each([
    ['script-fails', 'script-failed'],
    ['config-unknown-keyword', 'config-error'],
    ['config-missing-brace', 'config-braces'],
    ['config-missing', 'config-missing'],
  ])('%s: it lasts, however old its line is', (scene, id) => {
    expect(logErrorsOf(version, scene, 72 * hour)).toEqual([[id], []])
  })

  test('an event is forgotten', () => {
    expect(logErrorsOf(version, 'child-killed', 0)).toEqual([['child-died'], []])
    expect(logErrorsOf(version, 'child-killed', hour)).toEqual([[], []])
  })

  test('another cluster takes over the VRID since 2.3.3, and is rejected before', () => {
    const id = isSince233 ? 'other-vips' : 'vrid-taken'
    expect(logErrorsOf(version, 'stranger-higher', 0)).toEqual([[id], [id]])
  })
})

describe('adverts that keepalived 2.2.7 rejects', () => {
  const from = Date.parse('2026-01-01T00:00:00Z')
  const at = (second: number, text: string) => line(text, { time: from + second * 1000 })
  const rejected = (second: number) => at(second, '(VI_1) received an invalid passwd!')
  const idsAt = (second: number, lines: readonly ReturnType<typeof at>[], interval = 1) =>
    findLogErrors(lines, { now: from + second * 1000, intervals: new Map([['VI_1', interval]]) }).map(
      ({ id }) => id,
    )

  test('two directors keep each other silent for some intervals', () => {
    const lines = [rejected(0), rejected(1)]
    expect(idsAt(11, lines)).toEqual(['passwords-differ'])
    expect(idsAt(14, lines)).toEqual([])
  })
  test('advert_int decides how long', () => {
    expect(idsAt(25, [rejected(0)], 3)).toEqual(['passwords-differ'])
    expect(idsAt(35, [rejected(0)], 3)).toEqual([])
  })
  test('a fault that comes and goes is not over in a pause', () => {
    const lines = [rejected(0), rejected(40), rejected(70)]
    expect(idsAt(180, lines)).toEqual(['passwords-differ'])
    expect(idsAt(200, lines)).toEqual([])
  })
  test('the same fault a day later is a new one', () => {
    const [trouble] = findLogErrors([rejected(0), rejected(86_400)])
    expect(trouble).toMatchObject({ count: 1, since: from + 86_400_000 })
    expect(idsAt(86_400 + 15, [rejected(0), rejected(86_400)])).toEqual([])
  })
  test('it is over soon after the instance has accepted an advert', () => {
    const accepted = at(2, '(VI_1) Master received advert from 192.0.2.1 with higher priority 150, ours 100')
    expect(idsAt(8, [rejected(1)])).toEqual(['passwords-differ'])
    expect(idsAt(8, [rejected(1), accepted])).toEqual([])
  })
})

describe('adverts that keepalived 2.3.3 rejects', () => {
  const refused = [
    line('Starting Keepalived v2.3.3 (03/30,2025)'),
    line('(VI_1) Entering MASTER STATE'),
    line('(VI_1) received an invalid passwd from 192.0.2.3!'),
  ]
  const accept = (sender: string) =>
    line(`(VI_1) Received advert from ${sender} with lower priority 100, ours 150, forcing new election`)

  test('an instance of a sync group stays BACKUP, and logs that it misses the adverts', () => {
    const at = (second: number, text: string) => line(text, { time: second * 1000 })
    const lines = [
      at(0, 'Starting Keepalived v2.4.3 (07/20,2026)'),
      at(1, '(VI_GATEWAY) Entering BACKUP STATE (init)'),
      at(2, '(VI_GATEWAY) wrong VRRP version from 198.51.100.2. Received 2 and expect 3'),
      ...[5, 9, 13, 17].map(second => at(second, '(VI_GATEWAY) Receive advertisement timeout')),
    ]
    const idsAt = (second: number) => findLogErrors(lines, { now: second * 1000 }).map(({ id }) => id)
    expect(idsAt(25)).toEqual(['version-differs'])
    expect(idsAt(30)).toEqual([])
  })

  test('another message names the cluster with other VIPs', () => {
    const lines = [
      line('(VI_WEB) expected 2 VIPs but received 1'),
      line('(VI_WEB) Master received advert from 192.0.2.66 with higher priority 200, ours 150'),
      line('(VI_GATEWAY) Master received advert from 198.51.100.3 with higher priority 200, ours 150'),
    ]
    expect(findLogErrors(lines)).toMatchObject([{ id: 'other-vips', sender: '192.0.2.66' }])
  })

  test('an accepted advert of the same sender is the end', () => {
    expect(findLogErrors([...refused, accept('192.0.2.3')])).toEqual([])
  })
  test('an accepted advert of another sender is not', () => {
    expect(findLogErrors([...refused, accept('192.0.2.2')])).toMatchObject([{ sender: '192.0.2.3' }])
  })
  test('a reload is the end', () => {
    expect(findLogErrors([...refused, line('Reloading ...')])).toEqual([])
  })
})

test('a BACKUP that logs details shows that the sender is still there', () => {
  const lines = [
    line('Starting Keepalived v2.4.3 (07/20,2026)', { time: 0 }),
    line('(VI_1) received an invalid passwd from 192.0.2.66!', { time: 1_000 }),
    line('(VI_1) master changed from 192.0.2.1 to 192.0.2.66', { time: 11_000 }),
  ]
  expect(findLogErrors(lines, { now: 20_000 })).toHaveLength(1)
  expect(findLogErrors(lines.slice(0, 2), { now: 20_000 })).toEqual([])
})

describe('a MASTER with another number of VIPs', () => {
  const lines = [
    line('(VI_1) Master received advert from 192.0.2.66 with higher priority 200, ours 150', { time: 1_000 }),
    line('(VI_1) Entering BACKUP STATE', { time: 1_000 }),
  ]
  test('is named by the line before', () => {
    const found = findLogErrors([...lines, line('(VI_1) expected 2 VIPs but received 1', { time: 2_000 })])
    expect(found).toMatchObject([{ id: 'other-vips', sender: '192.0.2.66' }])
  })
  test('is unknown if that line is older, because the MASTER may have changed', () => {
    const found = findLogErrors([...lines, line('(VI_1) expected 2 VIPs but received 1', { time: 60_000 })])
    expect(found).toMatchObject([{ id: 'other-vips', sender: undefined }])
  })
})
