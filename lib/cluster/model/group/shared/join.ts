/** Pools that fail together and in the same way are one fault, if they share something that the working ones do not. */

import { groupAlike, type NonEmpty, unique } from '@lvs/checks/core'
import type { Change } from '#wire/settings/pack.ts'
import type { Fault, SharedPart } from '../../fault.ts'
import type { Context } from '../context.ts'
import { type FindCut, indexCuts, isSideEffect } from './cuts.ts'
import { doCoincide, findManner, findStrike, type Loss, listLosses } from './losses.ts'
import { mergeFaults } from './merge.ts'
import { indexParts } from './scopes.ts'

interface Group {
  readonly losses: NonEmpty<Loss>
  readonly part: SharedPart
  readonly cut: Change | undefined
}

/** A broken agent must not keep the judge busy, so further faults stay apart. */
const maxFaults: number = 1_000

/** A joined fault takes the place of its first member. */
export function joinSharedCauses(context: Context): readonly Fault[] {
  const { faults } = context
  if (!faults.some(({ cause }) => findManner(cause))) return faults
  const open: Fault[] = faults
    .filter(({ isPlanned, cause }) => !isPlanned && !cause.isDoubted)
    .slice(0, maxFaults)
  const findCut = indexCuts(context)
  const groups: Group[] = groupAlike(listLosses(open, context), each => `${each.manner} ${each.directors}`)
    .flatMap(splitByTime)
    .flatMap(each => splitByPart(each, findCut, context))
  const joined = new Map<Fault, Fault>()
  for (const group of groups) {
    const { losses, cut } = group
    const isFree = (each: Fault): boolean => !joined.has(each) && !findManner(each.cause)
    const effects = cut
      ? open.filter(each => isFree(each) && isSideEffect(each, cut, losses[0], context))
      : []
    const members: Fault[] = [...losses.map(({ fault }) => fault), ...effects]
    if (members.length === 1 && !saysMore(group)) continue
    const whole: Fault = merge(group, effects, context)
    for (const each of members) joined.set(each, whole)
  }
  return unique(faults.map(each => joined.get(each) ?? each))
}

/** One fault of IPVS may cover several pools. And a rule cannot blame a line that is gone. */
function saysMore({ losses: [{ pools }], part, cut }: Group): boolean {
  if (cut?.kind === 'filter' && cut.after === undefined) return true
  const kinds = new Set(pools.map(({ servers }) => `${servers.map(({ host }) => host).sort()}`))
  return kinds.size > 1 && (part.kind === 'all' || part.kind === 'subnet')
}

function splitByTime(losses: readonly Loss[]): NonEmpty<Loss>[] {
  const leaders = new Map<Loss, Loss>()
  let leader: Loss | undefined
  for (const each of losses.toSorted((one, other) => one.onset.until - other.onset.until)) {
    if (leader === undefined || !doCoincide(leader.onset, findStrike(each))) leader = each
    leaders.set(each, leader)
  }
  return groupAlike(losses, each => leaders.get(each))
}

/** The first scope that fits decides. But one edit of the directors may block the servers of several scopes. */
function splitByPart(together: NonEmpty<Loss>, findCut: FindCut, context: Context): Group[] {
  // Two hosts may well die on their own, unless a change explains both.
  const findPart = indexParts(together, findCut(together) ? 2 : 3, context)
  const identify = ({ kind, name }: SharedPart): string => `${kind} ${name}`
  const groups: Group[] = groupAlike(together, each => identify(findPart(each))).map(losses => ({
    losses,
    part: findPart(losses[0]),
    cut: findCut(losses),
  }))
  return groupAlike(groups, each => each.cut?.kind ?? each).map(([first, ...others]) =>
    others.length === 0
      ? first
      : {
          losses: [...first.losses, ...others.flatMap(each => each.losses)],
          part: { kind: 'director' },
          cut: first.cut,
        },
  )
}

function merge({ losses, part, cut }: Group, effects: readonly Fault[], context: Context): Fault {
  const [{ fault: first, manner, directors }, ...others] = losses
  const whole: Fault = mergeFaults([first, ...others.map(({ fault }) => fault), ...effects], context)
  const servers = groupAlike(
    losses.flatMap(each => each.servers),
    ({ name }) => name,
  ).map(([server]) => server)
  return {
    ...whole,
    shared: { ...part, manner, directors, servers, cut },
  }
}
