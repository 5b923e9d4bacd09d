/** What must hold after the commands of the administrator. The test continues after most failures, so that one run shows all. */
import { readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { checkOnce, expectStates, type Result, readServices } from '../../docs/monitoring-system.ts'
import { until } from '../../support/until.ts'
import { listChanges } from '../setup/changes.ts'
import { type Snapshot, takeSnapshot } from '../setup/snapshot.ts'
import { ownCommand, ownNrpe } from './own-nrpe.ts'
import { ownServices } from './own-objects.ts'
import { directors, type Name, servers } from './plan.ts'
import { mailbox, type Site } from './site.ts'

export type Results = ReadonlyMap<string, Result>

export function readResults({ monitor, system }: Site): Promise<Results> {
  const read = async (): Promise<Results | undefined> => {
    const results: Results = await readServices(monitor, system)
    return results.size > 0 ? results : undefined
  }
  return until('the results of the monitoring system', read, 120)
}

/** Exactly these hosts and services exist, and each has an OK result from `since` or later. */
export async function expectGreen(site: Site, services: readonly string[], since?: Date): Promise<Results> {
  const list = async (): Promise<string[]> => [...(await readResults(site)).keys()].sort()
  await expect.poll(list, { interval: 500 }).toEqual(services.toSorted())
  const expectOk = (names: readonly string[], time: Date): Promise<void> =>
    expectStates(site.monitor, site.system, Object.fromEntries(names.map(name => [name, 0])), time)
  // The time of a result has whole seconds.
  await sleep(1000 - (Date.now() % 1000))
  const now = new Date()
  await expectOk(services, since ?? now)
  await expectOk(ownServices, now)
  return readResults(site)
}

/**
 * No source may stay unchecked. A busy guest may miss one, and the services share the answer of a director for one interval.
 * So a check runs again until that answer has expired.
 */
export async function expectAllChecked({ monitor, system }: Site, results: Results): Promise<void> {
  const describe = ({ output, more }: Result): string => `${output}\n${more}`
  const end: number = Date.now() + 90_000
  for (let [name, result] of results) {
    while (describe(result).includes('not checked')) {
      const isLast: boolean = Date.now() > end
      result = await checkOnce(monitor, system, name)
      if (isLast) break
    }
    expect.soft(describe(result), name).not.toContain('not checked')
  }
}

/** Returns the lines of the log about hosts and services that were not OK, also in a SOFT state. */
export async function readProblems({ monitor, system }: Site): Promise<string[]> {
  const log: string = await monitor.shell(`find ${system.logFolder} -name '*.log' -exec cat {} +`)
  return log.match(/^\[\d+\] (?:HOST|SERVICE) ALERT: .*;(?:WARNING|CRITICAL|UNKNOWN|DOWN);.*/gm) ?? []
}

/**
 * A service that was missing at some reload would have begun its history again. Nagios sets the time at the second check.
 * The recovery from a SOFT problem also counts as a hard change.
 */
export async function expectSameHistory(site: Site, before: Results, after: Results): Promise<void> {
  const problems: string[] = await readProblems(site)
  const isLost = ([name, { lastHardChange }]: [string, Result]): boolean => {
    const subject = name.endsWith('!')
      ? `HOST ALERT: ${name.slice(0, -1)};`
      : `SERVICE ALERT: ${name.replace('!', ';')};`
    const hasFailed = problems.some(
      line => line.includes(subject) && parseInt(line.slice(1), 10) >= lastHardChange,
    )
    return (
      lastHardChange > 0 &&
      after.has(name) &&
      after.get(name)?.lastHardChange !== lastHardChange &&
      !hasFailed
    )
  }
  const lost: string[] = [...before].filter(isLost).map(([name]) => name)
  expect.soft(lost, 'services with a new history').toEqual([])
}

/** The second monitoring host may call exactly the hosts that the site has allowed. */
export async function expectOwnNrpe({ hosts }: Site): Promise<void> {
  for (const { host, allowed } of ownNrpe) {
    const words: string[] = ['/usr/lib/nagios/plugins/check_nrpe', '-H', host, '-t', '30', '-c', ownCommand]
    const { stdout } = await hosts['other-mon'].run(words)
    expect
      .soft(stdout.includes(`backup of ${host}`), `${host}: ${stdout}`)
      .toBe(allowed.includes('other-mon'))
  }
}

/** The notifications since the last call. */
export function takeMails({ monitor }: Site): string[] {
  const text: string = readFileSync(monitor.path(mailbox), 'utf8')
  if (text !== '') writeFileSync(monitor.path(mailbox), '')
  return text.match(/.+/g) ?? []
}

const agents: readonly Name[] = [...directors, ...servers]

const describeAgent: string = `systemctl show -p MainPID -p ExecReload nagios-nrpe-server
find /etc/nagios /etc/sudoers.d /etc/lvs-checks* -type f -printf '%p %i %C@\\n' 2>/dev/null || true`

/** Runs the action, and returns the directors and servers on which it has written our files, or restarted NRPE. */
export async function listTouchedHosts({ hosts }: Site, action: () => Promise<unknown>): Promise<Name[]> {
  const describe = (): Promise<string[]> => Promise.all(agents.map(name => hosts[name].shell(describeAgent)))
  const before: string[] = await describe()
  await action()
  const after: string[] = await describe()
  return agents.filter((_name, index) => before[index] !== after[index])
}

export type Snapshots = ReadonlyMap<Name, Snapshot>

export async function takeSnapshots({ hosts }: Site): Promise<Snapshots> {
  const take = async (name: Name) => [name, await takeSnapshot(hosts[name])] as const
  return new Map(await Promise.all((['monitor', ...agents] as const).map(take)))
}

/** The administrator has confirmed the keys of hosts. The checks keep their state directory. */
const harmless: RegExp =
  /^monitor: \w+ file (?:\/home\/admin\/\.ssh\/known_hosts|\/var\/(?:cache|tmp)\/lvs-checks(?:-\d+)?(?:\/|$))/

/** Lists each change since the snapshots that the text does not name. */
export async function listUnnamedChanges(
  site: Site,
  before: Snapshots,
  text: string = '',
): Promise<string[]> {
  const lists = [...before].map(async ([name, snapshot]) =>
    listChanges(snapshot, await takeSnapshot(site.hosts[name]), text).map(change => `${name}: ${change}`),
  )
  return (await Promise.all(lists)).flat().filter(change => !harmless.test(change))
}
