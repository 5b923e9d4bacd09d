/**
 * The steps of `lvs-checks setup` that write or remove the object definitions of Nagios or Icinga 2.
 * `session.runHere` runs a script as root on this host. In it, `run` prints and runs a command, and `step` names what may fail.
 */

import { fix, type Hint } from '@lvs/host/findings'
import { isSecretOption } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import { formats, secretsExtension } from '../objects/files.ts'
import { adviseLog, icingaListener, type MonitoringInstallation } from './monitoring.ts'
import { locateRecords, type SetupRecord } from './record.ts'
import type { SetupSession, SetupStep } from './session.ts'
import type { SiteFile } from './site.ts'

/** Plans the step that writes the objects and reloads the monitoring system. */
export function planObjects(
  session: SetupSession,
  monitoring: MonitoringInstallation,
  { cluster, path, site }: SiteFile,
): SetupStep {
  const { format, title, folder, isRunning } = monitoring
  const files: string[] = [cluster, 'commands'].map(name => locateFile(monitoring, name))
  return {
    title: `Write the objects to ${folder}. If they are new and valid, ${isRunning ? 'reload' : 'start'} ${title}`,
    details: [
      `The files are ${files.join(' and ')}.`,
      ...(hasSecrets(site)
        ? [`The secrets of the site file go to ${folder}/lvs-${cluster}${secretsExtension}.`]
        : []),
    ],
    async run() {
      await session.runCommand(['objects', format, '--site', path, '-o', folder, '--verify'])
      await reloadIfChanged(session, monitoring, cluster, files)
    },
  }
}

/** Reloads the monitoring system if one of these files is newer than its last reload, and makes sure that it runs. */
export async function reloadIfChanged(
  session: SetupSession,
  monitoring: MonitoringInstallation,
  cluster: string,
  files: readonly string[],
): Promise<void> {
  const { unit } = monitoring
  const stamp: string = locateRecords(cluster).reload
  // An earlier run may have ended between the files and the reload.
  await session.runHere(
    // The mtime of `stamp` is the time of the last reload. An earlier run may have ended between the files and the reload.
    `if [ ! -e ${stamp} ] || [ -n "$(find ${quoteWords(files)} -newer ${stamp})" ]; then
  ${renderVerification(monitoring)}
  run systemctl reload-or-restart ${unit}
  touch ${stamp}
fi
systemctl -q is-active ${unit} || run systemctl start ${unit}`,
    adviseReload(monitoring),
  )
}

/** True if the site file has an option for a test request that may be secret, such as a password. */
function hasSecrets(site: Site | undefined): boolean {
  const all = [
    site?.options.check_vip_service,
    ...Object.values(site?.services ?? {}).map(each => each.options),
  ]
  return all.some(options => Object.entries(options ?? {}).some(isSecretOption))
}

/**
 * Plans the steps that remove the objects. They stay if the monitoring system rejects its configuration without them.
 * The reload is a step of its own, because it also reports a configuration that was invalid before.
 * `record` is that of the setup; it has `classicAgents` for the six checks. `monitoring` is undefined if it was uninstalled.
 */
export function planObjectsUndo(
  session: SetupSession,
  record: SetupRecord,
  monitoring: MonitoringInstallation | undefined,
  cluster: string,
): SetupStep[] {
  const { format, folder } = record
  let isRemoved: boolean = false
  const removal: SetupStep = {
    title: `Remove the objects from ${folder}`,
    mayFail: true,
    left: `the objects in ${record.classicAgents ? folder : locateFile(record, cluster)}. Their checks send alarms for each host without an agent.`,
    async run() {
      // A setup that was killed during its final test may have left this temporary configuration file.
      await session.runHere(`[ ! -e ${icingaListener} ] || run rm ${icingaListener}`)
      if ((await session.runHere(`ls -d ${quoteWord(folder)} 2>/dev/null || true`)) !== '')
        await session.runCommand(['objects', format, '--remove', '--cluster', cluster, '-o', folder])
      isRemoved = true
    },
  }
  if (monitoring === undefined) return [removal]
  const { title, unit, verify, isRunning } = monitoring
  const reload: SetupStep = {
    title: `Verify the configuration of ${title}${isRunning ? ', and reload it if the objects are removed' : ''}`,
    mayFail: true,
    left: `the old configuration in the running ${title}`,
    async run() {
      const isValid: boolean = (await session.runHere(`${verify} >/dev/null 2>&1 || echo invalid`)) === ''
      if (isValid && isRunning && isRemoved)
        await session.runHere(`run systemctl reload ${unit}`, adviseReload(monitoring))
      if (isValid) return
      const effect: string =
        isRunning && format === 'nagios' ? 'stops at its next reload' : 'cannot start again'
      const problem = `the configuration of ${title} is invalid, so it ${effect}`
      // Only a running system fails the step, because it still checks with the old objects.
      if (isRunning)
        throw new UserError(problem, [fix('Correct the errors that this shows', `sudo ${verify}`)])
      session.notes.push(`${problem}. See: sudo ${verify}`)
    },
  }
  return [removal, reload]
}

function locateFile(
  { format, folder }: Pick<MonitoringInstallation, 'format' | 'folder'>,
  name: string,
): string {
  return `${folder}/lvs-${name}${formats[format].extension}`
}

/**
 * True if the object file of the cluster exists. It runs a script, because only root may read the directories of Icinga 2.
 * Throws `UserError` if the directory is missing.
 */
export async function hasObjects(
  session: SetupSession,
  monitoring: MonitoringInstallation,
  cluster: string,
): Promise<boolean> {
  const script = `step=${quoteWord(`find the directory ${monitoring.folder}`)}; [ -d ${quoteWord(monitoring.folder)} ]
ls ${quoteWord(locateFile(monitoring, cluster))} 2>/dev/null || true`
  return (await session.runHere(script, [fix('Create it, or name another directory with -o')])) !== ''
}

/**
 * Returns the shell line that verifies the configuration before a reload.
 * Nagios exits if it reloads a broken one, and somebody else may have changed its files.
 */
export function renderVerification({ verify }: MonitoringInstallation): string {
  return `step=${quoteWord(verify)}; ${verify} >&2`
}

function adviseReload({ title, unit }: MonitoringInstallation): Hint {
  return [fix(`Correct the configuration of ${title}`), adviseLog(unit)]
}

/**
 * Returns those of these hosts that the user's configuration already defines. Generated objects for them would be duplicates.
 * It returns none if the object file of this cluster exists, because the hosts that it would find may then be ours.
 */
export async function findExistingHosts(
  session: SetupSession,
  monitoring: MonitoringInstallation,
  cluster: string,
  names: readonly string[],
): Promise<string[]> {
  if (await hasObjects(session, monitoring, cluster)) return []
  // The sources are the object cache of Nagios, or the configuration directories of Icinga 2.
  const sources: string = quoteWords(monitoring.sources)
  // The cache of Nagios may still have our hosts from before an undo. Their aliases end with the name of the cluster.
  const ofNagios = `sed -n '/^define host {/,/}/{ /host_name/h; /alias.* of ${cluster}$/{ s/.*//; h; }; /}/{ g; s/.*host_name[[:space:]]*//p; }; }' ${sources}`
  const ofIcinga = `grep -rh --include='*.conf' '^[[:space:]]*object Host "' ${sources} | cut -d '"' -f 2
! grep -rq --include='*.conf' '^[[:space:]]*object Host NodeName' ${sources} || icinga2 variable get NodeName`
  const list: string = monitoring.format === 'nagios' ? ofNagios : ofIcinga
  const defined: string[] = (await session.runHere(`{ ${list}\n} || true`)).split('\n')
  return names.filter(name => defined.includes(name))
}
