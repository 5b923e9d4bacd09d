import { groupAlike, keysOf } from '@lvs/host/data'
import { type Action, elsewhere, orElse } from '@lvs/host/findings'
import { toSiteKey } from '@lvs/objects/site'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { nameService } from '#model/names.ts'
import type { Concern } from '#model/problem.ts'
import { adviseVouching, maxVouched, serviceFails, unpredictable } from '../sentences.ts'
import { findEnd, followClients, type StateAfterEvent } from './follow.ts'
import type { HopReason } from './hop.ts'

/** Returns the concerns of a prediction about the paths of the clients. Paths that end for the same reason share one. */
export function judgeServicePaths(cluster: Cluster, afterEvent: StateAfterEvent): Concern[] {
  const { ways: paths, objections } = followClients(cluster, afterEvent)
  const ends = paths.flatMap(path => {
    const hop = findEnd(path)
    const { is, reason } = hop === undefined ? {} : path.hops[hop]
    return reason === undefined ? [] : { ...path, hop, is, reason }
  })
  const alike = groupAlike(
    ends,
    ({ is, reason }) => `${is} ${reason.host} ${reason.because} ${reason.describe('')}`,
  )
  const concerns = alike.map((same): Concern => {
    const [{ hop, is, reason }] = same
    const { id, host, because, location, isByDesign, isOfVip, isUntestable } = reason
    const vips = uniq(same.flatMap(({ vip }) => vip ?? []))
    const services = same.flatMap(({ service }) => service ?? [])
    // Name the services, or only their VIP if the reason concerns all its services.
    const listNames = (name: typeof nameService): string[] =>
      uniq(same.flatMap(({ service, vip }) => (service && !(isOfVip && vip) ? name(service) : (vip ?? []))))
    const keys: string[] = listNames(({ key }) => toSiteKey(key))
    const steps: readonly Action[] = isUntestable ? addVouching(reason, keys, vips) : reason.actions
    return {
      ...(is === 'no' ? serviceFails : unpredictable),
      ...(reason.rule !== undefined && { rule: reason.rule }),
      ...{ text: reason.describe(joinWords(listNames(nameService), 3)), because, location, isByDesign },
      actions: steps.map(elsewhere),
      about: { host, vips, services: keysOf(services) },
      values: { reason: id, director: host, hop },
    }
  })
  return [...objections, ...concerns]
}

/** Adds the step that declares a failover as tested in the site file. With many services (`names`), it lists their VIPs. */
export function addVouching(
  { actions, test: how = 'Test a failover once. If it works' }: Pick<HopReason, 'actions' | 'test'>,
  names: readonly string[],
  vips: readonly string[],
): Action[] {
  const all: readonly string[] = names.length > maxVouched && vips.length > 0 ? vips : names
  const test: Action = adviseVouching(how, all)
  return [...actions, actions.length > 0 ? orElse(test) : test]
}
