/** Applies a rule to a table as the kernel does (ip_vs_ctl.c). */

import { quote } from '@lvs/plugin/text'
import { formatEndpoint } from '#core/endpoint.ts'
import { formatService } from '#core/service.ts'
import type { ServiceDraft } from './drafts.ts'
import type { Rule } from './rule.ts'
import { schedulers } from './schedulers.ts'

/** The kernel refuses multicast, broadcast, link-local, IPv4-mapped and unspecified addresses. */
const refusedAddress: RegExp =
  /^(?:2(?:2[4-9]|3\d)\.|ff..:|fe80:|::ffff:|(?:255\.255\.255\.255|0\.0\.0\.0|::)$)/

/**
 * Returns why the kernel refuses the rule, if something is missing from the table then. So it returns nothing for a
 * second -A of the same virtual server. A rule with a refused value still changes the table, as its author has meant it.
 * @param table by `formatService`
 * @param otherSchedulers those that this kernel is known to have, besides the schedulers of Linux
 */
export function applyRule(
  { command, entry, server, engine }: Rule,
  table: Map<string, ServiceDraft>,
  otherSchedulers: readonly string[],
): string | undefined {
  if (command === '-C') table.clear()
  if (entry === undefined) return undefined
  const { service, scheduler } = entry
  const key: string = formatService(service)
  const draft: ServiceDraft | undefined = table.get(key)
  if (command === '-D') table.delete(key)
  if (draft === undefined && /^-[Eae]$/.test(command)) return `no line before this one adds ${key} with -A`
  if (command === (draft === undefined ? '-A' : '-E')) {
    // ipvsadm does not print the third flag of sh and mh, so no table shows it.
    const flags = entry.flags?.filter(flag => flag !== 'flag-3' || !/^[sm]h$/.test(scheduler))
    table.set(key, { ...entry, flags, servers: draft?.servers ?? new Map() })
    if (!schedulers.has(scheduler) && !['none', ...otherSchedulers].includes(scheduler))
      return `Linux has no scheduler ${quote(scheduler)}`
    if (engine !== undefined && engine !== 'sip') return `Linux has no persistence engine ${quote(engine)}`
  }
  if (draft === undefined || server === undefined) return undefined
  // With DR and TUN, ipvsadm uses the port of the virtual server.
  const port =
    command !== '-d' && service.kind === 'address' && server.forward !== 'NAT' ? service.port : server.port
  const name: string = formatEndpoint(server.address, port)
  if (command === '-d') draft.servers.delete(name)
  if (command !== (draft.servers.has(name) ? '-e' : '-a'))
    return command === '-e' ? `no line before this one adds ${name} with -a` : undefined
  draft.servers.set(name, { ...server, port })
  if (refusedAddress.test(server.address)) return `${server.address} cannot be a real server`
  return (server.lower ?? 0) > (server.upper ?? 0) ? '-y is greater than -x' : undefined
}
