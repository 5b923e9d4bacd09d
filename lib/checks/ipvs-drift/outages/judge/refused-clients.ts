import { addressesOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { daemon, elsewhere, hostAt, runAfter } from '@lvs/host/findings'
import { findScheduler, type TableServer } from '@lvs/host/ipvs'
import { count, listSome, plural, say } from '@lvs/plugin/text'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { nameOf, type ServiceDrift } from '#shared/drift/compare.ts'
import { aboutServices, nameService, nameServices, placeOf } from '../../names.ts'
import { report } from '../../rules.ts'
import { isSuspended } from './outages.ts'

/** A virtual server that sends some clients to real servers of weight 0. */
interface RefusingService {
  readonly drift: ServiceDrift
  readonly scheduler: string
  readonly fallback: string
  readonly refusing: readonly TableServer[]
}

/**
 * Reports virtual servers that refuse some clients. A scheduler that hashes client addresses still sends clients to a real
 * server of weight 0, and the kernel refuses them, unless its fallback flag is set (ip_vs_sh_get and ip_vs_mh_get in
 * net/netfilter/ipvs). Other clients notice nothing.
 */
export function judgeRefusals(services: readonly ServiceDrift[]): Finding[] {
  const refusals = services.flatMap(drift => findRefusal(drift) ?? [])
  return groupAlike(refusals, causeOf).map(same => {
    const [{ drift, scheduler, fallback, refusing }] = same
    const { block, service } = drift.expected
    const drifts = same.map(service => service.drift)
    const addresses = addressesOf(refusing)
    const isOne = same.length === 1
    const subject = isOne
      ? `${nameService(service)} refuses`
      : `${count(same.length, 'virtual server')} refuse`
    const names = refusing.map(server => hostAt(server.address, isOne ? nameOf(server) : undefined))
    const list = isOne ? '' : `: ${listSome(nameServices(drifts))}`
    const text = say`${subject} some clients: ${scheduler} sends them to ${listPhrases(names)}, which ${plural(names.length, 'has', 'have')} weight 0, because ${fallback} is not set${list}`
    // If keepalived.conf has another scheduler or has the flag, the table differs from it, and that finding has the hint.
    const isFileCorrect = block.scheduler !== scheduler || block.flags.includes(fallback)
    const where = isOne ? `the virtual server at ${placeOf(block.mark)}` : 'these virtual servers'
    const addFlag = runAfter(`Add ${fallback} to ${where} on both directors, then`, daemon.reload)
    const actions = isFileCorrect ? [] : [elsewhere(addFlag)]
    return report('clients-refused', text, {
      about: aboutServices(drifts, addresses),
      values: { scheduler },
      actions,
    })
  })
}

function causeOf({ scheduler, refusing }: RefusingService): string {
  return [scheduler, ...addressesOf(refusing)].join()
}

function findRefusal(drift: ServiceDrift): RefusingService | undefined {
  const { expected, found, pairs, strays, sorry } = drift
  const { block } = expected
  const { fallback, skipsUnused } = findScheduler(found?.scheduler ?? '')
  if (found === undefined || fallback === undefined || isSuspended(drift)) return undefined
  // If the table shows no flags, the configured ones count, but only for the configured scheduler.
  const flags = found.flags ?? (block.scheduler === found.scheduler ? block.flags : undefined)
  if (flags === undefined || flags.includes(fallback)) return undefined
  // `skipsUnused`: the hash skips a real server that has never had a weight above 0, such as one configured with weight 0.
  const hashed = pairs.filter(({ status }) => !skipsUnused || status !== 'drained')
  const servers = [...hashed.map(pair => pair.found), ...strays, sorry].filter(server => server !== undefined)
  const refusing = servers.filter(({ weight }) => weight === 0)
  // If all have weight 0, that is another problem.
  if (refusing.length === 0 || refusing.length === servers.length) return undefined
  return { drift, scheduler: found.scheduler, fallback, refusing }
}
