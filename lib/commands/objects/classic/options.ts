import { resolve } from 'node:path'
import type { Site } from '../../../cluster/site/file/site.ts'
import { Refusal } from '../../../cluster/site/options/refusal.ts'
import { fix } from '../../../core/action.ts'
import type { Family } from '../../../core/systems.ts'
import type { Format } from '../files.ts'
import type { ObjectsOptions } from '../options.ts'
import { allowedHosts } from '../write/nrpe.ts'

/** Nagios would read the files for NRPE too, and then stop at its next reload. */
const configDirectory: RegExp = /^\/etc\/(?:nagios|naemon|icinga)|\/nagios\/etc\b/

/** @throws Refusal */
export function validateClassicOptions(format: Format, { out, main, verify, remove }: ObjectsOptions): void {
  if (!['nagios', 'icinga2', 'nrpe'].includes(format))
    throw new Refusal('--classic is for nagios, icinga2 and nrpe')
  if (main !== undefined || verify || remove)
    throw new Refusal('--classic excludes --main, --verify and --remove: you install its files yourself')
  if (out === undefined || configDirectory.test(resolve(out)))
    throw new Refusal('--classic writes files for several hosts, so it needs a directory of its own', [
      fix('Use -o lvs. The output then shows how to install each file'),
    ])
}

/**
 * The site in which each check notifies, and runs by NRPE as an ordinary user, who cannot read the firewall.
 * @param family that of this host
 * @throws Refusal
 */
export function toClassicSite(site: Site, family: Family): Site {
  if (allowedHosts(site).length === 0)
    throw new Refusal('NRPE must know the monitoring host', [fix('Add --monitoring with its address')])
  return { ...site, transport: 'nrpe', alarms: 'checks', firewall: false, system: site.system ?? family }
}
