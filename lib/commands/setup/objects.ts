/** The steps that concern Nagios or Icinga 2. */

import { fix, type Hint, look } from '../../core/action.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { formats } from '../objects/files.ts'
import { quoteWords } from '../ssh/script.ts'
import type { Monitoring } from './monitoring.ts'
import { locateRecords } from './record.ts'
import type { Session, Step } from './session.ts'
import type { SiteFile } from './site.ts'

export function planObjects(session: Session, monitoring: Monitoring, { cluster, path }: SiteFile): Step {
  const { format, title, folder, unit, isRunning } = monitoring
  const stamp: string = locateRecords(cluster).reload
  const files: string[] = [cluster, 'commands'].map(
    name => `${folder}/lvs-${name}${formats[format].extension}`,
  )
  return {
    title: `Write the objects to ${folder}. If they are new and valid, ${isRunning ? 'reload' : 'start'} ${title}`,
    async run() {
      await session.runCommand(['objects', format, '--site', path, '-o', folder, '--verify'])
      // An earlier run may have ended between the files and the reload.
      await session.runHere(
        `if [ ! -e ${stamp} ] || [ -n "$(find ${quoteWords(files)} -newer ${stamp})" ]; then
  ${renderVerification(monitoring)}
  run systemctl reload-or-restart ${unit}
  touch ${stamp}
fi`,
        adviseReload(monitoring),
      )
    },
  }
}

export function planObjectsUndo(session: Session, monitoring: Monitoring, cluster: string): Step {
  const { format, title, folder, unit } = monitoring
  return {
    title: `Remove the objects from ${folder}, and reload ${title}`,
    async run() {
      await session.runCommand(['objects', format, '--remove', '--cluster', cluster, '-o', folder])
      await session.runHere(
        `rm -f ${locateRecords(cluster).reload}
systemctl -q is-active ${unit} || exit 0
${renderVerification(monitoring)}
run systemctl reload ${unit}`,
        adviseReload(monitoring),
      )
    },
  }
}

/** Nagios ends if it reloads a broken configuration. Somebody else may have changed its files. */
function renderVerification({ verify }: Monitoring): string {
  return `step=${quoteWord(verify)}; ${verify} >&2`
}

function adviseReload({ title, unit }: Monitoring): Hint {
  return [
    fix(`Correct the configuration of ${title}`),
    look('Read its log', `sudo journalctl -u ${unit} -n 30`),
  ]
}

/** Those of these hosts that the configuration of the user defines already. Ours would be duplicates. */
export async function findExistingHosts(
  session: Session,
  { format, folder, sources }: Monitoring,
  cluster: string,
  names: readonly string[],
): Promise<string[]> {
  const own: string = quoteWord(`${folder}/lvs-${cluster}${formats[format].extension}`)
  const list: string =
    format === 'nagios'
      ? `sed -n '/^define host {/,/}/s/^[[:space:]]*host_name[[:space:]]*//p' ${quoteWords(sources)}`
      : `grep -rh --include='*.conf' '^[[:space:]]*object Host "' ${quoteWords(sources)} | cut -d '"' -f 2`
  const defined: string[] = (await session.runHere(`[ -e ${own} ] || ${list} || true`)).split('\n')
  return names.filter(name => defined.includes(name))
}
