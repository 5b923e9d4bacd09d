import { quoteWord } from '../../../core/shell-word.ts'
import { clean, count } from '../../../core/text.ts'
import { mayHaveMoved } from '../../../parsers/arp/round.ts'
import type { AskedVip } from './asked-vip.ts'
import { judgeDirectors } from './directors.ts'
import { judgeHeldHere } from './held-here.ts'
import { directorsWithoutMac, isRealServer, knowsDirectors, listOwners, type MacOwner } from './mac-owner.ts'
import { judgeNeighbourEntry } from './neighbour-entry.ts'
import type { VipProblem } from './report.ts'
import { instanceOf } from './virtual-router.ts'

/** What is wrong with the answers for a VIP; nothing if one director alone answers. */
export function judgeAnswers(asked: AskedVip): VipProblem[] {
  const { place, round, owners } = asked
  if (place.held) return judgeHeldHere(asked)
  if (owners.length === 0) return [explainSilence(asked)]
  if (owners.length > 1 && mayHaveMoved(round) && !owners.some(isRealServer)) return [explainMove(asked)]
  return [
    ...judgeRealServers(asked),
    ...judgeStrangers(asked),
    ...judgeDirectors(asked),
    ...judgeNeighbourEntry(asked),
  ]
}

function explainSilence({ vip, place }: AskedVip): VipProblem {
  const sent = vip.rounds?.reduce((sum, round) => sum + (round.sent ?? 0), 0) ?? 0
  return {
    rule: 'vip-unanswered',
    explain: vips => ({
      text: `no host answers for ${vips} on ${place.interface} after ${count(sent, 'request')}, expected one director`,
      hint: 'Run on both directors: systemctl status keepalived; check_lvs_director',
    }),
  }
}

function explainMove({ vip, owners, options }: AskedVip): VipProblem {
  const isSecondRound = (vip.rounds?.length ?? 1) > 1
  return {
    rule: 'hand-over',
    explain: vips => ({
      text: `${listOwners(owners)} answered for ${vips} one after the other: a failover, or two MASTERs`,
      hint: isSecondRound
        ? 'Run the check again. If the result is the same, run on both directors: journalctl -u keepalived -n 50'
        : `Use -t ${2 * options.count + 4}, so that the check can ask twice`,
    }),
  }
}

function judgeRealServers({ vip, owners, facts }: AskedVip): VipProblem[] {
  const servers = owners.filter(isRealServer)
  const [server] = servers
  if (server === undefined) return []
  const fix =
    vip.family === 4
      ? 'Run on the real server: sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2. If it still answers'
      : 'Move the VIP to lo on the real server. For the commands'
  const isTold = facts.hosts.some(({ role }) => role === 'director')
  const both = isTold ? '' : `. If this host is also a director, use --director NAME=${server.mac}`
  return [
    {
      rule: 'realserver-answers',
      explain: (vips, [first]) => ({
        text: describeWrong(vips, servers, owners),
        hint: `${fix}, run there: check_lvs_realserver --vip ${first}${both}`,
      }),
    },
  ]
}

/** Hosts that are no director and no real server, and virtual routers of other instances. */
function judgeStrangers(asked: AskedVip): VipProblem[] {
  const { vip, place, owners, foreign, facts } = asked
  const strangers = owners.filter(({ kind }) => kind === 'unknown' || kind === 'this-host')
  const wrong = [...strangers, ...foreign]
  const [first] = wrong
  if (first === undefined) return []
  const rightful = owners.filter(({ kind }) => kind === 'director' || kind === 'virtual')
  if (!knowsDirectors(facts, place.interface) && rightful.length === 0)
    return strangers.length === 1 ? judgeUnnamed(first, asked) : [explainTwoHosts(asked, strangers)]
  const hidden = directorsWithoutMac(facts)
  if (strangers.length === 1 && owners.length === 1 && hidden.length > 0) {
    const whose = hidden.length === 1 ? 'whose MAC is' : 'whose MACs are'
    return [
      {
        rule: 'director-unknown',
        explain: vips => ({
          text: `${first.shown} answers for ${vips}: perhaps ${hidden.join(' or ')}, ${whose} unknown`,
          hint: `Run on the directors: ip -br link. If one of them has this MAC, use --director NAME=${first.mac}`,
        }),
      },
    ]
  }
  const own = foreign.length === 0 ? undefined : instanceOf(vip.vip, facts)
  const expected = own === undefined ? undefined : `virtual router ${own.vrid} of ${clean(own.name)}`
  const name =
    first.kind === 'virtual'
      ? ''
      : `. If it belongs to the cluster, use --director NAME=${first.mac} or --realserver NAME=${first.mac}`
  return [
    {
      rule: 'address-conflict',
      explain: vips => ({
        text: describeWrong(vips, wrong, owners, expected),
        hint: `Find the host by its MAC: tcpdump -nei ${quoteWord(place.interface)} ether host ${first.mac}${name}`,
      }),
    },
  ]
}

/** One host answers, and it may be any director. */
function judgeUnnamed({ mac, shown }: MacOwner, { place, facts, options }: AskedVip): VipProblem[] {
  const owner = facts.hosts.find(({ name, seenOn }) => name === options.owner && seenOn !== undefined)?.name
  if (owner === undefined) return []
  return [
    {
      rule: 'director-unknown',
      explain: vips => ({
        text: `${shown} answers for ${vips}: perhaps ${clean(owner)}, whose MAC on ${place.interface} is unknown`,
        hint: `Run on the directors: ip -br link. If one of them has this MAC, use --director NAME=${mac}`,
      }),
    },
  ]
}

/** `A answers for VIP, expected a director`, `A and B answer for VIP, expected only a director`. */
function describeWrong(
  vips: string,
  wrong: readonly MacOwner[],
  owners: readonly MacOwner[],
  expected = 'a director',
): string {
  const right = owners.filter(each => !wrong.includes(each))
  const verb = owners.length === 1 ? 'answers' : 'answer'
  const only = right.length === 0 ? '' : 'only '
  return `${listOwners([...wrong, ...right])} ${verb} for ${vips}, expected ${only}${expected}`
}

function explainTwoHosts({ place }: AskedVip, hosts: readonly MacOwner[]): VipProblem {
  return {
    rule: 'split-brain',
    explain: vips => ({
      text: `${hosts.length === 2 ? 'two' : hosts.length} hosts answer for ${vips}: ${listOwners(hosts)}, expected one`,
      hint: `Use --director NAME=MAC and --realserver NAME=MAC: then the check can name the wrong host. If both are directors: tcpdump -ni ${quoteWord(place.interface)} vrrp`,
    }),
  }
}
