import { familyOf, isInSubnet } from '@lvs/host/addresses'
import { type Action, elsewhere, fix, inspect, orElse, runCommand, thisHost } from '@lvs/host/findings'
import type { DefaultRoute } from '@lvs/host/network'
import { joinWords, quoteWord, say } from '@lvs/plugin/text'
import { forecast } from '#advice/forecast.ts'
import { cuttingRoute, ipFor, neighbourRemoval, showSnat } from '#advice/kernel.ts'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { type ForwardedService, interfacesOf, type LocalServerFacts, type ReturnPath } from '../facts.ts'
import type { ClientPath } from '../path/facts.ts'
import { aboutTargets } from '../sentences.ts'
import { reportUnreadableSetting } from '../settings/rules.ts'
import { listBehindNat, listUsableGateways, selectNextHop } from './behind-nat.ts'
import { report } from './rules.ts'

/** The verdict on the return path: problems, or text for the first line, or a detail for -v. */
export interface GatewayVerdict {
  readonly findings: readonly Finding[]
  readonly words: readonly string[]
  readonly details: readonly string[]
  /** With NAT: a route leads to a VIP of the directors, in each family. */
  readonly usesVip?: boolean | undefined
}

const bypassed = forecast('drop answers that bypass it')

/** The services of one address family behind NAT. */
interface NatServices {
  readonly family: 4 | 6
  readonly served: readonly ForwardedService[]
  /** The addresses of the directors that can be its gateway. */
  readonly expected: readonly string[]
  readonly ways: readonly ClientPath[]
}

/**
 * Evaluates the return path of NAT services.
 * Responses must return through the director: clients drop those from any other address.
 */
export function judgeGateways(
  targets: readonly ForwardedService[],
  gateways: readonly string[],
  facts: LocalServerFacts,
): GatewayVerdict {
  const verdicts = ([4, 6] as const).map((family): Partial<GatewayVerdict> => {
    const routes = facts.defaultRoutes?.[family]
    if (routes === undefined) return { usesVip: true }
    if (!routes.ok)
      return { findings: [reportUnreadableSetting(`the IPv${family} default route is unknown`, routes)] }
    const served = listBehindNat(targets, family)
    const expected = listUsableGateways(gateways, served, family, interfacesOf(facts))
    const paths = (facts.path?.ways ?? []).filter(
      path => path.isBehindNat && familyOf(path.served) === family,
    )
    return judgeFamily(
      { family, served, expected, ways: paths },
      selectNextHop(routes.value, expected),
      facts.waysBack?.[family],
    )
  })
  return {
    findings: [
      ...verdicts.flatMap(({ findings = [] }) => findings),
      ...judgePermanentGatewayEntry(gateways, facts),
    ],
    words: verdicts.flatMap(({ words = [] }) => words),
    details: verdicts.flatMap(({ details = [] }) => details),
    usesVip: targets.some(({ method }) => method === 'NAT')
      ? verdicts.every(({ usesVip }) => usesVip)
      : undefined,
  }
}

/**
 * Judges the return path of one address family. `route` is the next hop of the default route.
 * `returnPath` is what the check has found instead: another route to the directors, SNAT, or a next hop on the active director.
 */
function judgeFamily(
  subject: NatServices,
  route: DefaultRoute | undefined,
  returnPath: ReturnPath = {},
): Partial<GatewayVerdict> {
  const { family, served, expected, ways: paths } = subject
  const accept = (words: string, doubted: readonly ClientPath[]): Partial<GatewayVerdict> => ({
    words: [words],
    usesVip: true,
    findings: judgeDetours(doubted, expected),
  })
  if (expected.includes(route?.gateway ?? '')) return accept(`default route to ${route?.gateway}`, paths)
  // `waitsFor` is the port of a half-open connection. Other paths may be those of administrators, or of this host itself.
  const waiting = paths.filter(
    ({ waitsFor, isNear }) =>
      !isNear && waitsFor !== undefined && served.some(({ service }) => service?.port === waitsFor),
  )
  // A path that is not `isKnown` stands for the clients near a VIP. It counts if a `special` route diverts them.
  const certain = paths.filter(
    path => waiting.includes(path) || (!path.isKnown && path.special !== undefined),
  )
  if (returnPath.route !== undefined) {
    const { destination, gateway, table } = returnPath.route
    const place = table === 'main' ? '' : ` in table ${table}`
    return accept(`${destination} route to ${gateway}${place}`, certain)
  }
  if (expected.length === 0 && route !== undefined) {
    const advice = 'use --gateway ADDRESS to check whether that is the director'
    return {
      words: [`IPv${family} return path not checked`],
      details: [
        `the IPv${family} default route leads to ${route.gateway ?? route.device ?? 'nowhere'}: ${advice}`,
      ],
    }
  }
  if (waiting.length > 0 && returnPath.director === undefined)
    return { findings: [reportRoute(subject, route, true)] }
  if (returnPath.usesSnat === true) return { words: ['the directors use SNAT'] }
  if (returnPath.director === 'own address') return { findings: [reportOwnAddress(subject, route)] }
  if (returnPath.director === 'other address')
    return { words: [`default route to ${route?.gateway} on the active director`] }
  // A VIP of clients may be in this network by chance. One without a service is there to be the gateway.
  const isIntended: boolean =
    expected.length === 0 ? returnPath.hasLostClients === true : hasDedicatedGateway(subject)
  if (returnPath.usesSnat === undefined && !isIntended)
    return {
      words: [`IPv${family} return path not checked`],
      details: [
        `no IPv${family} route leads to the directors, so they need SNAT. Check that from outside, with check_vip_service`,
      ],
    }
  const finding: Finding = reportRoute(subject, route, false)
  // The directors have a VIP only to be its gateway, and the connection has shown no SNAT.
  return {
    findings: [isIntended && returnPath.usesSnat === false ? { ...finding, clients: 'some fail' } : finding],
  }
}

/** True if one of the gateways is no VIP of a service, so that it only exists to be the gateway. */
function hasDedicatedGateway({ expected, served }: NatServices): boolean {
  return expected.some(each => !served.some(({ vip }) => vip === each))
}

/**
 * Reports a permanent neighbour entry for the gateway.
 * The gateway moves between the directors, and only a virtual MAC address of VRRP moves with it.
 */
function judgePermanentGatewayEntry(gateways: readonly string[], { path }: LocalServerFacts): Finding[] {
  const pinned = path?.pinned?.find(
    ({ address, mac = '' }) => gateways.includes(address) && !/^00:00:5e:00:0[12]/.test(mac),
  )
  if (pinned === undefined) return []
  const { address, mac, device } = pinned
  const text = `a permanent neighbour entry binds the gateway ${address} to ${mac}: answers do not follow a failover`
  const actions = [keepNetwork(runCommand(neighbourRemoval(address, device)))]
  return [report('gateway', text, { clients: 'nothing yet', values: { gateway: address, mac }, actions })]
}

/** Reports routes that take the responses to some clients past the director, although another route leads to it. */
function judgeDetours(paths: readonly ClientPath[], expected: readonly string[]): Finding[] {
  const found = paths.flatMap(({ client, isKnown, served, answer, special }) => {
    if (!answer.ok) return []
    const { gateway, device = 'nowhere' } = answer.value
    if (gateway !== undefined && expected.includes(gateway)) return []
    const who = isKnown ? client : special === undefined ? 'clients' : `clients in the network of ${client}`
    const text = say`answers to ${who} leave through ${gateway ?? device}, expected the director at ${joinWords(expected)}${bypassed}`
    const ip = ipFor(served)
    const via = gateway === undefined ? '' : ` via ${gateway}`
    // Without the route of its own network, the host would lose its gateway too.
    const [network = '', prefix] = special?.split('/') ?? []
    const isOwnNetwork: boolean =
      gateway === undefined &&
      prefix !== undefined &&
      expected.some(each => isInSubnet(each, network, Number(prefix)))
    const action =
      special === undefined || isOwnNetwork
        ? inspect('Find the rule that leads there', `${ip} rule; ${ip} route get ${client} from ${served}`)
        : keepNetwork(
            fix(
              'Remove the route',
              cuttingRoute(`${ip} route del ${special}${via} dev ${quoteWord(device)}`),
            ),
          )
    const values = { client, gateway, interface: device }
    return { place: gateway ?? device, finding: report('gateway', text, { values, actions: [action] }) }
  })
  return [...new Map(found.toReversed().map(({ place, finding }) => [place, finding])).values()]
}

function writeRoute({ family, expected, served }: NatServices, route: DefaultRoute | undefined): string {
  const gateway = expected.find(each => !served.some(({ vip }) => vip === each)) ?? expected[0]
  return `${family === 6 ? 'ip -6' : 'ip'} route ${route === undefined ? 'add' : 'replace'} default via ${gateway}`
}

function reportOwnAddress(subject: NatServices, route: DefaultRoute | undefined): Finding {
  const { family, served, expected } = subject
  const text = `the default route leads to ${route?.gateway}, the own address of the active director, expected ${joinWords(expected)}: answers do not follow a failover`
  return report('gateway', text, {
    about: aboutTargets(served),
    clients: 'nothing yet',
    values: { family, gateway: route?.gateway, interface: route?.device },
    actions: [keepNetwork(runCommand(writeRoute(subject, route)))],
  })
}

const checkSnat: Action = elsewhere(
  inspect('If the directors should use SNAT or MASQUERADE, check it on the active one', showSnat),
)

/**
 * Reports a default route that is missing or does not lead to the director.
 * `isSeen` is true if clients wait for their responses. Otherwise SNAT may still serve them.
 */
function reportRoute(subject: NatServices, route: DefaultRoute | undefined, isSeen: boolean): Finding {
  const { family, served, expected } = subject
  const { gateway, device } = route ?? {}
  const director = expected.length === 0 ? 'the director' : `the director at ${joinWords(expected)}`
  const through = gateway === undefined || device === undefined ? '' : ` (${device})`
  const found =
    route === undefined
      ? say`${thisHost} has no IPv${family} default route`
      : `${route.isMultipath ? 'a next hop of ' : ''}the default route leads to ${gateway ?? device ?? 'nowhere'}${through}`
  const effect = route === undefined ? ': its answers do not reach clients' : bypassed
  const text = say`${found}, expected ${director}${isSeen ? effect : ', unless it uses SNAT'}`
  const lead = 'If the directors do not use SNAT or MASQUERADE'
  const change: Action =
    expected.length === 0
      ? fix(`${lead}, add a default route through their address in this network`)
      : keepNetwork(fix(`${lead}, route the answers through them`, writeRoute(subject, route)))
  return report('gateway', text, {
    about: aboutTargets(served),
    clients: isSeen ? 'some fail' : 'unknown',
    values: { family, gateway, interface: device, mayUseSnat: !hasDedicatedGateway(subject) || undefined },
    actions: hasDedicatedGateway(subject) ? [change] : [checkSnat, orElse(change)],
  })
}
