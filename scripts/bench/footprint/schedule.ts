import type { Checked } from '../../../test/integration/monitoring-systems/status.ts'

/** Seconds between the first looks at two clusters, and from a look to the next service of its cluster. */
export const pause = { clusters: 2.5, afterLook: 5 } as const

/**
 * The second in which each check begins. They are spread evenly, as Nagios does it. But each cluster begins with Clients,
 * so its other services find a shared snapshot. After one minute, each check then runs as often as in a steady state.
 */
export function planFirstRuns<Check extends Pick<Checked, 'host' | 'service' | 'all'>>(
  checks: readonly Check[],
): Map<Check, number> {
  const clusters = Map.groupBy(checks, ({ host }) => /^shop\d+/.exec(host)?.[0])
  return new Map(
    [...clusters.values()].flatMap((checks, number) => {
      // Nagios also alternates between the hosts.
      const others: Check[] = checks
        .filter(({ service }) => service !== 'Clients')
        .toSorted((one, other) => one.service.localeCompare(other.service))
      return checks.map(check => {
        const at: number = others.indexOf(check)
        const place: number = ((60 - pause.afterLook) * at) / others.length
        const wait: number = at < 0 ? 0 : pause.afterLook + (place % (60 * Number(check.all.check_interval)))
        return [check, Math.floor(number * pause.clusters + wait)] as const
      })
    }),
  )
}
