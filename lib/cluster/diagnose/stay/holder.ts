import type { Cluster } from '../../model/cluster.ts'
import type { Statement } from '../../model/problem.ts'
import type { Instance, Standing } from '../../wire/answer.ts'
import { findInstance } from '../../wire/floating.ts'

type Known = Instance & { readonly standing: Standing }

/** The director that has a VIP. */
export interface Holder {
  readonly name: string
  readonly instance: Known
  /** The instance, then the others of its sync group. */
  readonly members: readonly Known[]
  readonly instances: readonly Instance[]
  /** Those in its keepalived.conf. */
  readonly mistakes: readonly Statement[]
}

function isKnown(instance: Instance | undefined): instance is Known {
  return instance?.standing !== undefined
}

/** The instance of this director that has a VIP, or that a floating address follows. */
export function findOwner(
  vip: string,
  director: string | undefined,
  { findDirector, findVip }: Cluster,
): Instance | undefined {
  const instances = findDirector(director)?.instances.or([]) ?? []
  const { floating } = findVip(vip)
  return floating === undefined
    ? instances.find(({ held }) => held.includes(vip))
    : findInstance(floating, instances)
}

export function findHolder(vip: string, cluster: Cluster): Holder | undefined {
  const { findVip, findDirector, problems } = cluster
  const [name, ...others] = findVip(vip).holders
  const instances = findDirector(name)?.instances.or([]) ?? []
  const instance = findOwner(vip, name, cluster)
  if (name === undefined || others.length > 0 || !isKnown(instance)) return undefined
  if (instance.role !== 'MASTER' || instance.isJustTaken) return undefined
  const { group } = instance.standing
  const together = instances
    .filter(isKnown)
    .filter(each => each !== instance && group !== undefined && each.standing.group === group)
  const mistakes = problems.filter(({ host, check }) => host === name && check === 'check_keepalived_config')
  return { name, instance, members: [instance, ...together], instances, mistakes }
}
