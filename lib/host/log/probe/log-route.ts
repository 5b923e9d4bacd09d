/** Finds the settings of systemd that drop the messages of keepalived. A quiet log looks the same as one whose messages are dropped. */

import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { listNames, readTextFile } from '#files/text-file.ts'
import { type Action, daemon, fix, inspect } from '#findings/action.ts'
import type { Keepalived } from '#keepalived/probe/process.ts'
import { noteGap } from '#probes/gaps.ts'
import { failure } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { findMount } from '#system/parse/mounts.ts'
import { readDropIns, readSystemdFile, type SystemdFile } from '#system/probe/drop-ins.ts'
import { isSameFile, readMounts } from '#system/probe/processes.ts'
import { readUnitProperties } from '#system/probe/systemd.ts'
import type { LoggingFailure } from '../parse/event.ts'
import {
  findDroppingSetting,
  type JournaldKey,
  type JournaldSetting,
  kernelCommandLine,
  nameStrictLevel,
} from '../parse/journald-config.ts'

type NeededProbes = Pick<Probes, 'command' | 'describeFile' | 'listDirectory' | 'readFile' | 'noteGap'>

/** Where journald puts the messages of keepalived, and whether it drops them. A quiet log looks the same either way. */
interface LogRoute {
  /** LogNamespace= of the unit. */
  readonly namespace?: string
  /** Why the journal does not get its messages. */
  readonly journal?: LoggingFailure
  /** Why the files of syslog do not get them. */
  readonly syslog?: LoggingFailure
}

const sockets = '/run/systemd/journal'

const namespaceName = /^[\w.:][\w.:-]{0,220}$/

/**
 * Finds out how journald handles the messages of keepalived.
 * The result is empty if journald does not receive the messages of this host.
 */
export async function findLogRoute(
  running: Keepalived | undefined,
  unit: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LogRoute> {
  if (!(await isSameFile('/dev/log', `${sockets}/dev-log`, probes))) return {}
  const properties: ReadonlyMap<string, string> =
    running === undefined || (await mayHavePatterns(unit, probes))
      ? await readUnitProperties(unit, ['LogNamespace', 'LogFilterPatterns'], probes, deadline)
      : new Map()
  const named = running === undefined ? properties.get('LogNamespace') : await readNamespace(running, probes)
  const namespace = named !== undefined && namespaceName.test(named) ? named : undefined
  if (running === undefined) return { namespace }
  if (properties.get('LogFilterPatterns')) notePatterns(unit, probes)
  const [ofUnit, files, forwarding] = await Promise.all([
    findUnitLimit(unit, probes, deadline),
    readJournaldFiles(namespace, probes),
    probes.describeFile(`${sockets}/syslog`),
  ])
  const find = (key: JournaldKey): LoggingFailure | undefined => {
    const setting = findDroppingSetting(key, files)
    return setting && explainSetting(setting, namespace)
  }
  const journal = ofUnit ?? find('Storage') ?? find('MaxLevelStore')
  // Without this socket, the syslog daemon reads the journal, as on Red Hat.
  return { namespace, journal, syslog: forwarding.ok ? (ofUnit ?? find('MaxLevelSyslog')) : journal }
}

/** True if the unit may have LogFilterPatterns=, judged from its files. A query to systemd costs more than reading them. */
async function mayHavePatterns(unit: string, probes: NeededProbes): Promise<boolean> {
  const main = await readSystemdFile(`system/${unit}`, probes)
  // These names have further directories for drop-ins.
  if (main === undefined || /[-@]/.test(unit)) return true
  const dropIns = await Promise.all([unit, 'service'].map(name => readDropIns(`system/${name}`, probes)))
  return [main, ...dropIns.flat()].some(({ text }) => text?.includes('LogFilterPatterns') !== false)
}

/**
 * Returns the journal namespace of a running keepalived from its mounts, because the unit may have changed since the start.
 * systemd has mounted the sockets of the namespace over the usual ones.
 */
async function readNamespace({ parent }: Keepalived, probes: NeededProbes): Promise<string | undefined> {
  const mount = findMount(sockets, await readMounts(parent.pid, probes))
  return /\/systemd\/journal\.([^/]+)$/.exec(mount?.folder ?? '')?.[1]
}

/**
 * Finds a LogLevelMax= of the unit that drops keepalived's messages. journald takes it from a link that lasts until the unit
 * stops. `systemctl show` forgets it at a daemon-reload.
 */
async function findUnitLimit(
  unit: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LoggingFailure | undefined> {
  const [folder, link] = ['/run/systemd/units', `log-level-max:${unit}`]
  const names = await listNames(folder, 100_000, probes)
  if (!names.includes(link)) return undefined
  const target = await probes.command('readlink', [`${folder}/${link}`], deadline)
  if (!target.ok) noteGap('the level of the log', target, probes)
  const level = target.ok ? nameStrictLevel(target.value.stdout.trim()) : undefined
  if (level === undefined) return undefined
  return {
    cause: 'filtered',
    text: `${unit} was started with LogLevelMax=${level}, but keepalived logs with the level info`,
    hint: [adviseRestart('Remove this setting from the unit', 'systemctl daemon-reload')],
  }
}

/** Records LogFilterPatterns= as a gap. Such patterns usually drop only noise, so they are not worth an alarm. */
function notePatterns(unit: string, probes: NeededProbes): void {
  const text = `${unit} has LogFilterPatterns=, which may drop errors and changes of role`
  const hint = [inspect('Find the file with this setting', `systemctl cat ${quoteWord(unit)}`)]
  noteGap('a part of the log', failure('missing', text, hint), probes)
}

async function readJournaldFiles(
  namespace: string | undefined,
  probes: NeededProbes,
): Promise<SystemdFile[]> {
  const name = namespace === undefined ? 'journald.conf' : `journald@${namespace}.conf`
  const files = [(await readSystemdFile(name, probes)) ?? [], await readDropIns(name, probes)].flat()
  const closed = files.find(({ text }) => text === undefined)?.path
  if (closed !== undefined) {
    const hint = [fix('Let every user read it', `chmod a+r ${quoteWord(closed)}`)]
    noteGap('the settings of journald', failure('denied', `cannot read ${closed}`, hint), probes)
  }
  const options = namespace === undefined ? await readTextFile(kernelCommandLine, 65_536, probes) : undefined
  return options?.ok ? [...files, { path: kernelCommandLine, text: options.value }] : files
}

function explainSetting({ text, path }: JournaldSetting, namespace: string | undefined): LoggingFailure {
  const journald = namespace === undefined ? 'systemd-journald' : `systemd-journald@${namespace}`
  const action =
    path === kernelCommandLine
      ? fix("Remove this option from the kernel's command line, and boot again")
      : adviseRestart('Remove this line', `systemctl restart ${journald}`)
  return { cause: 'filtered', text: `journald drops them because of ${text} in ${path}`, hint: [action] }
}

/**
 * Returns the hint to change a setting and restart keepalived. A reload is not enough:
 * keepalived would not log the changes of role again that the log has missed.
 */
function adviseRestart(change: string, command: string): Action {
  return fix(`${change}. Then run`, [command, daemon.restart])
}
