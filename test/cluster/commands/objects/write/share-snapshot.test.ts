import { execFileSync } from 'node:child_process'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { check } from '../../../../../lib/cluster/checks/lvs-cluster.ts'
import { renderFiles } from '../../../../../lib/cluster/commands/objects/write/render.ts'
import { shareSnapshot } from '../../../../../lib/cluster/commands/objects/write/share-snapshot.ts'
import { makeClusterPlan } from '../../../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { run } from '../../../../../lib/plugin/run/run.ts'
import { checks, pair, siteOf } from '../../../../support/plan.ts'
import { deafProbes } from '../../../../support/probes.ts'

function share(yaml: string) {
  const site = siteOf(yaml)
  const plan = shareSnapshot(makeClusterPlan(pair, site, { site: '/etc/lvs-checks/shop.yaml' }), site)
  const [clients, redundancy] = plan.questions.map(({ services }) => services[0])
  return { plan, clients, redundancy }
}

test('by default, only Clients looks, and Redundancy reads its snapshot every 20 s', () => {
  const { plan, clients, redundancy } = share('transport: ssh')
  expect(clients).toMatchObject({
    shared: { seconds: 70, isNew: true },
    interval: 60,
    retry: 20,
    attempts: 3,
  })
  expect(redundancy).toMatchObject({
    shared: { seconds: 70, isNew: false },
    interval: 20,
    retry: 10,
    attempts: 3,
  })
  const asking = plan.services.filter(({ call, command }) => call === undefined || command !== undefined)
  expect(new Set([plan.whole, plan.failover, ...asking].map(each => each?.shared?.isNew))).toEqual(
    new Set([false]),
  )
})

const pace = fc.record({
  interval: fc.constantFrom(10, 30, 45, 60, 120, 300),
  retry: fc.constantFrom(1, 5, 20, 60, 90),
  attempts: fc.integer({ min: 1, max: 5 }),
})

test('Redundancy alarms no later than with looks of its own, at each pace and each offset', () => {
  fc.assert(
    fc.property(pace, pace, pace, fc.nat(299), (usual, clients, wanted, offset) => {
      const notify = { clients: { check: clients }, redundancy: { check: wanted } }
      const shared = share(`check: ${JSON.stringify(usual)}\nnotify: ${JSON.stringify(notify)}`)
      const { interval = 0, retry = 0, attempts = 0, shared: own } = shared.redundancy ?? {}
      const oldest = own?.isNew === false ? own.seconds : 0
      expect(shared.clients).toMatchObject({ ...clients, shared: { isNew: true } })
      expect(attempts).toBe(wanted.attempts)
      expect(retry).toBeGreaterThanOrEqual(wanted.retry / 2)
      // The fault begins just after the look at 0.
      const period = shared.plan.whole?.shared?.isNew ? usual.interval : clients.interval
      let seen = offset % interval || interval
      while (seen < period && seen <= oldest) seen += interval
      const promised = wanted.interval + (wanted.attempts - 1) * wanted.retry
      expect(seen + (attempts - 1) * retry).toBeLessThanOrEqual(promised)
    }),
    { numRuns: 200 },
  )
})

test('with share: false, each service keeps its own snapshot and its pace', () => {
  const { plan, redundancy } = share('share: false')
  expect(JSON.stringify(plan)).not.toContain('"shared"')
  expect(redundancy).toMatchObject({ interval: 60, retry: 20 })
})

test.each(['clients', 'redundancy'])(
  'in Nagios, a numbered service of %s only starts the check if it may have news',
  async about => {
    const site = siteOf()
    const plan = makeClusterPlan(pair, site, { site: '/etc/lvs-checks/shop.yaml' })
    const text = renderFiles('nagios', plan, site, checks)[1]?.text ?? ''
    const [, line = ''] = new RegExp(`lvs-lvs-${about}-news\\n +command_line +(.*)`).exec(text) ?? []
    const runLine = (states: string) => {
      const command = line
        .replace(/\$SERVICESTATE.*\$SERVICESTATE\$/, states)
        .replace(/\$USER1\$.*/, 'echo started')
      return execFileSync('/bin/sh', ['-c', command], { encoding: 'utf8' })
    }
    const words = ['--alarm', '2', '--about', about, '--previous', 'HARD,0,OK,OK,OK,']
    const own = await run(check, words, new AbortController().signal, { probes: deafProbes, colour: false })
    expect(text.match(new RegExp(`check_command +lvs-lvs-${about}-news!--alarm`, 'g'))).toHaveLength(2)
    expect(['OK,OK', 'WARNING,OK', 'OK,CRITICAL'].map(runLine)).toEqual([
      own.stdout,
      'started\n',
      'started\n',
    ])
  },
)
