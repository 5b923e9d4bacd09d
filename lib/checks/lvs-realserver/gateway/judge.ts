import { fix, look, runCommand } from '../../../core/action.ts'
import { familyOf } from '../../../core/address.ts'
import type { About, Finding } from '../../../core/finding.ts'
import { type Phrase, say, thisHost } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { isInSubnet } from '../../../core/subnet.ts'
import { joinWords } from '../../../core/text.ts'
import type { DefaultRoute } from '../../../parsers/host/route.ts'
import { ipFor, neighbourRemoval } from '../../kernel/commands.ts'
import { keepNetwork } from '../../lasting.ts'
import { aboutTargets } from '../about.ts'
import { interfacesOf, type LocalFacts, type Target } from '../facts.ts'
import { reportUnreadableSetting } from '../settings/judge.ts'
import { forecast } from '../words.ts'
import { report } from './rules.ts'

/** The verdict on the way back: problems, or words for the first line, or a detail for -v. */
export interface GatewayVerdict {
  readonly findings: readonly Finding[]
  readonly words: readonly string[]
  readonly details: readonly string[]
}

const bypassed = forecast('drop answers that bypass it')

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
      return { findings: [reportUnreadableSetting(`the IPv${family} default route is unknown`, routes)] }
    const expected = listReachable(
      gateways,
      rips.filter(rip => familyOf(rip) === family),
      family,
      facts,
    )
    const served = targets.filter(
      ({ method, vip = '', rip = vip }) => method === 'NAT' && familyOf(rip) === family,
    )
    // A routing rule may send the answers to the director, whatever the main table says.
    const ruled = facts.path?.ways.flatMap(({ isBehindNat, special, answer }) =>
      isBehindNat && special === undefined && answer.ok && expected.includes(answer.value.gateway ?? '')
        ? answer.value
        : [],
    )
    return judgeRoute(family, ruled?.[0] ?? routes.value[0], expected, aboutTargets(served))
  })
  const findings = verdicts.flatMap(each => each.findings ?? [])
  // If the default route is wrong, this is the problem.
  if (findings.length === 0) findings.push(...judgeDetours(gateways, rips, facts))
  return {
    findings: [...findings, ...judgePinned(gateways, facts)],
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
  const actions = [keepNetwork(runCommand(neighbourRemoval(address, device)))]
  return [report('gateway', text, { clients: 'nothing yet', values: { gateway: address, mac }, actions })]
}

/** The default route is right, but another route takes some clients past the director. */
function judgeDetours(gateways: readonly string[], rips: readonly string[], facts: LocalFacts): Finding[] {
  const found = (facts.path?.ways ?? []).flatMap(way => {
    const { client, isKnown, served, answer, special, isBehindNat } = way
    const expected = listReachable(gateways, rips, familyOf(served), facts)
    if (isBehindNat !== true || !answer.ok || expected.length === 0) return []
    const { gateway, device = 'nowhere' } = answer.value
    if (gateway !== undefined && expected.includes(gateway)) return []
    const who = isKnown ? client : special === undefined ? 'clients' : `clients in the network of ${client}`
    const text = say`answers to ${who} leave through ${gateway ?? device}, expected the director at ${joinWords(expected)}${bypassed}`
    const ip = ipFor(served)
    const via = gateway === undefined ? '' : ` via ${gateway}`
    const action =
      special === undefined
        ? look('Find the rule that leads there', `${ip} rule; ${ip} route get ${client} from ${served}`)
        : keepNetwork(fix('Remove the route', `${ip} route del ${special}${via} dev ${quoteWord(device)}`))
    const values = { client, gateway, interface: device }
    return { place: gateway ?? device, finding: report('gateway', text, { values, actions: [action] }) }
  })
  return [...new Map(found.toReversed().map(({ place, finding }) => [place, finding])).values()]
}

/** A gateway is in a network of the real server; one of IPv6 may be link-local. */
function listReachable(
  gateways: readonly string[],
  rips: readonly string[],
  family: 4 | 6,
  facts: LocalFacts,
): string[] {
  const own = interfacesOf(facts).flatMap(each =>
    each.addresses.filter(({ address }) => rips.includes(address)),
  )
  const isNear = (gateway: string) => own.some(({ address, prefix }) => isInSubnet(gateway, address, prefix))
  return gateways.filter(
    each => familyOf(each) === family && (rips.length === 0 || /^fe[89ab]/.test(each) || isNear(each)),
  )
}

function judgeRoute(
  family: 4 | 6,
  route: Omit<DefaultRoute, 'metric'> | undefined,
  expected: readonly string[],
  about: About,
): Partial<GatewayVerdict> {
  const [first] = expected
  const ip = family === 6 ? 'ip -6' : 'ip'
  const director = expected.length === 0 ? 'the director' : `the director at ${joinWords(expected)}`
  const values = { family, gateway: route?.gateway, interface: route?.device }
  const reportRoute = (text: Phrase, verb: 'add' | 'replace') => {
    const action =
      first === undefined
        ? fix('Add a default route through the address of the directors in this network')
        : keepNetwork(runCommand(`${ip} route ${verb} default via ${first}`))
    return { findings: [report('gateway', text, { about, values, actions: [action] })] }
  }
  if (route === undefined)
    return reportRoute(
      say`${thisHost} has no IPv${family} default route, expected ${director}: its answers do not reach clients`,
      'add',
    )
  const { gateway, device } = route
  const place = gateway ?? device ?? 'nowhere'
  const advice = 'use --gateway ADDRESS to check whether that is the director'
  if (expected.length === 0)
    return { details: [`the IPv${family} default route leads to ${place}: ${advice}`] }
  if (gateway !== undefined && expected.includes(gateway)) return { words: [`default route to ${gateway}`] }
  const through = gateway === undefined || device === undefined ? '' : ` (${device})`
  return reportRoute(
    say`the default route leads to ${place}${through}, expected ${director}${bypassed}`,
    'replace',
  )
}
