import { type Action, elsewhere, fix, look } from '../../../../core/action.ts'
import { type Phrase, say } from '../../../../core/phrase.ts'
import { clean, count, plural } from '../../../../core/text.ts'
import { mayHaveMoved } from '../../../../parsers/arp/round.ts'
import { checkRealServer, findByMac, showAdverts } from '../../actions.ts'
import type { AskedVip } from '../../asked-vip.ts'
import {
  aboutRealServers,
  directorsWithoutMac,
  isRealServer,
  knowsDirectors,
  listMacs,
  listOwners,
  type MacOwner,
} from '../../mac-owner.ts'
import { judgeNeighbourEntry } from '../../neighbour-entry/judge.ts'
import type { VipProblem } from '../../vip-problem.ts'
import { instanceOf } from '../../virtual-router.ts'
import { judgeDirectors } from './directors.ts'
import { judgeHeldHere } from './held-here.ts'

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
    values: { interface: place.interface, requests: sent },
    explain: vips => ({
      text: `no host answers for ${vips} on ${place.interface} after ${count(sent, 'request')}, expected one director`,
      actions: [elsewhere(look('Run on both directors', 'systemctl status keepalived; check_lvs_director'))],
    }),
  }
}

function explainMove({ vip, owners, options }: AskedVip): VipProblem {
  const rounds = vip.rounds?.length ?? 1
  return {
    rule: 'hand-over',
    values: { macs: listMacs(owners), rounds },
    explain: vips => ({
      text: say`${listOwners(owners)} answered for ${vips} one after the other: a failover, or two MASTERs`,
      actions:
        rounds > 1
          ? [
              look('Run the check again'),
              elsewhere(
                look('If the result is the same, run on both directors', 'journalctl -u keepalived -n 50'),
              ),
            ]
          : [fix(`Use -t ${2 * options.count + 4}, so that the check can ask twice`)],
    }),
  }
}

function judgeRealServers({ vip, owners, facts }: AskedVip): VipProblem[] {
  const servers = owners.filter(isRealServer)
  const [server] = servers
  if (server === undefined) return []
  const isTold = facts.hosts.some(({ role }) => role === 'director')
  const both = isTold ? [] : [fix(`If this host is also a director, use --director NAME=${server.mac}`)]
  return [
    {
      rule: 'realserver-answers',
      about: aboutRealServers(servers),
      values: { macs: listMacs(owners), family: vip.family },
      explain: (vips, [first]) => ({
        text: describeWrong(vips, servers, owners),
        actions: [...adviseRealServer(first, vip.family), ...both],
      }),
    },
  ]
}

function adviseRealServer(vip: string | undefined, family: 4 | 6): Action[] {
  if (family === 6)
    return [
      elsewhere(fix('Move the VIP to lo on the real server')),
      checkRealServer(vip, 'For the commands, run there'),
    ]
  const command = 'sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2'
  return [
    elsewhere(fix('Run on the real server', command)),
    checkRealServer(vip, 'If it still answers, run there'),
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
    return [
      explainUnknown(first, `${hidden.join(' or ')}, whose ${plural(hidden.length, 'MAC is', 'MACs are')}`),
    ]
  }
  const own = foreign.length === 0 ? undefined : instanceOf(vip.vip, facts)
  const expected = own === undefined ? undefined : `virtual router ${own.vrid} of ${clean(own.name)}`
  const { mac, kind, address } = first
  const naming = fix(`If it belongs to the cluster, use --director NAME=${mac} or --realserver NAME=${mac}`)
  return [
    {
      rule: 'address-conflict',
      values: {
        macs: listMacs(owners),
        address,
        interface: place.interface,
        expectedVrid: own?.vrid,
      },
      explain: vips => ({
        text: describeWrong(vips, wrong, owners, expected),
        actions: [findByMac(place.interface, mac), ...(kind === 'virtual' ? [] : [naming])],
      }),
    },
  ]
}

/** One host answers, and it may be any director. */
function judgeUnnamed(host: MacOwner, { place, facts, options }: AskedVip): VipProblem[] {
  const owner = facts.hosts.find(({ name, seenOn }) => name === options.owner && seenOn !== undefined)?.name
  if (owner === undefined) return []
  return [explainUnknown(host, `${clean(owner)}, whose MAC on ${place.interface} is`, place.interface)]
}

/** @param guess the directors that it may be: `lvs1, whose MAC is` */
function explainUnknown({ mac, shown }: MacOwner, guess: string, device?: string): VipProblem {
  return {
    rule: 'director-unknown',
    values: { macs: mac, interface: device },
    explain: vips => ({
      text: say`${shown} answers for ${vips}: perhaps ${guess} unknown`,
      actions: [
        elsewhere(look('Run on the directors', 'ip -br link')),
        fix(`If one of them has this MAC, use --director NAME=${mac}`),
      ],
    }),
  }
}

/** `A answers for VIP, expected a director`, `A and B answer for VIP, expected only a director`. */
function describeWrong(
  vips: string,
  wrong: readonly MacOwner[],
  owners: readonly MacOwner[],
  expected = 'a director',
): Phrase {
  const right = owners.filter(each => !wrong.includes(each))
  const verb = plural(owners.length, 'answers', 'answer')
  const only = right.length === 0 ? '' : 'only '
  return say`${listOwners([...wrong, ...right])} ${verb} for ${vips}, expected ${only}${expected}`
}

function explainTwoHosts({ place }: AskedVip, hosts: readonly MacOwner[]): VipProblem {
  return {
    rule: 'split-brain',
    values: { macs: listMacs(hosts), interface: place.interface },
    explain: vips => ({
      text: say`${hosts.length === 2 ? 'two' : hosts.length} hosts answer for ${vips}: ${listOwners(hosts)}, expected one`,
      actions: [
        fix('Use --director NAME=MAC and --realserver NAME=MAC: then the check can name the wrong host'),
        look('If both are directors', showAdverts(place.interface)),
      ],
    }),
  }
}
