/** Converts the IPVS table into settings, which are compared between hosts and between runs. */
import { formatEndpoint, formatService, shortenKey } from '@lvs/host/addresses'
import type { Setting } from '@lvs/host/data'
import type { TableServer, TableService, Timeouts } from '@lvs/host/ipvs'

/** The names of the settings that health checks change too. */
export const healthCheckedSettings = { server: 'real server', weight: 'weight' } as const

/**
 * Returns the virtual servers and timeouts as settings.
 * @param ticks the units of a persistence timeout per second, if that is known
 */
export function listTableSettings(
  services: readonly TableService[],
  ticks: number | undefined,
  timeouts: Timeouts | undefined,
): Setting[] {
  return [
    ...services.map(service => describeService(service, ticks)).sort(byValue),
    ...listKnown({
      'tcp timeout': timeouts?.tcp,
      'tcpfin timeout': timeouts?.tcpfin,
      'udp timeout': timeouts?.udp,
    }),
  ]
}

function describeService(own: TableService, ticks: number | undefined): Setting {
  const { service, scheduler, flags, onePacket, persistence, servers } = own
  const value: string = shortenKey(formatService(service))
  const settings: Setting[] = listKnown({
    scheduler,
    'scheduler flags': flags && (flags.join() || 'none'),
    'one-packet scheduling': onePacket,
    persistence: persistence !== undefined,
    'persistence timeout': persistence && ticks && Math.round(persistence.timeout / ticks),
    'persistence netmask': persistence?.granularity,
  })
  const block: Setting[] = [...settings, ...servers.map(describeServer).sort(byValue)]
  return { name: 'virtual server', value, label: value, block, isItem: true }
}

function describeServer({ address, port, forward, tunnel, weight, upper, lower }: TableServer): Setting {
  const block: Setting[] = listKnown({
    'forwarding method': forward,
    tunnel: tunnel && Object.values(tunnel).join(' ').trim(),
    [healthCheckedSettings.weight]: weight,
    'upper threshold': upper,
    'lower threshold': lower,
  })
  return { name: healthCheckedSettings.server, value: formatEndpoint(address, port), block, isItem: true }
}

/** Converts the defined values into optional settings, because each source of the table shows other details. */
function listKnown(values: Readonly<Record<string, string | number | boolean | undefined>>): Setting[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === undefined
      ? []
      : { name, value: value === true ? 'on' : value === false ? 'off' : `${value}`, isOptional: true },
  )
}

/** Orders settings by value. The kernel's order changes: it lists a real server first if it has just come back. */
function byValue(one: Setting, other: Setting): number {
  return one.value < other.value ? -1 : 1
}
