import {
  daemon,
  elsewhere,
  fix,
  hostAt,
  inspect,
  orElse,
  placeholder,
  runAfter,
  thisHost,
} from '@lvs/host/findings'
import { clean, type Phrase, plural, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Finding } from '#findings.ts'
import { adviseSplitBrain, checkRealServer, findByMac, showAdverts } from '../../actions.ts'
import { type ConflictFacts, isAnsweredTwice } from '../../facts.ts'
import {
  aboutRealServers,
  directorAt,
  guessDirectors,
  isDirector,
  isRealServer,
  listMacs,
  listOwners,
  type MacOwner,
  mergeRouters,
} from '../../mac-owner.ts'
import type { ConflictOptions } from '../../options.ts'
import type { ProbedVip } from '../../probed-vip.ts'
import { report } from '../../rules.ts'

/**
 * Checks that exactly one director responds, and that it is the one of --owner.
 * `foreign` owners are virtual routers of other VIPs. They have their own finding.
 */
export function judgeDirectors(asked: ProbedVip): Finding[] {
  const { place, round, owners, foreign, facts, names } = asked
  const rightful = owners.filter(owner => isDirector(owner) && !foreign.includes(owner))
  const [holder, ...others] = mergeRouters(rightful, facts)
  if (holder === undefined) return []
  const doubled = rightful.find(({ kind, mac }) => kind === 'virtual' && isAnsweredTwice(round, mac))
  if (doubled === undefined && others.length === 0) return judgeExpected(holder, asked)
  const number = others.length === 1 ? 'two' : others.length + 1
  const text =
    doubled === undefined
      ? say`${number} directors answer for ${names}: ${listOwners([holder, ...others])}, expected one`
      : say`two directors answer for ${names} with the MAC of ${doubled.shown}: ${round.sent ?? 0} requests got two answers each, expected one`
  const macs = listMacs(doubled === undefined ? [holder, ...others] : [doubled])
  const values = { macs, interface: place.interface, requests: doubled && round.sent }
  return [report('split-brain', text, { values, actions: adviseSplitBrain(place.interface) })]
}

function judgeExpected(vipOwner: MacOwner, { facts, options, names }: ProbedVip): Finding[] {
  const { owner } = options
  if (owner === undefined || !facts.hosts.some(({ name }) => name === owner)) return []
  const name = vipOwner.kind === 'director' ? vipOwner.name : senderOf(vipOwner.mac, facts)
  if (name === owner) return []
  if (name !== undefined) return [explainUnexpected(names, name, owner)]
  const text = say`the owner of ${names} is unknown, expected ${owner}: all directors use the MAC of ${vipOwner.shown}`
  const actions = [
    inspect('Use --listen 4: adverts show their sender'),
    orElse(elsewhere(inspect(`Run on ${owner}`, 'check_lvs_director --role master'))),
  ]
  return [report('director-unknown', text, { values: { macs: vipOwner.mac, expected: owner }, actions })]
}

function explainUnexpected(
  names: string,
  vipOwner: string,
  owner: string,
  shown: Phrase = vipOwner,
): Finding {
  return report('unexpected-owner', say`${shown} holds ${names}, expected ${owner}`, {
    values: { holder: vipOwner, expected: owner },
    actions: [elsewhere(inspect(`Run on ${owner}`, 'check_lvs_director; journalctl -u keepalived -n 50'))],
  })
}

/** The director that sends adverts with a virtual MAC, if only one does. */
function senderOf(mac: string, facts: ConflictFacts): string | undefined {
  const senders = facts.adverts?.flatMap(({ senders: each }) => (each.ok ? each.value : [])) ?? []
  const sources = new Set(
    senders.flatMap(sender => (sender.mac === mac && sender.priority > 0 ? sender.source : [])),
  )
  const [source] = sources
  return source === undefined || sources.size > 1 ? undefined : directorAt(source, facts)
}

/** Reports an --owner that names an unknown director. The check can only compare the VIP owner with a director that it knows. */
export function judgeOwner({ hosts }: ConflictFacts, { owner }: ConflictOptions): Finding[] {
  const directors = hosts.filter(({ role }) => role === 'director').map(({ name }) => name)
  if (owner === undefined || directors.includes(owner)) return []
  const known = directors.length === 0 ? '' : `, expected ${directors.join(' or ')}`
  const text = `--owner names the unknown director ${owner}${known}`
  const actions = [fix(`Use --director ${owner}=ADDRESS too`)]
  return [report('no-such-director', text, { values: { owner }, actions })]
}

/** Evaluates a VIP that this host holds itself, so that no other host should respond. */
export function judgeHeldHere(asked: ProbedVip): Finding[] {
  const { place, owners, facts, options, names } = asked
  const others = owners.filter(({ mac }) => !facts.ownMacs.includes(mac))
  const { owner } = options
  const name = nameOfThisHost(facts)
  const isUnexpected = owner !== undefined && name !== undefined && name !== owner
  return [
    ...(others.length > 0 ? [explainDuplicate(others, asked)] : []),
    ...(others.length === 0 && place.dadFailed ? [explainDadFailed(asked)] : []),
    ...(isUnexpected ? [explainUnexpected(names, name, owner, showThisHost(facts))] : []),
  ]
}

/** Names this host for output: `this host (lvs1)`. */
export function showThisHost(facts: ConflictFacts): Phrase {
  const name = nameOfThisHost(facts)
  return name === undefined ? thisHost : placeholder('host', `this host (${clean(name)})`)
}

export function nameOfThisHost({ hosts }: ConflictFacts): string | undefined {
  return hosts.find(({ role, isThisHost }) => role === 'director' && isThisHost)?.name
}

function explainDuplicate(others: readonly MacOwner[], { vip, place, facts, names }: ProbedVip): Finding {
  const { interface: device } = place
  const isServer = others.some(isRealServer)
  const [other] = others
  const roles = facts.hosts.flatMap(({ role, isThisHost }) => (isThisHost ? role : []))
  // On a real server, one director may rightly reply. Whether this host replies too is unknown: it never receives its own
  // replies.
  if (roles.join() === 'realserver' && others.length === 1 && others.every(isDirector)) {
    const text = say`${listOwners(others)} answers for ${names}, and this real server does too unless arptables prevents it`
    return report('duplicate-on-holder', text, {
      case: 'on a real server',
      values: { macs: listMacs(others), interface: device },
      actions: [fix('Run the check on a director, or on another host without the VIP')],
    })
  }
  const guesses = uniq(others.flatMap(owner => guessDirectors(owner, facts, device)))
  const guess = guesses.length === 0 ? '' : `, perhaps ${guesses.slice(0, 3).join(' or ')},`
  // A long first line loses its parentheses, and then its end. So the other host is named early, and outside of parentheses.
  const hosts = others.map(owner =>
    owner.kind === 'unknown' && owner.address !== undefined
      ? { ...owner, shown: say`unknown host ${hostAt(owner.address)} (${owner.mac})` }
      : owner,
  )
  const text = others.every(isRealServer)
    ? say`${showThisHost(facts)} holds ${names}, but ${listOwners(others)} ${plural(others.length, 'answers', 'answer')} too, expected only ${thisHost}`
    : say`${showThisHost(facts)} and ${listOwners(hosts)}${guess} answer for ${names}, expected only ${thisHost}`
  return report('duplicate-on-holder', text, {
    about: aboutRealServers(others),
    values: { macs: listMacs(others), address: other?.address, interface: device, isRealServer: isServer },
    // `lvs-checks status` keeps only the first action if it knows that the other director does not have the VIP.
    actions: isServer
      ? [checkRealServer(vip.vip)]
      : others.some(isDirector)
        ? adviseSplitBrain(device)
        : [findByMac(device, other?.mac), inspect('If it is the other director', showAdverts(device))],
  })
}

/** Reports that duplicate address detection of IPv6 has failed. The kernel keeps the address, but does not use it. */
function explainDadFailed({ place, facts, names }: ProbedVip): Finding {
  const { interface: device } = place
  const text = say`${showThisHost(facts)} does not use ${names} on ${device}: the kernel found a duplicate on another host`
  return report('duplicate-on-holder', text, {
    values: { interface: device, dadFailed: true },
    actions: [
      inspect('Find the MAC of the other host', 'dmesg'),
      runAfter('Remove the VIP from that host, then', daemon.restart),
    ],
  })
}
