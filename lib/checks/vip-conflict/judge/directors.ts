import { quoteWord } from '../../../core/shell-word.ts'
import { isAnsweredTwice } from '../../../parsers/arp/round.ts'
import type { ConflictFacts } from '../facts.ts'
import type { AskedVip } from './asked-vip.ts'
import { directorAt, listOwners, type MacOwner } from './mac-owner.ts'
import type { VipProblem } from './report.ts'
import { mergeRouters } from './virtual-router.ts'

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
      explain: vips => ({
        text:
          doubled === undefined
            ? `${number} directors answer for ${vips}: ${listOwners([holder, ...others])}, expected one`
            : `two directors answer for ${vips} with the MAC of ${doubled.shown}: ${round.sent} requests got two answers each, expected one`,
        hint: hintForSplitBrain(place.interface),
      }),
    },
  ]
}

export function hintForSplitBrain(device: string): string {
  return `Run on both directors: check_lvs_director. If both are MASTER, check VRRP (protocol 112) between them: tcpdump -ni ${quoteWord(device)} vrrp; nft list ruleset`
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
      explain: vips => ({
        text: `the holder of ${vips} is unknown, expected ${owner}: all directors use the MAC of ${holder.shown}`,
        hint: `Use --listen 4: adverts show their sender. Or run on ${owner}: check_lvs_director --role master`,
      }),
    },
  ]
}

export function explainUnexpected(holder: string, owner: string): VipProblem {
  return {
    rule: 'unexpected-owner',
    explain: vips => ({
      text: `${holder} holds ${vips}, expected ${owner}`,
      hint: `Run on ${owner}: check_lvs_director; journalctl -u keepalived -n 50`,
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
