import type { Checked } from '../../../test/daemons/status.ts'

type Named = Pick<Checked, 'host' | 'service'>

/** Seconds between the first looks at two clusters, and from a look to the next service of its cluster. */
const pause = { clusters: 2, afterLook: 5 } as const

export function nameOf({ host, service }: Named): string {
  return service === '' ? host : `${host}!${service}`
}

/**
 * The second of the first minute in which each check begins. They are spread evenly, as Nagios does it.
 * But each cluster begins with Clients, so its other services find a shared look, and the first minute is already steady.
 */
export function planFirstMinute<Check extends Named>(checks: readonly Check[]): Map<Check, number> {
  const clusters = Map.groupBy(checks, ({ host }) => /^shop\d+/.exec(host)?.[0])
  return new Map(
    [...clusters.values()].flatMap((own, number) => {
      const look: number = number * pause.clusters
      const first: number = look + pause.afterLook
      // Nagios also alternates between the hosts.
      const others: Check[] = own
        .filter(({ service }) => service !== 'Clients')
        .toSorted((one, other) => one.service.localeCompare(other.service))
      return own.map(each => {
        const at: number = others.indexOf(each)
        return [each, at < 0 ? look : Math.floor(first + ((60 - first) * at) / others.length)] as const
      })
    }),
  )
}
