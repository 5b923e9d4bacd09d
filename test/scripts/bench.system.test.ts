import { expect, test } from 'vitest'
import { registry } from '../../lib/cluster/registry.ts'
import { commandsOf, planBench } from '../../scripts/bench/commands.ts'
import type { BenchCommand } from '../../scripts/bench/launch.ts'
import { need } from '../support/need.ts'

need('binaries', 'ping')('the plan', () => {
  const ports = { tcp: 1, http: 2, https: 3, authority: '/ca.pem', clusters: '/clusters' }
  const ours = Object.keys(registry)
  const called = (command: BenchCommand) => ours.filter(name => command.words[0]?.endsWith(`/dist/${name}`))

  test('measures the start of each check, and a real call of each check', () => {
    const plan = planBench(ports)
    expect([...new Set(plan.starts.flatMap(called))]).toEqual(ours)
    expect([...new Set(plan.checks.flatMap(each => called(each.ours)))].sort()).toEqual([...ours].sort())
  })

  test('has a different title for each command', () => {
    const plan = planBench(ports)
    const titles = [...plan.starts, ...plan.checks.map(each => each.ours)].map(({ title }) => title)
    expect(titles).toEqual([...new Set(titles)])
    expect(commandsOf(plan)[1]).toBe(plan.floor)
  })
})
