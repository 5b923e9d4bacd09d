import { chmodSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { makeLan } from '../../support/lan.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { type Cluster, startCluster } from './cluster.ts'
import { compareMails, countMails, type Notification, readMail } from './compare.ts'
import { describeEvent, directors, ownFaults, questions } from './events.ts'
import type { Step } from './model.ts'
import { type Monitor, patience, startMonitor } from './monitor.ts'
import { pace } from './site.ts'
import { systems } from './systems.ts'

/** What has happened after an event, in lines of text. */
export interface Report {
  /** The event and its mails. */
  readonly diary: readonly string[]
  /** The differences from the model, with the output of the checks. */
  readonly faults: readonly string[]
}

/** One cluster that Nagios and Icinga 2 watch at the same time. */
export interface Night extends AsyncDisposable {
  play(step: Step): Promise<Report>
  /** Waits for mails that come after the last step. */
  finish(last: Step): Promise<Report>
}

export async function startNight(): Promise<Night> {
  await using stack = new AsyncDisposableStack()
  const lan = stack.use(await makeLan())
  const cluster = stack.use(await startCluster(lan))
  const shared = stack.use(makeDirectory()).path
  chmodSync(shared, 0o777)
  const monitors = [
    stack.use(await startMonitor(lan.m, systems.nagios, shared)),
    stack.use(await startMonitor(lan.x, systems.icinga, shared)),
  ]
  // Icinga takes a service without a result for one that has failed once.
  await Promise.all(monitors.map(each => each.checkOnce()))
  const watchers = monitors.map(watch)
  const report = async (title: string, step: Step): Promise<Report> => {
    const reports = await Promise.all(watchers.map(each => each(step)))
    return {
      diary: [title, ...reports.flatMap(({ diary }) => diary)],
      faults: reports.flatMap(({ faults }) => faults),
    }
  }
  const all = stack.move()
  return {
    play: async step => {
      await cause(step, cluster, monitors)
      return await report(describeEvent(step.event), step)
    },
    finish: async last => {
      await setTimeout(3 * pace.retry * 1000)
      return await report('morning', { ...last, checks: 0, mails: [] })
    },
    [Symbol.asyncDispose]: () => all.disposeAsync(),
  }
}

async function cause({ event, world }: Step, cluster: Cluster, monitors: readonly Monitor[]): Promise<void> {
  const tell = (monitor: Monitor) => {
    if (event.kind === 'reload') return monitor.reload()
    if (event.kind === 'acknowledge') return monitor.acknowledge(event.service)
    const own = ownFaults.find(each => event.conditions.includes(each))
    if (own !== undefined) return monitor.switchOwnFault(own, event.kind === 'start')
    const director = directors.find(each => event.conditions.includes(`${each} has a downtime`))
    return director && monitor.switchDowntime(director, event.kind === 'start')
  }
  await Promise.all([cluster.change(world.conditions), ...monitors.map(tell)])
}

/** Returns a function that runs the checks of a step, and judges all mails since the step before. */
function watch(monitor: Monitor): (step: Step) => Promise<Report> {
  const { system } = monitor
  let judged = 0
  const listNew = () =>
    monitor
      .mails()
      .slice(judged)
      .map(each => readMail(each, system))
  // No further check can run meanwhile. If a mail is missing, the comparison names it.
  const awaitMails = async (step: Step): Promise<Notification[]> => {
    const hasAll = () => listNew().length >= countMails(step) || undefined
    await until('the mails', hasAll, pace.retry + patience).catch(() => undefined)
    return listNew()
  }
  return async step => {
    const first: Step = { ...step, mails: step.mails.filter(({ isAtOnce }) => isAtOnce) }
    let atOnce: Notification[] = []
    for (let count = 1; count < step.checks; count++) {
      await monitor.checkOnce()
      if (count === 1 && first.mails.length > 0) atOnce = await awaitMails(first)
    }
    const early = listNew()
      .slice(atOnce.length)
      .filter(({ type }) => type === 'PROBLEM')
    if (step.checks > 0) await monitor.checkOnce()
    const seen = await awaitMails(step)
    judged += seen.length
    const checks = monitor.checks().filter(({ output }) => output !== undefined)
    const faults = [
      ...compareMails(first, atOnce, monitor.outputs()).map(fault => `after the first check, ${fault}`),
      ...compareMails(step, seen, monitor.outputs()),
      ...early.map(({ to, subject }) => `${to} got ${subject} before the last attempt`),
    ]
    const outputs = questions.map(
      question =>
        `the last check of ${question}: ${checks.findLast(each => each.question === question)?.output}`,
    )
    return {
      diary: seen.map(({ to, subject, info }) => `  ${system.name} to ${to}: ${subject} ${info}`),
      faults: faults.length === 0 ? [] : [...faults, ...outputs].map(each => `${system.name}: ${each}`),
    }
  }
}
