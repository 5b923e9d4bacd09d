import type { Instance, SentProblem, Standing } from '../../wire/answer.ts'
import { findInstance } from '../../wire/floating.ts'
import type { Look } from '../../wire/look.ts'
import type { Graph } from '../graph.ts'

type Known = Instance & { readonly standing: Standing }

/** The director that has a VIP. */
export interface Holder {
  readonly name: string
  readonly instance: Known
  /** The instance, then the others of its sync group. */
  readonly members: readonly Known[]
  readonly instances: readonly Instance[]
  /** Those in its keepalived.conf. */
  readonly mistakes: readonly SentProblem[]
}

function isKnown(instance: Instance | undefined): instance is Known {
  return instance?.standing !== undefined
}

/** The instance of this director that has a VIP, or that a floating address follows. */
export function findOwner(
  vip: string,
  director: string | undefined,
  { layout, views }: Look,
): Instance | undefined {
  const instances = views.find(({ host }) => host === director)?.instances ?? []
  const floating = layout.floating?.find(({ address }) => address === vip)
  return floating === undefined
    ? instances.find(({ held }) => held.includes(vip))
    : findInstance(floating, instances)
}

export function findHolder(vip: string, facts: Look, { holders }: Graph): Holder | undefined {
  const { views, reports } = facts
  const [name, ...others] = holders.of(vip)
  const instances = views.find(({ host }) => host === name)?.instances ?? []
  const instance = findOwner(vip, name, facts)
  if (name === undefined || others.length > 0 || !isKnown(instance)) return undefined
  if (instance.role !== 'MASTER' || instance.isJustTaken) return undefined
  const { group } = instance.standing
  const together = instances
    .filter(isKnown)
    .filter(each => each !== instance && group !== undefined && each.standing.group === group)
  const mistakes = reports.flatMap(({ host, check, problems }) =>
    host === name && check === 'check_keepalived_config' ? problems : [],
  )
  return { name, instance, members: [instance, ...together], instances, mistakes }
}
