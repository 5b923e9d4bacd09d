import { formatService } from '@lvs/host/addresses'
import { describeAge, groupAlike, type LineMark } from '@lvs/host/data'
import { fix, type Hint, inspect } from '@lvs/host/findings'
import { count, type Phrase, plural, say } from '@lvs/plugin/text'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { listServers, type ServiceDrift } from '#shared/drift/compare.ts'
import type { ShareFact, ShareFacts } from '../facts.ts'
import {
  aboutServers,
  aboutServices,
  hostOf,
  nameServer,
  nameServers,
  nameService,
  nameServices,
  placeOf,
  serversWithVerb,
} from '../names.ts'
import { report } from '../rules.ts'
import { restoreServer, undo } from '../undo.ts'
import { ifSettingExplains } from './rules.ts'
import { countConnections, findSkew, type Skew } from './skew.ts'

/** The seconds after which weight 0 is reported. Maintenance may take a weekend. */
const maxDrainedSeconds = 3 * 86_400
/** So many new connections in a row cannot reach one real server by chance. */
const minFresh = 20
/** The minimum number of clients that proves a too wide persistence netmask. A few clients may be neighbours. */
const minClients = 10

/** Reports each skew (one `busy` real server has nearly all connections), and servers that have long had weight 0. */
export function judgeShares(services: readonly ServiceDrift[], facts: ShareFacts | undefined): Finding[] {
  const observed = new Map(facts?.observed.map(fact => [fact.service, fact]))
  const uneven = services.flatMap(drift => {
    const skew = findSkew(drift)
    return (skew && judgeSkew(skew, observed.get(formatService(drift.expected.service)))) ?? []
  })
  return [...uneven, ...judgeDrained(services, facts?.fileAges ?? [])]
}

function judgeSkew(skew: Skew, observed: ShareFact | undefined): Finding | undefined {
  const explained = explainSkew(skew, observed)
  if (explained === undefined) return undefined
  const { drift, busy, idle, total, cause } = skew
  const own = countConnections(busy)
  const share = own === total ? `all ${total}` : `${own} of ${total}`
  const text = say`${nameServer(busy)} has ${share} connections of ${nameService(drift.expected.service)}${explained.reason}`
  return report('share-uneven', text, {
    case: cause === 'unknown' ? undefined : ifSettingExplains,
    about: aboutServices([drift], [busy, ...idle].map(hostOf)),
    values: { connections: own, total, cause },
    actions: explained.actions,
  })
}

/**
 * Explains why one real server has nearly all connections.
 * Returns undefined without evidence: a real server may have just returned, while the others keep their long connections.
 */
function explainSkew(
  { drift, busy, idle, cause }: Skew,
  { fresh, clients }: Partial<ShareFact> = {},
): { readonly reason: Phrase; readonly actions: Hint } | undefined {
  const { block } = drift.expected
  const others = nameServers(idle)
  const heaviest = Math.max(...idle.map(({ found }) => found.weight))
  const correct = (mark: LineMark) => [fix(`If that is not intended, correct ${cause} at ${placeOf(mark)}`)]
  switch (cause) {
    case 'weight':
      return {
        reason: `: its weight is ${busy.found.weight}, but the next one is ${heaviest}`,
        actions: correct(busy.expected.real.mark),
      }
    case 'uthreshold':
      return {
        reason: say`: uthreshold limits ${listPhrases(others, 2)}`,
        actions: correct((idle[0] ?? busy).expected.real.mark),
      }
    case 'persistence_granularity':
      if (clients === undefined || clients.addresses < minClients || clients.networks > 1) return undefined
      return {
        reason: `: persistence_granularity treats ${clients.addresses} clients as one`,
        actions: correct(block.mark),
      }
    case 'unknown': {
      // wrr begins each round with a series for the heaviest real server.
      const series = Math.max(0, busy.found.weight - heaviest)
      if (fresh === undefined || fresh.toOthers > 0 || fresh.toBusy < minFresh + series) return undefined
      return {
        reason: say`, and gets all new ones: ${drift.found?.scheduler ?? ''} skips ${listPhrases(others, 2)}, although ${plural(others.length, 'its weight is', 'their weights are')} above 0`,
        actions: [
          inspect('Look for a limit of connections', 'ipvsadm -Ln --thresholds'),
          undo(idle.flatMap(pair => restoreServer({ drift, pair }))),
        ],
      }
    }
  }
}

/**
 * Reports real servers that have had weight 0 for long.
 * The check keeps no state, but the file has contained this weight at least since its last change.
 */
function judgeDrained(services: readonly ServiceDrift[], fileAges: ShareFacts['fileAges']): Finding[] {
  const old = new Map(
    fileAges.flatMap(({ path, seconds }) => (seconds >= maxDrainedSeconds ? [[path, seconds]] : [])),
  )
  if (old.size === 0) return []
  const drained = listServers(services).filter(({ pair: { status, expected } }) => {
    const { dynamicWeight, mark } = expected.real
    return status === 'drained' && !dynamicWeight && old.has(mark.file)
  })
  return groupAlike(drained, ({ pair }) => pair.expected.real.mark.file).map(same => {
    const { mark } = same[0].pair.expected.real
    const seconds = old.get(mark.file) ?? 0
    const places = nameServices(same.map(({ drift }) => drift))
    const names = nameServers(
      same.map(({ pair }) => pair),
      places.length > 1,
    )
    const place = places.length > 1 ? count(places.length, 'virtual server') : places.join()
    const text = say`${serversWithVerb(names, 'has', 'have')} had weight 0 in ${place} for at least ${describeAge(seconds)}, according to the age of ${mark.file}`
    return report('drained-for-long', text, {
      about: aboutServers(same),
      values: { days: Math.floor(seconds / 86_400) },
      actions: [fix(`If the maintenance is over, set a weight above 0 at ${placeOf(mark)}`)],
    })
  })
}
