import { hasTrait } from '../../rules/rule-index.ts'
import type { Fault, Harm, Target } from '../fault.ts'
import type { Parts, Service } from '../parts.ts'
import { isOfWebsite, type Problem } from '../problem.ts'

/** Returns the search for the worst harm to each target. Its result is empty if clients do not feel a fault. */
export function indexHarms({ services, vips }: Parts): (fault: Omit<Fault, 'harms'>) => Harm[] {
  const listVipsWithout = (some: readonly Service[]) =>
    new Set(vips.map(({ address }) => address)).difference(new Set(some.map(({ vip }) => vip)))
  const all: readonly Target[] = [...services, ...listVipsWithout(services)]
  const unasked = listVipsWithout(listAsked({ services }))
  const listTargets = ({ services, vips }: Pick<Problem, 'services' | 'vips'>): readonly Target[] => {
    if (services?.size) return [...services]
    return vips?.size ? all.filter(each => vips.has(typeof each === 'string' ? each : (each.vip ?? ''))) : all
  }
  return ({ hurting, alike, consequences }) => {
    const { seen = [], expected = [] } = Object.groupBy(hurting, ({ place }) =>
      place === 'service' ? 'seen' : 'expected',
    )
    const harms = new Map<Target, Harm>()
    const findPart = (target: Target): Harm['part'] => {
      const { websites, pools } =
        hurting.find(
          each => each.rule === 'no-back-end' && typeof target !== 'string' && each.services?.has(target),
        )?.about ?? {}
      return (websites ?? pools) && { websites, pools }
    }
    const add = (statement: Problem, state: Harm['state'], targets: readonly Target[]) => {
      for (const target of targets) {
        const known = harms.get(target)
        const isSeen = statement.place === 'service'
        if (known === undefined || (known.isSeen === isSeen && state === 'CRITICAL' && known.state !== state))
          harms.set(target, {
            target,
            state,
            statement,
            isSeen,
            part: isOfWebsite(statement) ? { websites: statement.about.websites } : findPart(target),
          })
      }
    }
    for (const each of seen) {
      const isMany =
        each.clients === 'all fail' || (each.clients === 'some fail' && each.state === 'CRITICAL')
      add(each, isMany ? 'CRITICAL' : 'WARNING', each.services?.size ? [...each.services] : [each.host])
    }
    for (const each of expected) {
      const isVague = each.services === undefined && !each.vips?.size
      // The connections show which services such a fault reaches.
      const isRefuted = (target: Target) =>
        seen.length > 0 &&
        (isVague || (each.clients === 'all fail' && typeof target !== 'string' && target.test === 'asked'))
      const targets = listTargets(each).filter(target => !isRefuted(target))
      // A tree shows what clients get, also if no request asks for their website.
      const isCertain =
        each.clients === 'all fail' || (hasTrait(each.rule, 'of back end') && each.state === 'CRITICAL')
      add(each, isCertain ? 'CRITICAL' : 'WARNING', targets)
    }
    // Ping is the only witness for a VIP whose services nobody asks.
    for (const each of [...alike, ...consequences])
      if (each.shows === 'VIP' && each.state === 'CRITICAL' && unasked.has(each.host))
        add(each, 'CRITICAL', listTargets({ vips: new Set([each.host]) }))
    return [...harms.values()]
  }
}

/** The services that were asked through their VIP, with or without success. */
export function listAsked({ services }: Pick<Parts, 'services'>): Service[] {
  return services.filter(each => each.test === 'asked' && !isLeftOver(each))
}

/** An entry of the IPVS table that fails, but that nobody needs. It says nothing about the clients. */
export function isLeftOver({ isUnused, answers }: Service): boolean {
  return isUnused === true && !answers.or(true)
}

/** True if this statement leaves open whether the clients of a service are served. */
export function isDoubt({ state, place, rule, servers, values }: Problem): boolean {
  const isAboutVip = place === 'service' && servers === undefined && values.skipped === undefined
  return (
    state === 'UNKNOWN' && (isAboutVip || rule === 'cluster-unreadable' || rule === 'monitoring-host-cut-off')
  )
}
