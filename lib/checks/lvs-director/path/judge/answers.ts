/** Reports clients that get no response, based on the IPVS connection table and on the return path with NAT. */

import { addressesOf, parseEndpoint } from '@lvs/host/addresses'
import { groupAlike, type NonEmpty } from '@lvs/host/data'
import {
  type Action,
  elsewhere,
  fix,
  hostAt,
  inspect,
  joinAbout,
  type ProblemSubjects,
  thisHost,
} from '@lvs/host/findings'
import { valueIfOk } from '@lvs/host/probes'
import { count, joinWords, quoteWord, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { showSnat } from '#advice/kernel.ts'
import { setSysctls } from '#advice/persistent-fixes.ts'
import { thisDirector } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import type { DirectorView } from '../../director-view.ts'
import type { LocalDirectorFacts } from '../../facts.ts'
import { listHosts, nameRealServers } from '../../sentences.ts'
import {
  type DeadServer,
  minUnanswered,
  minUnansweredWithControl,
  type ServerAnswers,
  type VirtualAnswers,
} from '../facts.ts'
import { ifOneClient, report } from '../rules.ts'

/** The connections of the clients of one virtual server to one real server. */
interface Connections {
  readonly virtual: VirtualAnswers
  readonly server: ServerAnswers
}

/**
 * Reports real servers and virtual servers that do not respond to clients.
 * Health checks go to the address of the real server, so only client connections show whether its VIP works.
 */
export function judgeAnswers({ facts }: DirectorView): Finding[] {
  const answers = valueIfOk(facts.path?.answers) ?? []
  const dead: readonly DeadServer[] = facts.path?.dead ?? []
  const isDead = ({ virtual }: VirtualAnswers, { address }: ServerAnswers): boolean =>
    dead.some(server => server.virtual === virtual && server.address === address)
  const lost = findSilentServers(answers).filter(({ virtual, server }) => !isDead(virtual, server))
  const reported = new Set(lost.map(({ server }) => server.address))
  const others = answers.filter(
    answer =>
      isSilent(answer) &&
      answer.servers.some(server => !reported.has(server.address) && !isDead(answer, server)),
  )
  const {
    stopped = [],
    oneWay = [],
    unheard = [],
  } = Object.groupBy(others, other => (hasStopped(other) ? 'stopped' : other.usesNat ? 'oneWay' : 'unheard'))
  return [
    judgeReturnPath(facts),
    ...groupAlike(dead, ({ address }) => address).map(reportDeadServer),
    reportServers(lost),
    reportVirtualServers(stopped),
    reportOneWay(oneWay),
    reportVirtualServers(unheard),
  ].flatMap(finding => finding ?? [])
}

/**
 * Returns the connections to real servers that do not answer clients, although others do.
 * `witnessed` counts the unanswered connections whose client gets responses from another real server at the same time.
 */
function findSilentServers(answers: readonly VirtualAnswers[]): Connections[] {
  const lost = answers.flatMap(virtual =>
    virtual.servers.flatMap(server => (server.unanswered > 0 ? [{ virtual, server }] : [])),
  )
  return groupAlike(lost, ({ server }) => server.address)
    .filter(
      own =>
        sumBy(own, ({ server }) => server.witnessed) >= minUnansweredWithControl || own.some(isSilentOutlier),
    )
    .flat()
}

/** Minimum number of clients for a meaningful sample. */
const minClients = 5
/** Maximum probability of a false alarm. */
const maxFalseAlarmProbability = 1e-6

/**
 * True if this real server has too many unanswered clients to be chance, compared with the other real servers.
 * With persistence, each client only uses one real server.
 * The clients of a scan or a flood never answer, but they are spread over all real servers.
 */
function isSilentOutlier({ server: own, virtual: { servers } }: Connections): boolean {
  const others = servers.filter(server => server !== own)
  const answered = sumBy(others, other => other.answeredClients)
  const lost = sumBy(others, other => other.lostClients)
  if (own.clients < minClients || answered < minClients) return false
  // The base estimates the share of clients that the other real servers lose. The power is the chance to lose so many in a row.
  return ((lost + 1) / (answered + lost + 1)) ** own.clients < maxFalseAlarmProbability
}

/**
 * True if no real server responds, and a scan or a flood cannot explain that.
 * `isOneWay`: with NAT, IPVS has counted no packet back. `pending`: connections that are too young to count as unanswered.
 */
function isSilent(answers: VirtualAnswers): boolean {
  const { servers, isOneWay } = answers
  return (
    (hasStopped(answers) || isOneWay === true || areClientsRetrying(answers) || areClientsProven(answers)) &&
    sumBy(servers, server => server.unanswered) >= minUnanswered &&
    servers.every(server => server.unanswered + server.pending > 0)
  )
}

/**
 * True if clients that had responses before (`regulars`) get none, or if enough connections were `cut`:
 * IPVS got only their first and their last packet.
 */
function hasStopped({ regulars, cut }: VirtualAnswers): boolean {
  return regulars > 0 || cut >= minUnanswered
}

/**
 * Minimum share of connections that must repeat their SYN.
 * Clients wait longer before each retry, so only some of them retry between two readings.
 */
const shareOfRetries = 0.2

/**
 * True if enough clients repeat their SYN. With NAT, a real server that repeats its response to a forged address looks the same.
 * So only clients that another virtual server answers (`retries.witnessed`) count there.
 */
function areClientsRetrying({ retries, usesNat, isNeverAnswered }: VirtualAnswers): boolean {
  if (retries === undefined || !isNeverAnswered) return false
  const repeated: number = usesNat ? retries.witnessed : retries.repeated
  return repeated >= Math.max(minUnansweredWithControl, shareOfRetries * retries.connections)
}

/**
 * True if enough unanswered clients of a NAT service are known to be real.
 * With NAT, the reset of a scanner closes its connection. So only a flood leaves half-open ones, from forged addresses.
 */
function areClientsProven({ usesNat, isNeverAnswered, provenClients = 0 }: VirtualAnswers): boolean {
  return usesNat === true && isNeverAnswered === true && provenClients >= minUnanswered
}

/** True if only one client is affected, and no other virtual server answers it. Such a client may have lost its own network. */
function isOfOneClient(answers: VirtualAnswers): boolean {
  const { regulars, answeredElsewhere, clients } = answers
  return (hasStopped(answers) ? regulars : clients) === 1 && answeredElsewhere === 0
}

function realServerCommand([first]: readonly VirtualAnswers[], server = first?.servers[0]): string {
  const { host: vip = 'VIP', port = 'PORT' } = parseEndpoint(first?.virtual ?? '') ?? {}
  const method = first?.method === 'TUN' ? '--method TUN ' : ''
  const service =
    first?.method === 'NAT' || first?.usesNat
      ? `--method NAT -p ${server?.port || port}`
      : `${method}--vip ${vip} -p ${port}`
  return `check_lvs_realserver --firewall ${service}`
}

/**
 * Lists the VIPs and services that a finding is about.
 * If the method is unknown, the table has no virtual server with this address: a firewall mark selects its packets.
 */
function aboutVirtuals(virtuals: readonly VirtualAnswers[]): ProblemSubjects {
  const isMarked = virtuals.some(({ method }) => method === undefined)
  const vips = virtuals.flatMap(({ virtual }) => parseEndpoint(virtual)?.host ?? [])
  return joinAbout([{ vips, services: isMarked ? [] : virtuals.map(({ virtual }) => `TCP ${virtual}`) }])
}

function reportServers(lost: readonly Connections[]): Finding | undefined {
  const realServers = uniq(lost.map(({ server }) => server.address))
  if (realServers.length === 0) return undefined
  const busiest = lost.toSorted((one, other) => other.server.unanswered - one.server.unanswered)
  const names = joinWords(uniq(busiest.map(({ virtual }) => virtual.virtual)), 2)
  const number = sumBy(lost, ({ server }) => server.unanswered)
  const virtuals = lost.map(({ virtual }) => virtual)
  const isTunnel = virtuals.every(({ method }) => method === 'TUN')
  const text = say`clients of ${names} get no answer${isTunnel ? ' through the tunnel' : ''} from ${nameRealServers(realServers)}, but other real servers answer (${count(number, 'connection')})`
  const dropped = isTunnel ? 'packets of the tunnel (IP-in-IP)' : 'its answers from the VIP'
  const runCheck: Action = elsewhere(
    inspect(`Run on ${realServers[0]}`, realServerCommand(virtuals, lost[0]?.server)),
  )
  const ofServer: Action[] = virtuals.every(({ usesNat }) => usesNat)
    ? [checkGateway(realServers[0], virtuals[0]?.waiting), runCheck]
    : [runCheck, elsewhere(inspect(`If it finds nothing, check whether the switch drops ${dropped}`))]
  // Cut connections point to the firewall of this director. Those of a real server on this host look like good ones, so that the
  // other real servers only seem to be the cause.
  const actions = virtuals.some(({ cut }) => cut >= minUnanswered) ? findStateRule : ofServer
  const details = lost.map(
    ({ virtual: { virtual }, server: { address, unanswered, clients } }) =>
      `${virtual}: ${address} has not answered ${count(unanswered, 'connection')} of ${count(clients, 'client')}`,
  )
  const about = { ...aboutVirtuals(virtuals), realServers }
  return report('clients-unanswered', text, { about, values: { connections: number }, actions, details })
}

const failures: Readonly<Record<DeadServer['failure'], string>> = {
  refused: 'refuses connections',
  unreachable: 'is unreachable',
  timeout: 'accepts no connection',
}

/** Reports a dead real server that keeps its clients. `uses` has one entry for each of its virtual servers. */
function reportDeadServer(uses: NonEmpty<DeadServer>): Finding {
  const [{ address, port, weight, failure }] = uses
  const virtuals: string[] = uniq(uses.map(({ virtual }) => virtual))
  const connections: number = sumBy(uses, server => server.connections)
  const reason: string = weight === 0 ? 'persistence keeps them there despite weight 0' : 'IPVS still uses it'
  const text = say`clients of ${joinWords(virtuals, 2)} get no answer from ${nameRealServers([address])}: it ${failures[failure]}, but ${reason}`
  const vips: string[] = virtuals.flatMap(virtual => parseEndpoint(virtual)?.host ?? [])
  const repair: Action = elsewhere(
    fix(
      `Start ${address} and its service${port ? ` on port ${port}` : ''}, or remove it from the IPVS table`,
    ),
  )
  return report('clients-unanswered', text, {
    about: joinAbout([{ vips, services: uses.map(({ service }) => service), realServers: [address] }]),
    values: { connections, direct: failure },
    actions: weight === 0 ? [setSysctls([['net.ipv4.vs.expire_quiescent_template', 1]]), repair] : [repair],
  })
}

const findStateRule: Action[] = [
  inspect('Look for rules with NEW or INVALID', 'iptables-save; nft list ruleset'),
]

function nameVirtuals(silent: readonly VirtualAnswers[]): string {
  const virtuals: string[] = silent.map(({ virtual }) => virtual)
  return joinWords(virtuals, 2)
}

function countUnanswered(silent: readonly VirtualAnswers[]): number {
  return sumBy(silent, ({ servers }) => sumBy(servers, server => server.unanswered))
}

function describeSilence(silent: readonly VirtualAnswers[]): string {
  return silent.every(isOfOneClient)
    ? `the only client of ${nameVirtuals(silent)} gets no answer`
    : `no client of ${nameVirtuals(silent)} gets an answer`
}

function checkGateway(server: string | undefined, client: string | undefined): Action {
  const showRoute: string = client === undefined ? 'ip route' : `ip route get ${client}`
  return elsewhere(inspect(`Check on ${server} that its gateway is the director`, showRoute))
}

/**
 * Reports NAT services whose responses probably bypass the director.
 * Health checks still pass: they come from an address of the director, so they need no route back.
 */
function reportOneWay(silent: readonly VirtualAnswers[]): Finding | undefined {
  const [first] = silent
  if (first === undefined) return undefined
  const servers: string[] = uniq(silent.flatMap(each => addressesOf(each.servers)))
  const isOne: boolean = silent.every(isOfOneClient)
  const number: number = countUnanswered(silent)
  const text = say`${describeSilence(silent)}: the route back from ${listHosts(servers, 2)} probably bypasses ${thisDirector} (NAT)`
  const counted: string = silent.every(({ isOneWay }) => isOneWay)
    ? ', and IPVS has counted no packet back'
    : ''
  return report('clients-unanswered', text, {
    about: aboutVirtuals(silent),
    case: isOne ? ifOneClient : undefined,
    clients: isOne ? 'some fail' : 'all fail',
    values: { connections: number },
    details: [`${count(number, 'connection')} stay half-open${counted}`],
    actions: [
      checkGateway(servers[0], first.waiting),
      elsewhere(inspect('If the director should use SNAT or MASQUERADE, check it there', showSnat)),
    ],
  })
}

function reportVirtualServers(silent: readonly VirtualAnswers[]): Finding | undefined {
  if (silent.length === 0) return undefined
  const names = nameVirtuals(silent)
  const number = countUnanswered(silent)
  const details = silent.map(
    each => `${each.virtual}: no answer from ${joinWords(addressesOf(each.servers))}`,
  )
  const facts = { about: aboutVirtuals(silent), details }
  if (silent.some(({ cut }) => cut >= minUnanswered)) {
    const text = say`${thisHost} drops packets of clients to ${names}: IPVS gets only the first one of each connection`
    const values = { connections: number, onlyFirstPacket: true }
    return report('clients-unanswered', text, {
      ...facts,
      clients: 'all fail',
      values,
      actions: findStateRule,
    })
  }
  const isOne = silent.every(isOfOneClient)
  const extent = silent.every(hasStopped)
    ? ` any more (${count(number, 'connection')})`
    : `: ${count(number, 'connection')} stay half-open`
  const text = `${describeSilence(silent)}${extent}`
  return report('clients-unanswered', text, {
    ...facts,
    case: isOne ? ifOneClient : undefined,
    clients: isOne ? 'some fail' : 'all fail',
    values: { connections: number },
    actions: [elsewhere(inspect('Run on a real server', realServerCommand(silent)))],
  })
}

function judgeReturnPath({ path }: LocalDirectorFacts): Finding | undefined {
  if (path?.wayBack === undefined) return undefined
  const { client, server, link, end, via } = path.wayBack
  // The check follows only one response, so it does not know which other services and real servers have this problem.
  const values = { client, realServer: server, end, via }
  if (end === 'same network') {
    const text = say`IPVS forwards ${client} to ${hostAt(server)} with NAT, but both are in one network: answers bypass ${thisDirector}`
    const actions = [fix(`Use lb_kind DR, or route the answers of ${server} through the director`)]
    return report('nat-answers-lost', text, { values, actions })
  }
  const answers = say`the answers of ${hostAt(server)} to client ${client} (NAT)`
  const text =
    end === 'dropped'
      ? say`a route or routing rule of ${thisHost} drops ${answers}, or the route is missing`
      : say`${thisHost} routes ${answers} through ${via ?? 'a router'}, where nobody receives them`
  const follow = `ip rule; ip route get ${client} from ${server} iif ${quoteWord(link)}`
  return report('nat-answers-lost', text, { values, actions: [inspect('Find the rule or route', follow)] })
}
