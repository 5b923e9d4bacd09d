/** `lvs-checks objects --classic`: the six checks as ordinary services, in files that the user installs and maintains. */

import type { Site } from '#site/file/site.ts'
import type { Checks } from '#site/options/call.ts'
import type { Plan } from '#site/plan/plan.ts'
import type { Format, GeneratedFile } from '../files.ts'
import { renderPlainIcingaCommands } from '../write/icinga2-commands.ts'
import { addMailContacts } from '../write/mail-contacts.ts'
import { renderNrpe } from '../write/nrpe.ts'
import { renderClassicIcinga2 } from './icinga2.ts'
import { renderClassicNagios } from './nagios.ts'
import { prefixOf } from './plan.ts'

/** Returns the files for Nagios or Icinga 2, and those for NRPE. Each format has a subdirectory of its own. */
export function renderClassicFiles(format: Format, plan: Plan, given: Site, checks: Checks): GeneratedFile[] {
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
  for (const [host, text] of renderNrpe(plan, site, checks, true))
    files.push({ path: `nrpe/${host}.cfg`, text, format: 'nrpe' })
  return files.map(file => ({ ...file, isEditable: true }))
}
