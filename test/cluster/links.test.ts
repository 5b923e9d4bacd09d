import { expect, test } from 'vitest'
import { dependencies, linksOf } from '../../lib/checks/shared/dependencies.ts'
import type { ClusterComponent } from '../../lib/host/findings/part.ts'
import { logErrorKinds } from '../../lib/host/log/parse/errors.ts'
import { checks } from '../support/contract.ts'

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
