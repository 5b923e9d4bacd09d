/** Renders the script that removes what the classic setup has added to a director or real server. */

import { systems } from '@lvs/host/system'
import { quoteWord } from '@lvs/plugin/text'
import { type NrpeLine, nrpeMainFile } from '#agent/nrpe-lines.ts'
import { classicRecord } from '../../ssh/host-start.ts'
import { removalFunctions } from '../../ssh/undo-steps.ts'
import { listRecorded, type NrpeHost, recordFile, restartMarker } from './agent-host.ts'
import { hashSiteCommands, listReleases } from './agent-nrpe.ts'
import { renderRevocation } from './agent-rights.ts'

/**
 * Renders the script. It stops NRPE only if the setup has installed or started it (`is_ours`).
 * NRPE stays if another cluster has a file there, or if the administrator's commands have changed since (`is_adopted`).
 * @param files our files to remove
 * @param closed the paths that the checks need and an ordinary user cannot read, which may have an ACL
 */
export function renderUndo(host: NrpeHost, files: readonly string[], closed: readonly string[]): string {
  const { unit } = systems[host.family].nrpe
  const rest: NrpeLine[] = host.lines.filter(line => !files.includes(line.path))
  const other: string | undefined = rest.find(line => line.cluster !== undefined)?.cluster
  const includes: string[] = listRecorded(host, 'include').filter(
    path => !rest.some(line => line.path === path),
  )
  const isAdopted: boolean = host.hasNrpe && !listRecorded(host, 'commands').includes(hashSiteCommands(host))
  return `${removalFunctions}
install -d -m 700 $record ${classicRecord}; touch $record/changes ${recordFile}
is_ours() { grep -qx 'package ${unit}' $record/changes || grep -qx "service $1" ${recordFile}; }
is_adopted() { ${isAdopted} && is_ours stop; }
${files.map(path => `touch ${restartMarker}; run rm ${quoteWord(path)}`).join('\n')}
if ! is_adopted; then
  ${[':', ...listReleases(host, rest)].join('\n')}
fi
${includes.map(path => `change 'remove the include from ${nrpeMainFile}' sed -i --follow-symlinks ${quoteWord(`\\|^include=${path}$|d`)} ${nrpeMainFile}`).join('\n')}
if ${other === undefined && host.hasNrpe} && ! is_adopted; then
  ! is_ours stop || run systemctl stop ${unit}
  ! is_ours disable || run systemctl -q disable ${unit}
fi
[ ! -e ${restartMarker} ] || ! systemctl -q is-active ${unit} || run systemctl restart ${unit}
rm -f ${restartMarker}
${other === undefined ? renderRevocation(host, closed) : ''}
${other === undefined ? renderEnd(unit) : `echo ${quoteWord(`NRPE stays, because the cluster ${other} needs it.`)} >&2`}`
}

/**
 * Renders the removal of the packages and the record. If the ssh agent of the cluster tool is there too, the other packages stay.
 * Its key shows that, or a line in the common record that is neither about a user nor a package.
 */
function renderEnd(unit: string): string {
  return `if is_adopted; then echo 'NRPE stays, because it has other commands by now.' >&2; else remove_packages ${unit}; fi
sed -i '/^package ${unit}$/d' $record/changes
if grep -qvE '^(user|package) ' $record/changes || { has_user && list_keys | grep -q ' ssh-command'; }; then
  echo 'The other packages stay, because the agent of the cluster tool needs them.' >&2
  run rm -r ${classicRecord}
else
  remove_packages
  run rm -r $record
fi`
}
