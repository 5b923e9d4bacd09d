import { type Finding, reportUnknown, state } from '../../../core/finding.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { isInSubnet } from '../../../core/subnet.ts'
import { joinWords } from '../../../core/text.ts'
import type { DefaultRoute } from '../../../parsers/host/route.ts'
import type { LocalFacts, Target } from '../facts.ts'
import { familyOf } from '../vips/vip-state.ts'

/** The verdict on the way back: problems, or words for the first line, or a detail for -v. */
export interface GatewayVerdict {
  readonly findings: readonly Finding[]
  readonly words: readonly string[]
  readonly details: readonly string[]
}

/** Behind NAT, answers must return through the director: clients drop those from any other address. */
export function judgeGateways(
  targets: readonly Target[],
  gateways: readonly string[],
  facts: LocalFacts,
): GatewayVerdict {
  const rips = targets.flatMap(({ method, rip }) => (method === 'NAT' && rip !== undefined ? [rip] : []))
  const verdicts = ([4, 6] as const).map((family): Partial<GatewayVerdict> => {
    const routes = facts.defaultRoutes?.[family]
    if (routes === undefined) return {}
    if (!routes.ok)
      return {
        findings: [reportUnknown('settings-unreadable', routes, `the IPv${family} default route is unknown`)],
      }
    const own = rips.filter(rip => familyOf(rip) === family)
    const expected = gateways.filter(each => familyOf(each) === family && isReachable(each, own, facts))
    // A routing rule may send the answers to the director, whatever the main table says.
    const ruled = facts.path?.ways.flatMap(({ isBehindNat, special, answer }) =>
      isBehindNat && special === undefined && answer.ok && expected.includes(answer.value.gateway ?? '')
        ? answer.value
        : [],
    )
    return judgeRoute(family, ruled?.[0] ?? routes.value[0], expected)
  })
  // If the default route is wrong, this is the problem.
  const isRight = verdicts.every(({ findings = [] }) => findings.length === 0)
  const detours = isRight ? judgeDetours(gateways, rips, facts) : []
  return {
    findings: [
      ...verdicts.flatMap(({ findings = [] }) => findings),
      ...detours,
      ...judgePinned(gateways, facts),
    ],
    words: verdicts.flatMap(({ words = [] }) => words),
    details: verdicts.flatMap(({ details = [] }) => details),
  }
}

/** The gateway moves between the directors. Only a virtual MAC address of VRRP moves with it. */
function judgePinned(gateways: readonly string[], { path }: LocalFacts): Finding[] {
  const pinned = path?.pinned?.find(
    ({ address, mac = '' }) => gateways.includes(address) && !/^00:00:5e:00:0[12]/.test(mac),
  )
  if (pinned === undefined) return []
  const { address, mac, device } = pinned
  const text = `a permanent neighbour entry binds the gateway ${address} to ${mac}: answers do not follow a failover`
  return [
    state('WARNING', text, { rule: 'gateway', hint: `ip neigh del ${address} dev ${quoteWord(device)}` }),
  ]
}

/** The default route is right, but another route takes some clients past the director. */
function judgeDetours(gateways: readonly string[], rips: readonly string[], facts: LocalFacts): Finding[] {
  const found = (facts.path?.ways ?? []).flatMap(way => {
    const { client, isKnown, served, answer, special, isBehindNat } = way
    const expected = gateways.filter(
      each => familyOf(each) === familyOf(served) && isReachable(each, rips, facts),
    )
    if (isBehindNat !== true || !answer.ok || expected.length === 0) return []
    const { gateway, device = 'nowhere' } = answer.value
    if (gateway !== undefined && expected.includes(gateway)) return []
    const who = isKnown ? client : special === undefined ? 'clients' : `clients in the network of ${client}`
    const text = `answers to ${who} leave through ${gateway ?? device}, expected the director at ${joinWords(expected)}: clients drop answers that bypass it`
    const ip = served.includes(':') ? 'ip -6' : 'ip'
    const hint =
      special === undefined
        ? `Find the rule that leads there: ${ip} rule; ${ip} route get ${client} from ${served}`
        : `Remove the route: ${ip} route del ${special}${gateway === undefined ? '' : ` via ${gateway}`} dev ${quoteWord(device)}`
    return { place: gateway ?? device, finding: state('WARNING', text, { rule: 'gateway', hint }) }
  })
  return [...new Map(found.toReversed().map(({ place, finding }) => [place, finding])).values()]
}

/** A gateway is in a network of the real server; one of IPv6 may be link-local. */
function isReachable(gateway: string, rips: readonly string[], { interfaces }: LocalFacts): boolean {
  if (rips.length === 0 || /^fe[89ab]/.test(gateway)) return true
  const addresses = interfaces.ok ? interfaces.value.flatMap(each => each.addresses) : []
  return addresses.some(
    ({ address, prefix }) => rips.includes(address) && isInSubnet(gateway, address, prefix),
  )
}

function judgeRoute(
  family: 4 | 6,
  route: Omit<DefaultRoute, 'metric'> | undefined,
  expected: readonly string[],
): Partial<GatewayVerdict> {
  const [first = 'DIRECTOR'] = expected
  const ip = family === 6 ? 'ip -6' : 'ip'
  const director = expected.length === 0 ? 'the director' : `the director at ${joinWords(expected)}`
  const report = (text: string, hint: string) => ({
    findings: [state('WARNING', text, { rule: 'gateway', hint })],
  })
  if (route === undefined)
    return report(
      `this host has no IPv${family} default route, expected ${director}: its answers do not reach clients`,
      `${ip} route add default via ${first}`,
    )
  const { gateway, device } = route
  const place = gateway === undefined ? (device ?? 'nowhere') : gateway
  if (expected.length === 0)
    return {
      details: [
        `the IPv${family} default route leads to ${place}: use --gateway ADDRESS to check whether that is the director`,
      ],
    }
  if (gateway !== undefined && expected.includes(gateway)) return { words: [`default route to ${gateway}`] }
  const through = gateway === undefined || device === undefined ? '' : ` (${device})`
  return report(
    `the default route leads to ${place}${through}, expected ${director}: clients drop answers that bypass it`,
    `${ip} route replace default via ${first}`,
  )
}
