import { formatEndpoint } from '@lvs/host/addresses'
import type { Model, Script, Tracker } from '@lvs/host/keepalived-conf'

/** A vrrp_script or a MISC_CHECK. */
export interface CheckingScript extends Script {
  readonly name: string
  readonly timeout: number
  /** misc_dynamic: exit codes from 2 set the weight. */
  readonly isDynamic?: boolean
  /** The instances that track a vrrp_script, except where keepalived ignores the tracker. Absent for a MISC_CHECK. */
  readonly users?: readonly (Tracker & { readonly instance: string })[]
}

/**
 * Lists each vrrp_script and MISC_CHECK. A MISC_CHECK has the name of its real server. If a name repeats, it gets a number:
 * `192.0.2.21:80/2`.
 */
export function listScripts({ scripts, instances, virtualServers }: Model): CheckingScript[] {
  const tracked = scripts.flatMap(({ name, timeout = 1, ...script }): CheckingScript[] => {
    if (name === undefined) return []
    const users = instances.flatMap(({ name: instance, candidate }) =>
      (candidate?.trackers ?? [])
        .filter(
          tracker => tracker.kind === 'script' && tracker.name === name && tracker.ignoredFor === undefined,
        )
        .map(tracker => ({ ...tracker, instance })),
    )
    return [{ ...script, name, timeout, users }]
  })
  const checks = virtualServers
    .flatMap(({ realServers }) => realServers)
    .flatMap(({ address, port, checkers }) =>
      checkers.flatMap(({ question, mark, timeout = 60 }): CheckingScript[] => {
        if (question?.kind !== 'script') return []
        const { words, account, dynamic: isDynamic } = question
        const name: string = formatEndpoint(address, port || undefined)
        return [{ keyword: 'misc_path', name, words, account, mark, timeout, isDynamic }]
      }),
    )
  return [...Map.groupBy([...tracked, ...checks], ({ name }) => name)].flatMap(([name, same]) =>
    same.map((script, at) =>
      at === 0 ? script : { ...script, name: `${name}/${at + 1}`, users: script.users && [] },
    ),
  )
}
