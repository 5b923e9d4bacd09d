import { expect, test } from 'vitest'
import { checkOf, wordsOf } from '../../../lib/cluster/site/options/call.ts'
import { watchConfiguration } from '../../../lib/commands/objects/watch-configuration.ts'
import { describeCall, readCall } from '../../../lib/runtime/run.ts'
import { checks, pair, planOf } from '../../support/plan.ts'

test.each(['transport: nrpe', 'transport: ssh'])(
  'each option of a generated call has its effect: %s',
  site => {
    const plan = watchConfiguration(planOf(pair, `alarms: cluster\n${site}`), 'nagios:0a1b')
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
