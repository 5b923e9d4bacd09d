/** Finds the programs behind the ports that a check has looked at. */
import { balancers, type FoundProxy, findProxies } from '@lvs/checks/balancers'
import type { LocalRealServerFacts as LocalFacts, Target } from '@lvs/checks/facts'
import type { Context } from '../run-check.ts'

export interface Serving {
  readonly name: string
  readonly unit: string | undefined
  readonly pid: number
  readonly targets: readonly Target[]
  readonly proxy?: FoundProxy | undefined
}

const maxPrograms: number = 5

export function listTargets(checks: readonly LocalFacts[]): Target[] {
  return checks.flatMap(({ expected }) => (expected.ok ? expected.value.targets : []))
}

/** The port on which the program of a target listens. */
export function findPort({ service, redirect }: Target): number | undefined {
  return service?.protocol === 'TCP' ? (redirect?.port ?? service.port) : undefined
}

/** @param known the proxies of this host, if they have been read already */
export async function findServing(
  checks: readonly LocalFacts[],
  known: Promise<FoundProxy[]> | undefined,
  { probes, deadline }: Context,
): Promise<Serving[]> {
  const listeners = checks.flatMap(({ path }) => path?.listeners ?? [])
  const programs = checks.flatMap(each => each.programs ?? [])
  const hasProxy: boolean =
    programs.length > 0 ||
    listeners.some(({ name }) => balancers.some(({ proxy }) => proxy?.process === name))
  const proxies: FoundProxy[] = await (known ?? (hasProxy ? findProxies(probes, deadline) : []))
  const select = (ports: readonly number[]): Target[] =>
    listTargets(checks).filter(each => ports.includes(findPort(each) ?? 0))
  const ofProxies = proxies.flatMap((proxy): Serving | [] => {
    const { name, unit, worker, family } = proxy
    const keys: string[] = programs.flatMap(each =>
      each.name === name && each.unit === unit ? each.services : [],
    )
    const targets: Target[] = select([
      ...keys.map(key => Number(key.split(':').at(-1))),
      ...listeners.flatMap(({ pid, port }) => (family.members.includes(pid) ? port : [])),
    ])
    return targets.length === 0 ? [] : { name, unit, pid: worker, targets, proxy }
  })
  const others = listeners.filter(({ pid }) => proxies.every(({ family }) => !family.members.includes(pid)))
  const ofOthers = [...Map.groupBy(others, ({ unit, name }) => unit ?? name)].flatMap(
    ([name, [first, ...rest]]): Serving | [] =>
      first
        ? {
            name,
            unit: first.unit,
            pid: first.pid,
            targets: select([first, ...rest].map(({ port }) => port)),
          }
        : [],
  )
  return [...ofProxies, ...ofOthers].slice(0, maxPrograms)
}
