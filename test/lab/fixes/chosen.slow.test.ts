import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { logErrorKinds } from '../../../lib/host/log/parse/errors.ts'
import { explainAll } from '../../cluster/diagnose.ts'
import { chooseScenarios, loadScenarios } from '../runner/catalog.ts'
import { readSnapshot } from '../runner/recorded.ts'
import { openSnapshot } from '../runner/snapshot-files.ts'
import { chosen, unreached } from './chosen.ts'
import { listKinds, listKindsOfFixes } from './kinds.ts'
import { listTriedKinds } from './try.ts'

test.each([
  ['ip -6 addr add ::1 dev lo && sysctl -w a=1', ['ip address add', 'sysctl -w']],
  ['ip6tables -t raw -D PREROUTING -j DROP', ['iptables -D']],
  ['for each in a b; do ip neigh del $each dev eth0; done', ['ip neigh del']],
  ["echo 'set a; set b' | socat - /run/socket", ['socat']],
  ['/usr/sbin/nginx -t && systemctl reload nginx', ['systemctl reload']],
  ['new-program --now', ['new-program']],
])('the kinds of %s', (command, kinds) => {
  expect(listKinds(command)).toEqual(kinds)
})

function listKindsOfJudges(): string[] {
  const files: string[] = globSync(`${import.meta.dirname}/../../{checks/*,cluster/lvs-failover}/fixes.txt`)
  expect(files).not.toEqual([])
  return files.flatMap(file => readFileSync(file, 'utf8').match(/^[^#\n].*/gm) ?? [])
}

function listKindsOfLog(): string[] {
  const configured = { device: 'eth0', vip: '192.0.2.10', modules: ['ip_vs_rr'] }
  const actions = logErrorKinds.flatMap(({ hint = [] }) =>
    typeof hint === 'function' ? hint('a', 'b', 'c') : hint,
  )
  return listKindsOfFixes(actions.map(each => (typeof each === 'function' ? each(configured) : each)))
}

test('a chosen scenario tries each kind of printed fix, or chosen.ts has the reason', {
  timeout: 600_000,
}, async () => {
  const all = await loadScenarios('.')
  const tried: string[] = (await Promise.all(chooseScenarios(all, chosen).map(listTriedKinds))).flat()
  const excused: string[] = unreached.flatMap(({ kinds }) => kinds)
  const replayed = all.filter(({ name }) => readSnapshot(name) !== '')
  const advised: string[][] = await Promise.all(
    replayed.filter(({ cause }) => cause === undefined).map(listTriedKinds),
  )
  const steps = replayed.flatMap(({ name }) =>
    explainAll(openSnapshot(readSnapshot(name))).flatMap(each => each.steps),
  )
  const printed = new Set([
    ...listKindsOfJudges(),
    ...listKindsOfLog(),
    ...listKindsOfFixes(steps),
    ...advised.flat(),
  ])
  expect([...printed.difference(new Set([...tried, ...excused]))], 'neither tried nor unreached').toEqual([])
  expect(
    excused.filter(kind => tried.includes(kind)),
    'tried, but listed as unreached',
  ).toEqual([])
})
