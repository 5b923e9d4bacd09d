/** Warns about the hosts and services that the monitoring system on this host has already. */

import type { Checks, PlanHost, SixChecksPlan } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { hasService } from '@lvs/objects/write'
import { clean, joinWords } from '@lvs/plugin/text'
import type { Format } from '../files.ts'
import { readOwnConfiguration } from '../publish/earlier-output.ts'
import { type Definition, readDefinitions } from './definitions.ts'
import { renderSettings, type Setting } from './site-file.ts'

/**
 * Returns the warning with the lines for the site file, or an empty text. It only knows the files that this user can read.
 * `host.exists` means that the site file already lists a host under `existing-hosts`.
 */
export function describeExisting(
  format: Format,
  plan: SixChecksPlan,
  site: Site,
  siteFile: string,
  checks: Checks,
): string {
  if (format === 'nrpe') return ''
  const defined: Definition[] = readDefinitions(readOwnConfiguration(format).join('\n'), format, checks)
  const hosts: Definition[] = defined.filter(({ type }) => type === 'host')
  const byAddress = new Map(
    hosts.flatMap(({ name, values: { address, address6 } }) =>
      [address, address6].map(each => [each?.replaceAll('"', ''), name]),
    ),
  )
  const names = new Set(hosts.map(({ name }) => name))
  const services = new Set(defined.map(({ host, name }) => `${host};${name}`))
  const byHost = Map.groupBy(plan.services, ({ host }) => host)
  const found = plan.hosts.flatMap(host => {
    const name = names.has(host.name)
      ? host.name
      : host.addresses.map(each => byAddress.get(each)).find(Boolean)
    if (name === undefined) return []
    const twice: string[] = (byHost.get(host.name) ?? [])
      .map(service => service.name)
      .filter(service => services.has(`${name};${service}`) && !hasService(name, service, site))
    return host.exists && twice.length === 0 ? [] : { host, name, twice }
  })
  // `added`: new lines in the site file are enough, because the name is the same, or is a default such as `lvs-rs-192.0.2.21`.
  // `renamed`: the host has another name in the site file, which the user must change there.
  const { added = [], renamed = [] } = Object.groupBy(found, ({ host, name }) =>
    name === host.name || (host.kind !== 'director' && host.name.endsWith(`-${host.address}`))
      ? 'added'
      : 'renamed',
  )
  const lines: string[] = renamed.map(({ host, name }) =>
    clean(
      `Warning: your host ${name} has the address of ${host.name}. To use it, write this name in ${siteFile}.`,
    ),
  )
  if (added.length > 0)
    lines.push(
      clean(
        `Warning: your configuration has ${joinWords(
          added.map(({ name }) => name),
          5,
        )} already.`,
      ),
      clean(`Before you install the files, add these lines to ${siteFile}, and run this command again:`),
      '',
      ...renderSettings(added.flatMap(({ host, name, twice }) => listSettings(host, name, twice))),
    )
  return lines.length === 0 ? '' : `\n${lines.join('\n')}\n`
}

function listSettings(host: PlanHost, name: string, services: readonly string[]): Setting[] {
  const settings: Setting[] = []
  if (name !== host.name)
    settings.push(
      host.kind === 'VIP' ? [['vips', host.address, 'name'], name] : [['real-servers', name], host.addresses],
    )
  if (!host.exists) settings.push([['existing-hosts'], [name]])
  if (services.length > 0) settings.push([['existing-services', name], services])
  return settings
}
