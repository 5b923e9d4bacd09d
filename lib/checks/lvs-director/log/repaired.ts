/** Removes log errors from the facts once the live state of this host shows their repair. Others count for all of --since. */

import type { Table, TableService } from '@lvs/host/ipvs'
import type { Model } from '@lvs/host/keepalived-conf'
import { aboutLogError, type LogError } from '@lvs/host/log'
import { success, valueIfOk } from '@lvs/host/probes'
import type { LocalDirectorFacts } from '../facts.ts'

/** The kernel repeats the message of a lasting fault within so many milliseconds. A younger error is always kept. */
const repeatMs = 6_000

/**
 * Returns the facts without the repaired errors in `log.troubles`, the errors within --since.
 * @param ignoresEmptyPools also removes the errors about virtual servers without a usable real server
 */
export function withoutRepaired(
  facts: LocalDirectorFacts,
  table?: Table,
  model?: Model,
  ignoresEmptyPools = false,
): LocalDirectorFacts {
  const log = valueIfOk(facts.log)
  if (log === undefined) return facts
  const ageOf = ({ time = facts.now }: LogError): number => facts.now - time
  const isRepaired = (error: LogError): boolean => {
    const { services = [], vips = [] } = aboutLogError(error)
    switch (error.id) {
      case 'no-destination':
        // /proc does not show whether a real server has reached its uthreshold.
        return (
          !model?.virtualServers.some(({ realServers }) => realServers.some(({ upper }) => upper > 0)) &&
          services.some(key => canServe(table?.services.get(key)))
        )
      case 'duplicate-address':
        return !!valueIfOk(facts.network)?.holdings.some(each => each.address === vips[0] && !each.dadFailed)
      case 'sync-daemon-failed':
        return !!valueIfOk(facts.syncDaemons)?.length
      case 'conntrack-full':
        // Repaired if the limit of the table was raised after the last message.
        return (facts.losses?.raisedAgo ?? Infinity) * 1000 < ageOf(error)
      default:
        return false
    }
  }
  const isOfEmptyPool = (error: LogError): boolean =>
    error.id === 'no-destination' &&
    !!aboutLogError(error).services?.some(key =>
      table?.services.get(key)?.servers.every(({ weight }) => weight === 0),
    )
  const troubles = log.troubles
    .filter(each => ageOf(each) < repeatMs || !isRepaired(each))
    .filter(each => !(ignoresEmptyPools && isOfEmptyPool(each)))
  return { ...facts, log: success({ ...log, troubles }) }
}

/** True if a virtual server can take any client. With sh, dh or mh, no real server may have weight 0: the hash may choose it. */
function canServe(service: TableService | undefined): boolean {
  const usable: number = service?.servers.filter(({ weight }) => weight > 0).length ?? 0
  return usable > 0 && (usable === service?.servers.length || !/^[sdm]h$/.test(service?.scheduler ?? ''))
}
