/** Ends the log errors whose repair this host shows. Other events count for the whole of --since. */

import type { Table, TableService } from '@lvs/host/ipvs'
import type { Model } from '@lvs/host/keepalived-conf'
import { aboutLogError, type LogError } from '@lvs/host/log'
import { success, valueIfOk } from '@lvs/host/probes'
import type { LocalDirectorFacts } from '../facts.ts'

/** The kernel repeats the message of a fault that lasts within so many milliseconds. */
const repetition = 6_000

/** @param ignoresEmptyPools also removes the errors about virtual servers without a usable real server */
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
    .filter(each => ageOf(each) < repetition || !isRepaired(each))
    .filter(each => !(ignoresEmptyPools && isOfEmptyPool(each)))
  return { ...facts, log: success({ ...log, troubles }) }
}

/** A scheduler that hashes may choose a real server with the weight 0, and then refuses the client. */
function canServe(service: TableService | undefined): boolean {
  const usable: number = service?.servers.filter(({ weight }) => weight > 0).length ?? 0
  return usable > 0 && (usable === service?.servers.length || !/^[sdm]h$/.test(service?.scheduler ?? ''))
}
