import { expect, test } from 'vitest'
import { watchConfiguration } from '../../../lib/cluster/commands/objects/plan-objects.ts'
import { checkOf, wordsOf } from '../../../lib/objects/plan/call.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { describeCall } from '../../../lib/plugin/run/present.ts'
import { checks, pair, planOf } from '../../support/plan.ts'

test.each(['transport: nrpe', 'transport: ssh'])(
  'each option of a generated call has its effect: %s',
  site => {
    const plan = watchConfiguration(planOf(pair, site), 'nagios:0a1b')
    const all = [...plan.hosts, ...plan.services, plan.whole, plan.failover, plan.configuration]
    const calls = [...all, ...plan.questions.map(({ services }) => services[0])].flatMap(
      each => each?.call ?? [],
    )
    expect(calls.length).toBeGreaterThan(20)
    const notes = calls.flatMap(call => {
      const check = checkOf(call, checks)
      const read = readCall(check, wordsOf(call, check))
      return 'stdout' in read ? read.stdout : describeCall(read)
    })
    expect(notes).toEqual([])
  },
)
