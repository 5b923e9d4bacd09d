/** Evaluates one HAProxy or nginx on a director: its pools, duplicate instances, connection limits, and failed reloads. */

import { findBalancer, listServing, type ProgramFacts, type Server } from '@lvs/balancers/pools'
import {
  type Action,
  elsewhere,
  fix,
  inspect,
  orElse,
  type ProblemSubjects,
  thisHost,
  type Values,
} from '@lvs/host/findings'
import { count, formatCount, joinWords, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Finding } from '#findings.ts'
import { report } from '../rules.ts'
import type { PoolContext } from './pool-context.ts'
import { judgePools } from './pools.ts'
import { describeAbout, listNames, nameServices } from './sentences.ts'

export function judgeProgram(program: ProgramFacts, context: PoolContext): Finding[] {
  const { empty, others } = judgePools(program, findBalancer(program.name), context)
  return [
    ...empty,
    ...judgeDuplicateProxies(program),
    ...judgeLimits(program, context.held),
    ...judgeHeadroom(program),
    ...others,
    ...[judgeFailedChange(program)].flat(),
  ]
}

function judgeDuplicateProxies({ name, rivals = [] }: ProgramFacts): Finding[] {
  return rivals.map(({ pids, services }) => {
    const about: ProblemSubjects = describeAbout([{ services }])
    const text = say`${name} runs twice on ${thisHost}: processes ${joinWords(pids.map(String))} share the clients of ${joinWords(nameServices(about), 2)}`
    return report('proxy-runs-twice', text, {
      about,
      values: { role: 'proxy' },
      actions: [
        inspect('See when and how each was started', `ps -o pid,lstart,unit,args -p ${pids.join()}`),
        fix('End the one that should not run, usually the older one. This cuts off its clients'),
      ],
    })
  })
}

const raiseMaxconn: Action = orElse(fix('Raise their maxconn, or add a backend'))

function showConnections([service]: readonly string[]): Action {
  const port: string = service?.split(':').at(-1) ?? ''
  return inspect('See who has the connections', `ss -Htn state established sport = :${port}`)
}

/**
 * Reports a maxconn that is reached: by the proxy (`full`), or by the backends of a pool with queued requests.
 * `held` has the services whose VIP is on this director. Others have no clients here.
 */
function judgeLimits({ name, pools, full = [] }: ProgramFacts, held: ReadonlySet<string>): Finding[] {
  const describe = (about: ProblemSubjects, values: Values) => ({
    about,
    clients: about.services?.some(key => held.has(key)) ? undefined : ('nothing yet' as const),
    values: { role: 'proxy', ...values },
  })
  const queues = pools.flatMap(own => {
    const { name: pool, services, queued } = own
    const serving: Server[] = listServing(own)
    if (!queued || serving.length === 0) return []
    const limit: number = sumBy(serving, server => server.limit ?? 0)
    const reason: string = `${withVerb(listNames(serving), 'has', 'have', 3)} reached the limit of ${count(limit, 'connection')} (maxconn)`
    const text = say`${count(queued, 'request')} ${plural(queued, 'waits', 'wait')} in the queue of ${name} on ${thisHost}: ${reason}`
    const actions = [elsewhere(inspect(`Find out why the backends of ${pool} are slow`)), raiseMaxconn]
    return report('proxy-full', text, {
      ...describe(describeAbout([{ services }]), { pool, queued, limit }),
      actions,
    })
  })
  const limits = full.slice(0, 1).map(({ services, limit }) => {
    const about: ProblemSubjects = describeAbout([{ services }])
    const text = say`${name} on ${thisHost} has reached its limit of ${count(limit, 'connection')} (maxconn), so new clients of ${joinWords(nameServices(about), 2)} wait`
    const actions = [showConnections(services), fix('If they are real clients, raise maxconn, and reload')]
    return report('proxy-full', text, { ...describe(about, { limit }), actions })
  })
  return [...limits, ...queues]
}

/**
 * Reports connection limits that are nearly reached.
 * A frontend without a maxconn has that of the process, so one finding covers both.
 */
function judgeHeadroom({ name, reload, pools, full = [], nearlyFull = [] }: ProgramFacts): Finding[] {
  const { ofPools = [], ofProxy = [] } = Object.groupBy(nearlyFull, ({ scope }) =>
    scope === 'pool' ? 'ofPools' : 'ofProxy',
  )
  const queued = new Set(pools.flatMap(pool => (pool.queued ? pool.name : [])))
  const notYetFull = [
    ...ofProxy.slice(0, full.length > 0 ? 0 : 1),
    ...ofPools.filter(each => !queued.has(each.name)),
  ]
  return notYetFull.map(({ scope, name: part, services, used, limit }) => {
    const use: string = `${formatCount(used)} of ${formatCount(limit)} connections`
    const subject = {
      process: say`${name} on ${thisHost} uses ${use} (global maxconn)`,
      frontend: say`the frontend ${part} of ${name} on ${thisHost} uses ${use} (maxconn)`,
      pool: say`the backends of ${part} use ${use} that ${name} on ${thisHost} allows (maxconn)`,
    }[scope]
    const place: string = scope === 'process' ? 'in the section global' : `of the frontend ${part}`
    const actions =
      scope === 'pool'
        ? [elsewhere(inspect(`Find out whether the backends of ${part} are slow`)), raiseMaxconn]
        : [
            showConnections(services),
            fix(`If they are real clients, raise maxconn ${place}, and reload`, reload),
          ]
    return report('proxy-nearly-full', say`${subject}. At the limit, new clients will wait`, {
      about: describeAbout([{ services }]),
      values: { role: 'proxy', used, limit, ...(scope === 'pool' && { pool: part }) },
      actions,
    })
  })
}

/** Reports files that the proxy would not start with (`error`, from the command `test`), or else a failed reload. */
function judgeFailedChange({ name, unit, services, change }: ProgramFacts): Finding | [] {
  if (change === undefined) return []
  const { test, error, reload } = change
  const facts = {
    about: describeAbout([{ services }]),
    values: { role: 'proxy', program: name, error: error ?? reload?.error },
  }
  const again: string = unit === undefined ? test : `${test} && systemctl reload ${quoteWord(unit)}`
  const correct: Action = fix('Correct the error in its settings, then run', again)
  if (error !== undefined) {
    const start = reload
      ? say`the last reload of ${name} on ${thisHost} has failed, and a restart would fail too`
      : say`${name} on ${thisHost} would not start again`
    return report('proxy-would-not-start', say`${start}: ${error}`, {
      ...facts,
      actions: [correct],
    })
  }
  const text = say`the last reload of ${name} on ${thisHost} has failed, so it still uses its earlier files${reload?.error ? `: ${reload.error}` : ''}`
  const { errorLog } = findBalancer(name)
  const log: string =
    errorLog === undefined ? `journalctl -n 30 _TRANSPORT=stdout -u ${quoteWord(unit)}` : `tail ${errorLog}`
  return report('proxy-reload-failed', text, {
    ...facts,
    actions: [inspect('Read why', log), correct],
  })
}
