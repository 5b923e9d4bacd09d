/** The steps of an upgrade to today's package, and the mails that they may send. */
import { expect } from 'vitest'
import { settleAll } from '../../../scripts/bench/footprint/hosts.ts'
import { makeHostPackage } from '../../support/host-package.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'
import { until } from '../../support/until.ts'
import { installPackage, type WatchedPair } from './watched-pair.ts'

/** Lets the states become HARD, and returns the only new mail. */
export async function expectMail(pair: WatchedPair, subject: RegExp): Promise<string> {
  await pair.settle()
  const mails: string[] = await until(
    `the mail ${subject}`,
    () => [pair.takeMails()].find(all => all.length > 0),
    60,
  )
  expect(mails).toEqual([expect.stringMatching(subject)])
  return mails.join()
}

/** @param alarm the service whose alarm has been open since before the upgrade */
export async function expectQuiet(pair: WatchedPair, step: string, alarm?: string): Promise<void> {
  const problems: string[] = await pair.settle()
  expect(
    problems.filter(each => !each.startsWith(`${alarm}:`)),
    step,
  ).toEqual([])
  if (alarm === undefined) await pair.expectGreen()
  expect(pair.takeMails(), step).toEqual([])
}

/** Repeats the checks that notify until the work has ended. */
export async function checkDuring(pair: WatchedPair, work: Promise<unknown>): Promise<void> {
  let isWorking: boolean = true
  const check = async () => {
    while (isWorking) await pair.checkAlarms()
  }
  await settleAll([check(), work.finally(() => (isWorking = false))])
}

async function upgrade(pair: WatchedPair, host: BootedHost): Promise<void> {
  const { deb } = await makeHostPackage()
  await checkDuring(pair, installPackage(host, deb))
}

export async function upgradeMonitor(pair: WatchedPair, alarm?: string): Promise<void> {
  const { monitor, system } = pair
  const findProcess = (unit: string) => monitor.shell(`systemctl show --value -p MainPID ${unit}`)
  const [serve, daemon] = await Promise.all(['lvs-checks@nagios', system.unit].map(findProcess))
  await upgrade(pair, monitor)
  const isNew = async () => ![serve, '0\n'].includes(await findProcess('lvs-checks@nagios')) || undefined
  await until('serve to restart by itself', isNew, 120)
  await expectQuiet(pair, 'the new package on the monitoring host', alarm)
  expect(await findProcess(system.unit)).toBe(daemon)
}

export async function upgradeDirectors(pair: WatchedPair, alarm?: string): Promise<void> {
  for (const host of pair.directors) {
    await upgrade(pair, host)
    await expectQuiet(pair, `the new package on ${host.name}`, alarm)
  }
}
