import type { Deadline } from '@lvs/plugin'
import type { Model } from '#parsers/keepalived/model.ts'
import { readDevices } from '#probe/host/devices.ts'
import { readInterfaces } from '#probe/host/iproute.ts'
import type { Probes } from '#probe/probes.ts'
import { forFirstReading } from '#probe/share.ts'
import type { ConfigGiven } from '../../options.ts'
import type { HostDiagnostic } from '../rules.ts'
import { hasUnicast, lintSources, lintUnicast, listForeignSources } from './addresses.ts'
import { type FilePlace, lintFiles } from './files.ts'
import { lintInterfaces } from './interfaces.ts'

/** What the configuration names, but this host does not have. With --copy it belongs to another host. */
export async function lintHost(
  model: Model,
  { copy }: ConfigGiven,
  place: FilePlace,
  probes: Probes,
  deadline: Deadline,
): Promise<HostDiagnostic[]> {
  if (copy) return lintInterfaces(model, undefined)
  const interfaces = await readDevices('/proc/self/net', probes)
  const bound = listForeignSources(model)
  const needsAddresses = hasUnicast(model) || bound.length > 0
  const addresses = needsAddresses ? await readInterfaces(forFirstReading(probes), deadline) : undefined
  return [
    ...lintInterfaces(model, interfaces),
    ...(addresses === undefined ? [] : [...lintUnicast(model, addresses), ...lintSources(bound, addresses)]),
    ...(await lintFiles(model, place, probes, deadline)),
  ]
}
