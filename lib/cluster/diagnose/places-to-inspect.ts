/** Chooses what to inspect if a failure has no known cause. */

import { formatLogCommand } from '@lvs/balancers/pools'
import { shortenKey } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import { joinWords, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { chooseSsCommand } from '#model/names.ts'
import { isUnanswered, type PlacedAction, type Problem } from '#model/problem.ts'

type PlaceToInspect = readonly [where: string, command: string, words?: string]

/**
 * Lists the steps for a failure without a known cause. Each step shows something that this run has not seen.
 * `first` is the label of the first step.
 */
export function listPlacesToInspect(
  failing: readonly Problem[],
  cluster: Cluster,
  first = 'next step',
): PlacedAction[] {
  const { index, findVip } = cluster
  // The hosts on which root would see more: their agent is silent, or could not read the firewall (`filterGrant`).
  const unexamined = new Set(
    [...cluster.directors, ...cluster.realServers].flatMap(({ name, agent, filterGrant }) =>
      agent.or(false) && filterGrant === undefined ? [] : name,
    ),
  )
  const [vip = failing[0]?.host ?? ''] = failing[0]?.vips ?? []
  const [service] = failing[0]?.services ?? []
  const holding = findVip(vip).holders
  const directors = holding.length > 0 ? holding : namesOf(cluster.directors)
  const servers = uniq(
    failing.flatMap(({ services = [] }) => [...services].flatMap(service => index.serversOf(service))),
  )
  const on = (hosts: readonly string[]) => `on ${joinWords(hosts, 3)}, as root`
  // Without a scheduler, a program on the directors serves the service, and not IPVS.
  const isLocal = service !== undefined && service.scheduler === undefined
  // The program of a real server that answers a direct request is not the cause of silence.
  const isCleared = (name: string): boolean =>
    failing.slice(0, 1).some(isUnanswered) &&
    service?.servers.some(
      server => index.nameOf(server.address) === name && service.findDirect(server)?.answers,
    ) === true
  const serving = isLocal ? directors : servers.filter(name => !isCleared(name))
  const sockets = service && chooseSsCommand(service) + (isLocal ? ` sport = :${service.port}` : '')
  const own = cluster
    .findDirector(directors[0])
    ?.programs.find(program => service && program.services.includes(service.key))
  const log: string | undefined = own && formatLogCommand(own)
  const program: PlaceToInspect[] =
    log !== undefined
      ? [[on(serving), log, `Read the log of ${own?.name}`]]
      : sockets && serving.length > 0
        ? [[on(serving), sockets, 'Find the program, and read its log']]
        : []
  // A wrong response proves that the network path works.
  if (failing[0]?.shows === 'content' && program.length > 0) return makeSteps(program, first)
  const examine = isLocal
    ? `lvs-checks check_lvs_realserver --local-service ${quoteWord(shortenKey(service.key))} --firewall`
    : 'lvs-checks status'
  const unseen = [directors, servers]
    .map(hosts => hosts.filter(name => unexamined.has(name)))
    .flatMap((hosts): PlaceToInspect[] => (hosts.length === 0 ? [] : [[on(hosts), examine]]))
  const packets = `host ${vip}${service?.port === undefined ? '' : ` and port ${service.port}`}`
  const watch: PlaceToInspect = [
    on(directors),
    `tcpdump -ni any ${packets}`,
    'Watch whether requests arrive and answers leave',
  ]
  // With IPVS, tcpdump comes first, because it shows whether the director or a real server refuses.
  return makeSteps([...unseen, ...(isLocal ? [...program, watch] : [watch, ...program])], first)
}

function makeSteps(places: readonly PlaceToInspect[], first: string): PlacedAction[] {
  return places.map(([where, command, words], at) => [
    `${at === 0 ? first : 'then'} ${where}`,
    words === undefined ? { ...inspect('Run', command), isSelfEvident: true } : inspect(words, command),
  ])
}

/**
 * Suggests the option for the PROXY protocol if all connections break off.
 * A server closes each connection that lacks the header it expects, and keepalived cannot send the header either.
 */
export function adviseOnProxy({ clients, rule, values, services }: Problem): Action[] {
  const [service] = services ?? []
  if (service === undefined || service.sendsProxyHeader || service.question !== undefined) return []
  const asksForPage = service.servers.some(({ port, checks = [] }) =>
    checks.some(check => check.page !== undefined && (check.port || port) === port),
  )
  if (asksForPage || clients !== 'all fail' || (values.reason ?? rule) !== 'broken-off') return []
  const text: string =
    'If its clients send the PROXY protocol, add proxy-protocol: 1 to its options in the site file'
  return [inspect(text)]
}

/** Returns an action for a real server whose finding has none, as with a host that is slow, or behind a router. */
export function adviseOnPing({ place, host }: Problem, { realServers }: Cluster): Action[] {
  if (place !== 'real server') return []
  const address = realServers.find(({ name }) => name === host)?.addresses[0] ?? host
  return [
    inspect(`Check whether ${host} is running, and how fast a director reaches it`, `ping -c 5 ${address}`),
  ]
}
