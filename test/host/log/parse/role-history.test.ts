import { describe, expect, test } from 'vitest'
import { findLogErrors, logErrorKinds } from '../../../../lib/host/log/parse/errors.ts'
import type { LogLine } from '../../../../lib/host/log/parse/event.ts'
import { withoutAbortedStarts } from '../../../../lib/host/log/parse/reloads.ts'
import { buildRoleHistories } from '../../../../lib/host/log/parse/role-history.ts'
import { findServerChanges } from '../../../../lib/host/log/parse/server-changes.ts'
import { stateLine } from '../../../../lib/host/log/parse/state-lines.ts'
import { findTransitions } from '../../../../lib/host/log/parse/transitions.ts'
import { linesOf, scenesOf, versions } from '../../../oracle/versions/logs.ts'
import { line, timed } from './support.ts'

/** `!` marks the beginning of a disturbance. */
function tell(lines: readonly LogLine[], instance = 'VI_1'): string[] {
  const steps = buildRoleHistories(lines).get(instance)?.steps ?? []
  return steps
    .filter(({ cause }) => cause.kind !== 'start')
    .map(({ to, cause: { text, detail }, isUpset: isDisruption }) =>
      [isDisruption ? '!' : [], `${to ?? 'stays'}:`, text, detail ? `(${detail})` : []].flat().join(' '),
    )
}

describe.each(versions)('the logs of keepalived %s', version => {
  test.each([
    ['healthy-brief', 'd1', ['! stopped: keepalived stopped', '! stopped: keepalived stopped']],
    [
      'script-succeeds-again',
      'd1',
      [
        '! FAULT: the tracked script chk_shop failed (exited with status 1)',
        'BACKUP: the tracked script chk_shop succeeded',
        'MASTER: the tracked script chk_shop succeeded',
      ],
    ],
    [
      'link-up-again',
      'd2',
      ['! MASTER: the adverts of the MASTER stopped', 'BACKUP: 192.0.2.2 sent a higher priority (150)'],
    ],
    ['script-times-out', 'd1', ['! FAULT: the tracked script chk_shop timed out']],
    [
      'script-weight',
      'd1',
      ['! BACKUP: the tracked script chk_shop failed (exited with status 1, priority from 150 to 90)'],
    ],
    ['script-weight', 'd2', ['! MASTER: 192.0.2.2 sent a lower priority (90)']],
    [
      'link-up-again',
      'd1',
      [
        '! FAULT: interface eth0 went down',
        'BACKUP: interface eth0 came up',
        'MASTER: interface eth0 came up',
      ],
    ],
    ['killed-and-started', 'd1', ['! stopped: keepalived started again without a clean stop']],
  ] as const)('%s on %s', (scene, host, expected) => {
    expect(tell(linesOf(version, scene, host))).toEqual(expected)
  })

  test('a second keepalived that ends at once is not a restart', () => {
    expect(tell(withoutAbortedStarts(linesOf(version, 'started-twice', 'd1')))).toEqual([])
  })

  test('a removal names the failed health check', () => {
    expect(findServerChanges(linesOf(version, 'page-fails', 'd1'))).toMatchObject([
      { isRemoval: true, cause: { text: 'its HTTP check failed', detail: undefined } },
    ])
  })

  test('the lines about states are enough for all roles and lasting faults', () => {
    const ids = logErrorKinds.flatMap(({ id, lasts }) => (lasts === 'until ended' ? id : []))
    const statesOf = (lines: readonly LogLine[]) => ({
      roles: findTransitions(lines),
      faults: findLogErrors(lines).flatMap(({ id, subject }) => (ids.includes(id) ? `${id} ${subject}` : [])),
    })
    for (const scene of scenesOf(version))
      for (const host of ['d1', 'd2'] as const) {
        const lines = linesOf(version, scene, host)
        expect(statesOf(lines.filter(({ text }) => stateLine.test(text))), scene).toEqual(statesOf(lines))
      }
  })
})

const master = [
  '0 Starting Keepalived v2.2.7',
  '0 (VI_1) Entering BACKUP STATE (init)',
  '4 (VI_1) Entering MASTER STATE',
]
const outranked = (second: number): string[] => [
  `${second} (VI_1) Master received advert from 192.0.2.3 with higher priority 100, ours 90`,
  `${second} (VI_1) Entering BACKUP STATE`,
]

test.each([
  [
    'a stall of the MASTER',
    ['60 A thread timer expired 0.9 seconds ago', '90 A thread timer expired 4.775263 seconds ago'],
    ['! stays: keepalived stalled (its timer was 4.8 s late)'],
  ],
  ['a stop', ['60 Stopping', '61 Stopped Keepalived v2.2.7'], ['! stopped: keepalived stopped']],
  [
    'a reload with another priority',
    ['60 Reloading ...', ...outranked(63)],
    ['! BACKUP: keepalived was reloaded'],
  ],
  [
    'an earlier reload is not a cause',
    ['30 Reloading ...', ...outranked(63)],
    ['BACKUP: 192.0.2.3 sent a higher priority (100)'],
  ],
  [
    'a tracked process',
    ['60 Quorum lost for tracked process haproxy', '60 (VI_1) Entering FAULT STATE'],
    ['! FAULT: the tracked process haproxy was missing'],
  ],
  [
    'a priority without a logged cause',
    ['60 (VI_1) Changing effective priority from 150 to 90', ...outranked(63)],
    ['! BACKUP: the priority fell (from 150 to 90)'],
  ],
  [
    'an earlier script is not a cause',
    ['50 VRRP_Script(other) failed', '60 (VI_1) Entering FAULT STATE'],
    ['! FAULT: keepalived entered FAULT state without a logged cause'],
  ],
  [
    'a member of a sync group follows the other one',
    [
      '5 (VI_2) Entering MASTER STATE',
      '60 VRRP_Script(chk) failed',
      '60 (VI_2) Changing effective priority from 150 to 90',
      ...outranked(63).map(text => text.replace('VI_1', 'VI_2')),
      '63 VRRP_Group(G) Syncing instances to BACKUP state',
      '63 (VI_1) Entering BACKUP STATE',
    ],
    ['! BACKUP: the tracked script chk failed (priority from 150 to 90)'],
  ],
])('%s', (_, texts, expected) => {
  expect(tell(timed(...master, ...texts))).toEqual(expected)
})

const server = '[192.0.2.21]:tcp:80'
const http = `HTTP_CHECK on service ${server} failed after 1 retries.`
const misc = `Misc check for [${server} VS [192.0.2.10]:tcp:80] by [/bin/check --password secret]`

test.each([
  [[`HTTP status code error to server ${server}.`, http], 'its HTTP check failed', 'unexpected HTTP status'],
  [[`Timeout connecting server ${server}.`, http], 'its HTTP check failed', 'timeout connecting'],
  [['Timeout connecting server [192.0.2.22]:tcp:80.', http], 'its HTTP check failed', undefined],
  [
    [`TCP connection to ${server} timeout.`, `TCP_CHECK on service ${server} failed.`],
    'its TCP_CHECK failed',
    'timeout',
  ],
  [
    [`${misc} failed after 2 retries (exited with status 3).`],
    'its MISC_CHECK failed',
    'exited with status 3',
  ],
  [[`${misc} timed out.`], 'its MISC_CHECK failed', 'timed out'],
  [[`${misc} succeeded.`], undefined, undefined],
])('a removal after %j', (texts, text, detail) => {
  const lines = [...texts, `Removing service ${server} from VS [192.0.2.10]:tcp:80`].map(each => line(each))
  const [{ cause } = {}] = findServerChanges(lines)
  expect([cause?.text, cause?.detail]).toEqual([text, detail])
})
