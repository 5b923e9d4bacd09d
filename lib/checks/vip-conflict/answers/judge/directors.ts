import { elsewhere, fix, look, orElse } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { type Phrase, say } from '../../../../core/phrase.ts'
import { isAnsweredTwice } from '../../../../parsers/arp/round.ts'
import { adviseSplitBrain } from '../../actions.ts'
import type { AskedVip } from '../../asked-vip.ts'
import type { ConflictFacts } from '../../facts.ts'
import { directorAt, listMacs, listOwners, type MacOwner } from '../../mac-owner.ts'
import type { ConflictOptions } from '../../options.ts'
import { report } from '../../rules.ts'
import type { VipProblem } from '../../vip-problem.ts'
import { mergeRouters } from '../../virtual-router.ts'

/** Exactly one director should answer, and it should be that of --owner. */
export function judgeDirectors(asked: AskedVip): VipProblem[] {
  const { place, round, owners, foreign, facts } = asked
  const rightful = owners.filter(
    each => (each.kind === 'director' || each.kind === 'virtual') && !foreign.includes(each),
  )
  const [holder, ...others] = mergeRouters(rightful, facts)
  if (holder === undefined) return []
  const doubled = rightful.find(({ kind, mac }) => kind === 'virtual' && isAnsweredTwice(round, mac))
  if (doubled === undefined && others.length === 0) return judgeExpected(holder, asked)
  const number = others.length === 1 ? 'two' : others.length + 1
  return [
    {
      rule: 'split-brain',
      values: {
        macs: listMacs(doubled === undefined ? [holder, ...others] : [doubled]),
        interface: place.interface,
        requests: doubled && round.sent,
      },
      explain: vips => ({
        text:
          doubled === undefined
            ? say`${number} directors answer for ${vips}: ${listOwners([holder, ...others])}, expected one`
            : say`two directors answer for ${vips} with the MAC of ${doubled.shown}: ${round.sent ?? 0} requests got two answers each, expected one`,
        actions: adviseSplitBrain(place.interface),
      }),
    },
  ]
}

function judgeExpected(holder: MacOwner, { facts, options }: AskedVip): VipProblem[] {
  const { owner } = options
  if (owner === undefined || !facts.hosts.some(({ name }) => name === owner)) return []
  const name = holder.kind === 'director' ? holder.name : senderOf(holder.mac, facts)
  if (name === owner) return []
  if (name !== undefined) return [explainUnexpected(name, owner)]
  return [
    {
      rule: 'director-unknown',
      values: { macs: holder.mac, expected: owner },
      explain: vips => ({
        text: say`the holder of ${vips} is unknown, expected ${owner}: all directors use the MAC of ${holder.shown}`,
        actions: [
          look('Use --listen 4: adverts show their sender'),
          orElse(elsewhere(look(`Run on ${owner}`, 'check_lvs_director --role master'))),
        ],
      }),
    },
  ]
}

export function explainUnexpected(holder: string, owner: string, shown: Phrase = holder): VipProblem {
  return {
    rule: 'unexpected-owner',
    values: { holder, expected: owner },
    explain: vips => ({
      text: say`${shown} holds ${vips}, expected ${owner}`,
      actions: [elsewhere(look(`Run on ${owner}`, 'check_lvs_director; journalctl -u keepalived -n 50'))],
    }),
  }
}

/** The director that sends adverts with a virtual MAC, if only one does. */
function senderOf(mac: string, facts: ConflictFacts): string | undefined {
  const senders = facts.adverts?.flatMap(({ senders: each }) => (each.ok ? each.value : [])) ?? []
  const sources = new Set(senders.flatMap(each => (each.mac === mac && each.priority > 0 ? each.source : [])))
  const [source] = sources
  return source === undefined || sources.size > 1 ? undefined : directorAt(source, facts)
}

/** The check can compare the holder with --owner only if it knows that director. */
export function judgeOwner({ hosts }: ConflictFacts, { owner }: ConflictOptions): Finding[] {
  const directors = hosts.filter(({ role }) => role === 'director').map(({ name }) => name)
  if (owner === undefined || directors.includes(owner)) return []
  const known = directors.length === 0 ? '' : `, expected ${directors.join(' or ')}`
  const text = `--owner names the unknown director ${owner}${known}`
  return [
    report('no-such-director', text, {
      values: { owner },
      actions: [fix(`Use --director ${owner}=ADDRESS too`)],
    }),
  ]
}
