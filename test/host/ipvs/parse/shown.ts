import { formatService } from '../../../../lib/host/addresses/service.ts'
import type { Table, TableServer, TableService } from '../../../../lib/host/ipvs/parse/table.ts'

/**
 * Removes the details that a source does not show.
 * @param tunnel what it shows for each real server with TUN
 */
export function shownBy(table: Table, source: Table['source'], tunnel?: TableServer['tunnel']): Table {
  const services = new Map<string, TableService>()
  for (const entry of table.services.values()) {
    const shown = serviceShownBy(entry, source)
    const servers = shown.servers.map(each => (tunnel && each.forward === 'TUN' ? { ...each, tunnel } : each))
    services.set(formatService(shown.service), { ...shown, servers })
  }
  return { source, services }
}

function serviceShownBy(entry: TableService, source: Table['source']): TableService {
  const { persistence, onePacket, service, scheduler } = entry
  const servers = entry.servers.map(server => serverShownBy(server, source))
  if (source !== 'proc') return { ...entry, servers }
  const isFamilyKnown = persistence !== undefined || servers.some(server => server.forward !== 'TUN')
  const assumed = service.kind === 'fwmark' && !isFamilyKnown
  const { engine, ...shown } = persistence ?? { timeout: 0, granularity: 0 }
  return {
    service: assumed ? { ...service, family: 4 } : service,
    scheduler,
    onePacket: service.kind === 'address' && service.family === 6 ? undefined : onePacket,
    ...(persistence === undefined ? {} : { persistence: shown }),
    ...(assumed ? { familyAssumed: true } : {}),
    servers,
  }
}

function serverShownBy(server: TableServer, source: Table['source']): TableServer {
  const { family, address, port, forward, weight, active, inactive } = server
  return {
    ...{ family, address, port, weight },
    forward: source === 'save' && forward === 'Local' ? 'DR' : forward,
    ...(source === 'save' ? {} : { active, inactive }),
  }
}

/** Sorts a table, because the kernel, `-Sn` and `-Ln` use different orders. */
export function sorted(table: Table): readonly (TableService & { readonly key: string })[] {
  const services = [...table.services].sort(([a], [b]) => compare(a, b))
  return services.map(([key, { servers, ...rest }]) => ({
    key,
    ...rest,
    servers: servers.toSorted((a, b) => compare(`${a.address} ${a.port}`, `${b.address} ${b.port}`)),
  }))
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
