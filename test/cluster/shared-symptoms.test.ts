import { expect, test } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { identifyProblem } from '../../lib/cluster/model/occurrences/incidents.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { Monitor } from './pager/monitor.ts'

const open = (name: string): Snapshot => openSnapshot(readSnapshot(`random-changes/${name}`))
const listCauses = (snapshot: Snapshot) =>
  makeCluster(snapshot).faults.flatMap(({ hurtsUsers, cause }) => (hurtsUsers ? cause.rule : []))

function withStatusOfWebsites(snapshot: Snapshot, status: number): Snapshot {
  const copy = structuredClone(snapshot)
  for (const { answer } of copy.websites?.visits ?? [])
    if (answer?.status === 502) Object.assign(answer, { status })
  return copy
}

test.each([
  ['a service and its websites give 502', 'nginx/application', 'status'],
  ['a service and its websites do not answer', 'nginx/tcp-notsent-lowat-6', 'no-answer'],
  ['the clients of three pools get 500', 'nginx/application-3', 'requests-failing'],
  ['a real server fails on two ports', 'dr/application', 'server-outlier'],
  ['our request meets the dead backend of its website', 'nginx/input-policy-6', 'back-end-down'],
  ['one of two filtered directors has another change too', 'dr/input-policy-3', 'real-server-filtered'],
  ['keepalived leaves its VIPs behind after a mistake in its file', 'dr/virtual-router-id-3', 'vrrp-stops'],
  ['a director stops using ARP', 'haproxy/arp-5', 'no-back-end'],
])('there is one fault if %s', (_, name, rule) => {
  expect(listCauses(open(name))).toEqual([rule])
})

test('websites with another status stay a fault of their own', () => {
  expect(listCauses(withStatusOfWebsites(open('nginx/application'), 500))).toHaveLength(2)
})

test('websites that have failed for an hour stay a fault of their own', () => {
  const snapshot = open('nginx/application')
  const { run, list } = snapshot.occurrences as NonNullable<Snapshot['occurrences']>
  const first = snapshot.ended - 3_600_000
  const old = makeCluster(snapshot)
    .problems.filter(({ rule }) => rule === 'website-failed')
    .map(each => ({
      kind: 'problem' as const,
      subject: identifyProblem(each),
      before: first - 60_000,
      first,
      last: Number(run?.ended),
    }))
  expect(listCauses({ ...snapshot, occurrences: { run, list: [...list, ...old] } })).toHaveLength(2)
})

test('websites that join a fault still notify', () => {
  const monitor = new Monitor('clients', 1)
  const snapshot = open('nginx/application')
  for (const each of [withStatusOfWebsites(snapshot, 200), snapshot])
    for (let run = 0; run < 5; run++) monitor.run(each)
  expect(monitor.mails).toEqual([
    expect.stringContaining(':443'),
    expect.stringContaining('blog.example.com'),
  ])
})
