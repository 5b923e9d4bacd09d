import { type Action, elsewhere, fix, inspect, thisHost } from '@lvs/host/findings'
import { type ArpRound, macsOf } from '@lvs/host/network'
import { clean, count, type Phrase, plural, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { neighbourRemoval, quietArp } from '#advice/kernel.ts'
import { setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { checkRealServer, findByMac, showAdverts } from '../../actions.ts'
import { instanceOf, type VipFacts } from '../../facts.ts'
import {
  aboutRealServers,
  directorsWithoutMac,
  findOwner,
  isDirector,
  isRealServer,
  knowsDirectors,
  listMacs,
  listOwners,
  type MacOwner,
  mergeRouters,
} from '../../mac-owner.ts'
import type { ProbedVip } from '../../probed-vip.ts'
import { report } from '../../rules.ts'
import { judgeDirectors, judgeHeldHere } from './directors.ts'

/**
 * Reports what is wrong with the ARP or NDP replies for a VIP. Returns nothing if one director alone responds.
 * `owners` are the hosts that replied. `round.gap` says why replies may be missing.
 */
export function judgeAnswers(asked: ProbedVip): Finding[] {
  const findings = judgeOwners(asked)
  return findings.length > 0 || asked.round.gap === undefined ? findings : [explainGap(asked)]
}

/** Reports that a reply may have been missed, although the others show no problem. */
function explainGap({ vip, round, names }: ProbedVip): Finding {
  const isEarly = round.gap === 'first-answer'
  const reason = isEarly
    ? 'this arping ends at the first answer'
    : `the output of ${vip.family === 4 ? 'arping' : 'ndisc6'} is cut or has an unknown format`
  const action = isEarly
    ? fix('Use --arping with the arping of iputils 20190324 or later, or run the check on another host')
    : inspect('Run the check again. If the result is the same, use another version of this program')
  return report('cannot-ask', `a second owner of ${names} cannot be ruled out: ${reason}`, {
    values: { failure: 'malformed' },
    actions: [action],
  })
}

function judgeOwners(asked: ProbedVip): Finding[] {
  const { place, round, owners } = asked
  if (place.held) return judgeHeldHere(asked)
  if (owners.length === 0) return [explainSilence(asked)]
  if (owners.length > 1 && mayHaveMoved(round) && !owners.some(isRealServer)) return [explainMove(asked)]
  return [
    ...judgeRealServers(asked),
    ...judgeUnknownHosts(asked),
    ...judgeDirectors(asked),
    ...judgeNeighbourEntry(asked),
  ]
}

function explainSilence({ vip, place, names }: ProbedVip): Finding {
  const sent = sumBy(vip.rounds ?? [], round => round.sent ?? 0)
  const text = `no host answers for ${names} on ${place.interface} after ${count(sent, 'request')}, expected one director`
  return report('vip-unanswered', text, {
    values: { interface: place.interface, requests: sent },
    actions: [elsewhere(inspect('Run on both directors', 'systemctl status keepalived; check_lvs_director'))],
  })
}

function explainMove({ vip, owners, options, names }: ProbedVip): Finding {
  const rounds = vip.rounds?.length ?? 1
  const text = say`${listOwners(owners)} answered for ${names} one after the other: a failover, or two MASTERs`
  const showLogs = inspect(
    'If the result is the same, run on both directors',
    'journalctl -u keepalived -n 50',
  )
  const actions =
    rounds > 1
      ? [inspect('Run the check again'), elsewhere(showLogs)]
      : [fix(`Use -t ${2 * options.count + 4}, so that the check can ask twice`)]
  return report('hand-over', text, { values: { macs: listMacs(owners), rounds }, actions })
}

function judgeRealServers({ vip, place, owners, facts, options, names }: ProbedVip): Finding[] {
  const servers = owners.filter(isRealServer)
  const [server] = servers
  if (server === undefined) return []
  // A real server that answers alone may be a director too: with multicast adverts, keepalived.conf does not show that.
  // If keepalived runs here, it must be one, because this host would take the VIP if no other director had it.
  const isNamed = options.realserver.some(({ name }) => name === server.name)
  if (owners.length === 1 && !isNamed && !knowsDirectors(facts, place.interface))
    return facts.isDirector && !facts.isStopped
      ? []
      : [explainUnknown(server, names, 'it is also a director, whose MAC is')]
  const knowsAnyDirector = facts.hosts.some(({ role }) => role === 'director')
  const both = knowsAnyDirector
    ? []
    : [fix(`If this host is also a director, use --director NAME=${server.mac}`)]
  return [
    report('realserver-answers', describeWrong(names, servers, owners), {
      about: aboutRealServers(servers),
      values: { macs: listMacs(owners), family: vip.family },
      actions: [...adviseRealServer(vip), ...both],
    }),
  ]
}

function adviseRealServer({ vip, family }: VipFacts): Action[] {
  if (family === 6)
    return [
      elsewhere(fix('Move the VIP to lo on the real server')),
      checkRealServer(vip, 'For the commands, run there'),
    ]
  return [
    elsewhere(setSysctls(quietArp, 'Run on the real server')),
    checkRealServer(vip, 'If it still answers, run there'),
  ]
}

/** Reports responding hosts that are neither a director nor a real server, and virtual routers of other instances. */
function judgeUnknownHosts(asked: ProbedVip): Finding[] {
  const { vip, place, owners, foreign, facts, names } = asked
  const strangers = owners.filter(({ kind }) => kind === 'unknown' || kind === 'this-host')
  const wrong = [...strangers, ...foreign]
  const [first] = wrong
  if (first === undefined) return []
  if (!knowsDirectors(facts, place.interface) && !owners.some(isDirector))
    return strangers.length === 1 ? judgeUnnamed(first, asked) : [explainTwoHosts(asked, strangers)]
  const hidden = directorsWithoutMac(facts)
  if (strangers.length === 1 && owners.length === 1 && hidden.length > 0) {
    const guess = `${hidden.join(' or ')}, whose ${plural(hidden.length, 'MAC is', 'MACs are')}`
    return [explainUnknown(first, names, guess)]
  }
  const own = foreign.length === 0 ? undefined : instanceOf(vip.vip, facts.instances)
  const expected = own === undefined ? undefined : `virtual router ${own.vrid} of ${clean(own.name)}`
  const { mac, kind, address } = first
  const naming = fix(`If it belongs to the cluster, use --director NAME=${mac} or --realserver NAME=${mac}`)
  return [
    report('address-conflict', describeWrong(names, wrong, owners, expected), {
      values: { macs: listMacs(owners), address, interface: place.interface, expectedVrid: own?.vrid },
      actions: [findByMac(place.interface, mac), ...(kind === 'virtual' ? [] : [naming])],
    }),
  ]
}

/**
 * Evaluates a single responding host that may be any director.
 * This is only reported if --owner names a unicast peer whose MAC on this interface is unknown.
 */
function judgeUnnamed(host: MacOwner, { place, facts, options, names }: ProbedVip): Finding[] {
  const owner = facts.hosts.find(({ name, seenOn }) => name === options.owner && seenOn !== undefined)?.name
  if (owner === undefined) return []
  return [explainUnknown(host, names, `${clean(owner)}, whose MAC on ${place.interface} is`, place.interface)]
}

/** Reports a responding host that may be a director. `guess` names the candidates: `lvs1, whose MAC is`. */
function explainUnknown({ mac, shown }: MacOwner, names: string, guess: string, device?: string): Finding {
  return report('director-unknown', say`${shown} answers for ${names}: perhaps ${guess} unknown`, {
    values: { macs: mac, interface: device },
    actions: [
      elsewhere(inspect('Run on the directors', 'ip -br link')),
      fix(`If one of them has this MAC, use --director NAME=${mac}`),
    ],
  })
}

/** Builds a text such as `A answers for VIP, expected a director` or `A and B answer for VIP, expected only a director`. */
function describeWrong(
  vips: string,
  wrong: readonly MacOwner[],
  owners: readonly MacOwner[],
  expected = 'a director',
): Phrase {
  const right = owners.filter(owner => !wrong.includes(owner))
  const verb = plural(owners.length, 'answers', 'answer')
  const only = right.length === 0 ? '' : 'only '
  return say`${listOwners([...wrong, ...right])} ${verb} for ${vips}, expected ${only}${expected}`
}

function explainTwoHosts({ place, names }: ProbedVip, hosts: readonly MacOwner[]): Finding {
  const text = say`${hosts.length === 2 ? 'two' : hosts.length} hosts answer for ${names}: ${listOwners(hosts)}, expected one`
  return report('split-brain', text, {
    values: { macs: listMacs(hosts), interface: place.interface },
    actions: [
      fix('Use --director NAME=MAC and --realserver NAME=MAC: then the check can name the wrong host'),
      inspect('If both are directors', showAdverts(place.interface)),
    ],
  })
}

/** Compares this host's neighbour entry, as it was before the first request, with the MAC that responds. */
function judgeNeighbourEntry({ vip, place, owners, facts, names, vips }: ProbedVip): Finding[] {
  const { oldEntry, rounds = [] } = vip
  const [owner, ...others] = mergeRouters(owners, facts)
  // A wrong host or a second one is the problem to fix first.
  if (owner === undefined || others.length > 0 || isRealServer(owner)) return []
  const mac = oldEntry?.mac
  // If that MAC responded in any round, the VIP has moved during the check.
  if (mac === undefined || rounds.some(round => macsOf(round).includes(mac))) return []

  const former = findOwner(mac, facts)
  const { interface: device } = place
  const reportStale = (entry: string, text: Phrase, ...actions: Action[]) => {
    const values = { entry, oldMac: mac, macs: owner.mac, interface: device }
    return [report('stale-neighbour', text, { about: aboutRealServers([former]), values, actions })]
  }
  if (oldEntry?.state.includes('PERMANENT')) {
    const text = say`${thisHost} has a permanent neighbour entry for ${names} with the MAC of ${former.shown}, but ${owner.shown} answers`
    const removals = vips.map(address => neighbourRemoval(address, device))
    return reportStale('permanent', text, fix('Remove the entry', removals.join('; ')))
  }
  const flushes = vips.map(address => `ip neigh flush to ${address}`)
  const flush = elsewhere(fix('Remove the old entry on routers and other hosts', flushes.join('; ')))
  if (knowsDirectors(facts, device) && (former.kind === 'unknown' || isRealServer(former))) {
    const text = say`${former.shown} answered for ${names} before this check, but now only ${owner.shown} answers`
    const findHost = isRealServer(former) ? checkRealServer(vip.vip) : findByMac(device, mac)
    return reportStale('wrong host', text, findHost, flush)
  }
  if (facts.vips.some(hasMoved)) return []
  const text = say`${thisHost} had a stale neighbour entry after a failover: it still sent packets for ${names} to ${former.shown}, but ${owner.shown} answers`
  const refresh = elsewhere(fix('Add vrrp_garp_master_refresh 60 to global_defs on both directors'))
  return reportStale('former holder', text, refresh, flush)
}

/**
 * True if the VIP may have moved during the check.
 * The neighbour table is older than the first request: if one VIP moved in between, others may have moved too.
 */
function hasMoved({ rounds = [] }: VipFacts): boolean {
  return new Set(rounds.map(round => macsOf(round).join())).size > 1 || rounds.some(mayHaveMoved)
}

/**
 * True if the address may have moved from one host to another during the round, and perhaps back: one host stopped
 * responding before another began, or there are no more responses than requests.
 * Two hosts that both hold the address both respond to each request.
 */
export function mayHaveMoved({ answers, sent, replies }: ArpRound): boolean {
  const order = answers.map(({ mac }) => mac)
  const macs = uniq(order)
  if (macs.length < 2) return false
  if (sent !== undefined && replies <= sent) return true
  return macs.some(one => macs.some(other => other !== one && order.lastIndexOf(one) < order.indexOf(other)))
}
