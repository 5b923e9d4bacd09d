/** `lvs-checks objects --classic`: the six checks as ordinary services, and the commands of NRPE. */

import type { Checks, SixChecksPlan } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import {
  addMailContacts,
  prefixOf,
  renderClassicIcinga2,
  renderClassicNagios,
  renderNrpe,
} from '@lvs/objects/write'
import type { Format, GeneratedFile } from '../files.ts'
import { renderPlainIcingaCommands } from '../write/icinga2-commands.ts'

/** Returns the files for Nagios or Icinga 2, and those for NRPE. Each format has a subdirectory of its own. */
export function renderClassicFiles(
  format: Format,
  plan: SixChecksPlan,
  given: Site,
  checks: Checks,
): GeneratedFile[] {
  const site: Site = addMailContacts(given)
  const name = `${format}/${prefixOf(site)}-checks`
  const files: GeneratedFile[] = []
  if (format === 'nagios') files.push({ path: `${name}.cfg`, text: renderClassicNagios(plan, site, checks) })
  if (format === 'icinga2')
    files.push(
      {
        path: 'icinga2/lvs-plain-commands.conf',
        text: renderPlainIcingaCommands([...checks.values()]),
        isShared: true,
      },
      { path: `${name}.conf`, text: renderClassicIcinga2(plan, site, checks) },
    )
  const addresses = new Map(plan.hosts.map(({ name, address }) => [name, address]))
  for (const [host, text] of renderNrpe(
    { ...plan, services: [...plan.services, ...plan.commands] },
    site,
    checks,
  ))
    files.push({
      path: `nrpe/${host}.cfg`,
      text: `# For the host with the address ${addresses.get(host)}\n${text}`,
      format: 'nrpe',
    })
  return files
}

/** Returns the address of the host for which an earlier run has written a file for NRPE. Without the comment, its name shows it. */
export function findAgentAddress(path: string, text: string | undefined): string | undefined {
  if (text === undefined || !path.startsWith('nrpe/')) return undefined
  return (
    /^# For the host with the address ([\w.:%-]+)$/m.exec(text)?.[1] ??
    /-rs-([\da-f.:]+)\.cfg$/.exec(path)?.[1]
  )
}
