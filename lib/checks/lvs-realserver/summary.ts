import { countMetric, group, type Metric, metricsOf, state } from '@lvs/plugin'
import { count, formatPhrase, joinPhrases, joinWords, type Phrase, say, withVerb } from '@lvs/plugin/text'
import { addressesOf, familyOf } from '#core/address.ts'
import { formatEndpoint } from '#core/endpoint.ts'
import { groupAlike } from '#core/group-alike.ts'
import { type CheckedVip, maxChecked, type Observed } from '#core/observed.ts'
import { listPorts, namePorts } from '#core/service.ts'
import type { Finding } from '#findings.ts'
import { valueIfOk } from '#probe/outcome.ts'
import { describePacketFilter } from '#shared/packet-filter/words.ts'
import { listUnfiltered } from './arp/exposure.ts'
import type { LocalFacts, Target } from './facts.ts'
import type { Listening } from './service/listening.ts'
import { describeLocation, isReceived, locateVip, type Vip } from './vips/vip-state.ts'

interface Judged {
  readonly facts: LocalFacts
  readonly targets: readonly Target[]
  /** Those that belong on this host. */
  readonly vips: readonly Vip[]
  readonly ports: readonly Listening[]
  readonly load: readonly Metric[]
  /** undefined without NAT. */
  readonly usesGatewayVip?: boolean | undefined
  /** Words for the first line if all is well, and details for -v. */
  readonly notes: { readonly words: readonly string[]; readonly details: readonly string[] }
  readonly problems: readonly Finding[]
  /** Findings that are OK. They add their sentences to the details, and their metrics. */
  readonly passed: readonly Finding[]
}

export function summarize(judged: Judged): Finding {
  const { facts, targets, vips, ports, load, usesGatewayVip, notes, problems, passed } = judged
  const hasRoutes = vips.every(({ route }) => route !== 'unknown')
  const sockets = valueIfOk(facts.sockets)
  const active = vips.filter(isReceived).length
  const notOnLo = vips.filter(vip => isReceived(vip) && !locateVip(vip).interfaces.includes('lo')).length
  const open = ports.filter(({ isOpen }) => isOpen).length
  const services = targets.filter(({ service }) => service !== undefined).length
  const metrics = [
    ...load,
    countMetric('vips', vips.length),
    countMetric('vips_bound', hasRoutes ? active : undefined),
    countMetric('vips_not_on_lo', hasRoutes ? notOnLo : undefined),
    countMetric('services', services),
    countMetric('services_listening', sockets && open),
    ...(usesGatewayVip === undefined ? [] : [countMetric('gateway_is_vip', Number(usesGatewayVip))]),
    ...passed.flatMap(metricsOf),
  ]
  const observed: Observed = {
    listens: services > 0 && sockets !== undefined ? open > 0 : undefined,
    vips: { needed: vips.length, bound: hasRoutes ? active : undefined, elsewhere: notOnLo },
    usesGatewayVip,
    defaultGateways: listDefaultGateways(facts),
    checked: listChecked(targets),
  }
  const details = [
    ...vips.map(vip => describeVip(vip, ports)),
    ...(sockets === undefined ? [] : [`open ports according to ${sockets.from}`]),
    ...notes.details,
    ...passed.map(({ text }) => formatPhrase(text)),
    describePacketFilter(facts.firewall),
  ]
  const average = load[0]?.value
  const shownLoad = average === undefined ? [] : [`load ${Math.round(average * 100) / 100} per core`]
  if (problems.length > 0) {
    const words = [
      ...(vips.length > 0 && hasRoutes ? [`${active} of ${count(vips.length, 'VIP')} in use`] : []),
      ...(ports.length > 0 ? [`${open} of ${count(services, 'port')} open`] : []),
      ...shownLoad,
    ]
    return group(words.join(', ') || 'this real server', problems, { metrics, details, observed })
  }
  const words = [
    ...describeLocations(vips),
    ...(ports.length > 0 ? [`${namePorts(ports.map(({ port }) => port))} open`] : []),
    ...describeQuiet(vips, facts),
    ...notes.words,
    ...shownLoad,
  ]
  return state('OK', joinPhrases(words, ', '), { metrics, details, observed })
}

function listDefaultGateways({ defaultRoutes }: LocalFacts): string[] | undefined {
  return (
    defaultRoutes &&
    Object.values(defaultRoutes).flatMap(routes => (routes?.ok && routes.value[0]?.gateway) || [])
  )
}

function listChecked(targets: readonly Target[]): CheckedVip[] {
  const groups = groupAlike(targets, ({ method, vip }) => (method === 'NAT' ? method : `${method} ${vip}`))
  return groups.slice(0, maxChecked).map(same => {
    const [{ method, vip }] = same
    const ports: string[] = listPorts(same.flatMap(({ service }) => service ?? []))
    return { method, vip: method === 'NAT' ? undefined : vip, ports }
  })
}

function describeVip(vip: Vip, ports: readonly Listening[]): string {
  const methods = [...new Set(vip.targets.map(({ method }) => method))].join(' and ')
  const own = ports
    .filter(({ target }) => target.method !== 'NAT' && vip.targets.includes(target))
    .map(
      ({ target, port: { port, protocol }, isOpen }) =>
        `${formatEndpoint(target.redirect?.address ?? vip.address, port)} ${protocol} ${isOpen ? 'open' : 'closed'}`,
    )
  return [`${vip.address} (${methods}) is ${formatPhrase(describeLocation(locateVip(vip)))}`, ...own].join(
    ', ',
  )
}

function describeLocations(vips: readonly Vip[]): Phrase[] {
  return groupAlike(vips, vip => JSON.stringify(locateVip(vip))).map(
    same => say`${withVerb(addressesOf(same))} ${describeLocation(locateVip(same[0]))}`,
  )
}

/** Words for a good result, if the check knows that no interface shows a VIP. */
function describeQuiet(vips: readonly Vip[], facts: LocalFacts): string[] {
  const names = [...new Set(vips.flatMap(({ address }) => facts.facing[address] ?? []))]
  // An active director does answer.
  if (names.length === 0 || facts.director !== undefined) return []
  if (vips.some(vip => listUnfiltered(vip, facts).length > 0)) return []
  const protocols = new Set(vips.map(({ address }) => (familyOf(address) === 4 ? 'ARP' : 'NDP')))
  return [`no ${[...protocols].toSorted().join(' or ')} answers on ${joinWords(names)}`]
}
