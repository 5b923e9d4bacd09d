import { expect, test } from 'vitest'
import { dependencies, linksOf } from '../../lib/checks/shared/dependencies.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { traceOrigins } from '../../lib/cluster/model/group/trace.ts'
import type { Problem } from '../../lib/cluster/model/problem.ts'
import type { ClusterComponent } from '../../lib/host/findings/part.ts'
import { logErrorKinds } from '../../lib/host/log/parse/errors.ts'
import { checks } from '../support/contract.ts'
import { healthy } from './support.ts'

const rules = checks.flatMap(check => Object.entries(check.rules))
const links = rules.flatMap(([, rule]) =>
  [undefined, ...Object.keys(rule.variants ?? {})].map(each => linksOf(rule, each)),
)

test('rules explain only rules that exist', () => {
  const known = new Set([
    ...rules.map(([id]) => id),
    ...logErrorKinds.map(({ id }) => `log-errors:${id}`),
    'firewall-refuses:keepalived',
    'vip-would-stay:finds itself',
    'clients-would-stay:persistence',
    'clients-would-stay:flows stay',
    'clients-would-stay:flows wait',
    'commits-hang:disk',
    'commits-hang:unknown',
  ])
  expect(links.flatMap(({ explains = [] }) => explains).filter(id => !known.has(id))).toEqual([])
})

test('no part depends on itself, and some symptom depends on each part that a rule breaks', () => {
  const reach = (part: ClusterComponent, way: readonly ClusterComponent[] = []): ClusterComponent[] => {
    expect(way).not.toContain(part)
    return [part, ...(dependencies[part] ?? []).flatMap(({ on }) => reach(on, [...way, part]))]
  }
  const needed = new Set([...new Set(links.flatMap(({ shows }) => shows ?? []))].flatMap(part => reach(part)))
  expect(links.flatMap(({ breaks = [] }) => breaks).filter(part => !needed.has(part))).toEqual([])
})

test('the root of a cycle of three problems is the same member in any order', () => {
  const cluster = makeCluster(healthy)
  const common = { host: 'd1', check: 'check_lvs_director', place: 'director', state: 'WARNING', values: {} }
  const problems = Object.entries({ effect: [], one: ['two'], two: ['three'], three: ['one', 'effect'] }).map(
    ([rule, explains]) => ({ ...common, rule, explains }) as unknown as Problem,
  )
  for (const at of problems.keys()) {
    const origins = traceOrigins([...problems.slice(at), ...problems.slice(0, at)], cluster)
    const roots = [...origins.values()].flatMap(({ causes }) => [...causes].map(({ rule }) => rule))
    expect(roots).toEqual(['one', 'one', 'one', 'one'])
  }
})
