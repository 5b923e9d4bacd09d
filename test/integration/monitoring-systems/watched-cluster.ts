import { expect, test } from 'vitest'
import type { PlanService } from '../../../lib/objects/plan/plan.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import type { Alarm } from './alarms.ts'
import { makeScene, type Scene, stopServing } from './scene.ts'

/** A monitoring system that runs the generated objects of a scene. */
export interface Monitor extends AsyncDisposable {
  /** States of all services by `host!service`, -1 for a soft state. undefined until each has a result. */
  states(): Promise<Record<string, number> | undefined>
  /** The output of each host and service, to explain a failed test. */
  outputs(): Promise<string>
  alarms(): Alarm[]
}

const key = ({ host, name }: Pick<PlanService, 'host' | 'name'>) => `${host}!${name}`

/** The states while the service of r1 is stopped. */
const whileStopped = {
  'r1!Real server DR 192.0.2.10': 2,
  'r1!Real server DR 2001:db8::10': 2,
  'vip4!TCP 80': 1,
  'vip6!TCP 80': 1,
}

/** Waits until every service has its expected state. Default: OK. */
async function untilStates(
  monitor: Monitor,
  scene: Scene,
  expected: Readonly<Record<string, number>>,
): Promise<void> {
  const all = Object.fromEntries(
    [...scene.plan.services, scene.plan.whole ?? []]
      .flat()
      .map(each => [key(each), expected[key(each)] ?? 0]),
  )
  let last: unknown
  try {
    await until(
      'the states',
      async () => {
        const states = await monitor.states()
        last = states
        return states !== undefined && Object.entries(all).every(([name, state]) => states[name] === state)
          ? true
          : undefined
      },
      120,
    )
  } catch {
    expect(last, await monitor.outputs()).toEqual(all)
  }
}

/**
 * Tests a generated cluster in a monitoring system.
 * @param scale so many seconds in the site file last one second in this test
 */
export function testCluster(
  daemon: 'nagios4' | 'icinga2',
  start: (scene: Scene) => Promise<Monitor>,
  scale: number,
): void {
  const pace = (interval: number, attempts: number) =>
    `check: { interval: ${interval * scale}, retry: ${5 * scale}, attempts: ${attempts} }\n`
  need(
    daemon,
    'nrpe',
    'netns',
    'keepalived',
    'arping',
    'ndisc6',
    'busybox',
    'binaries',
    'reachable',
  )(`a generated cluster in ${daemon}`, () => {
    test('shows a fault in the right services, but only those of the whole cluster notify', async () => {
      // The fault exists from the start. Frequent checks would only slow down the service of the whole cluster.
      await using scene = await makeScene(`${pace(15, 2)}notify: { grace: 0 }\n`)
      await stopServing(scene.lan.r1)
      await using monitor = await start(scene)
      await untilStates(monitor, scene, { ...whileStopped, 'shop-cluster!Cluster': 2 })
      await waitForAlarms(monitor, ['shop-cluster!Redundancy'])
      expect(await monitor.outputs()).toMatch(
        /^shop-cluster!Cluster.*CRITICAL - on r1, nothing listens on port 80/m,
      )
      // After their retries, the services read the look of Clients.
      for (const name of ['shop-cluster!Cluster', 'r1!Real server DR 192.0.2.10']) {
        const isShared = new RegExp(`^${name}[ :].* share one snapshot`, 'm')
        await until(
          `${name} to use the shared snapshot`,
          async () => isShared.test(await monitor.outputs()) || undefined,
          60,
        )
      }
    }, 300_000)
  })
}

/** Waits for alarms of all these, and expects no others. */
async function waitForAlarms(monitor: Monitor, expected: readonly string[]): Promise<void> {
  const listProblems = () =>
    monitor
      .alarms()
      .filter(({ type }) => type === 'PROBLEM')
      .map(({ host, service }) => `${host}!${service}`)
      .toSorted()
  const isAll = () => (expected.every(each => listProblems().includes(each)) ? true : undefined)
  await until(`alarms of ${expected.join(', ')}`, isAll, 180).catch(async error => {
    throw new Error(`${error}\n${JSON.stringify(listProblems())}\n${await monitor.outputs()}`)
  })
  expect(listProblems()).toEqual(expected)
}
