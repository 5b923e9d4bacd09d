/** Reads NRPE and the record of the setup on a director or real server. It changes nothing, and needs none of our programs there. */

import type { Hint } from '@lvs/host/findings'
import type { CommandResult } from '@lvs/host/probes'
import { type DistributionFamily, listSystems, systems } from '@lvs/host/system'
import { setupUser } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import { chooseNrpeUser, type NrpeLine, nrpeMainFile, readNrpeLines } from '#agent/nrpe-lines.ts'
import { classicRecord, hostScriptPrelude } from '../../ssh/host-start.ts'
import type { Machine } from '../root-shell.ts'
import type { SetupSession } from '../session.ts'

export interface NrpeHost {
  readonly family: DistributionFamily
  readonly hasNrpe: boolean
  readonly isEnabled: boolean
  readonly isActive: boolean
  /** True if another program than the unit has the port, such as xinetd. */
  readonly isPortTaken: boolean
  /** True if an interrupted run has changed files, and has not restarted NRPE. */
  readonly needsRestart: boolean
  /** True if the installed lvs-checks knows `permissions --no-door`. */
  readonly hasProgram: boolean
  readonly user: string
  readonly port: number
  /** The lines of nrpe.cfg and its includes, in the order in which NRPE reads them. */
  readonly lines: readonly NrpeLine[]
  /** The files that NRPE reads, and those in its usual directory, by path. */
  readonly files: ReadonlyMap<string, string>
  /** The lines of `recordFile`, which lists the changes of the setup for the undo. Each begins with its kind, such as `acl`. */
  readonly record: readonly string[]
}

export const usualPort: number = 5666
export const recordFile: string = `${classicRecord}/changes`
export const restartMarker: string = `${classicRecord}/restart`

/**
 * Shell functions: `keep` appends a line to the record, `change` prints a title and runs a command, and `list_ports` prints the
 * listening TCP ports in hexadecimal.
 */
const hostFunctions: string = String.raw`  keep() { printf '%s\n' "$*" >>${recordFile}; }
  # change TITLE COMMAND...: like run, for a command that is hard to read.
  change() { step=$1; shift; printf '+ %s\n' "$step" >&2; "$@" >&2; }
  list_ports() { cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | sed -n 's/^ *[0-9]*: [0-9A-F]*:\(....\) [0:]* 0A .*/\1/p'; }`

/** Prints the facts of a host as lines `fact NAME VALUE`. The package manager decides the name of the unit of NRPE. */
const factsScript: string = `${listSystems()
  .map(({ installer, nrpe }) => `! command -v ${installer} >/dev/null || unit=\${unit:-${nrpe.unit}}`)
  .join('\n')}
step='find the package manager'; [ -n "$unit" ]; echo "fact unit $unit"
step='find systemd'; [ -d /run/systemd/system ]
[ ! -e ${nrpeMainFile} ] || ! command -v nrpe >/dev/null || echo 'fact is installed'
! systemctl -q is-enabled $unit 2>/dev/null || echo 'fact is enabled'
! systemctl -q is-active $unit || echo 'fact is active'
[ ! -e ${restartMarker} ] || echo 'fact is changed'
! lvs-checks permissions --help 2>/dev/null | grep -q -e --no-door || echo 'fact is current'
echo "fact user $(systemctl show --value -p User $unit)"
list_ports | sed 's/^/fact port /'
[ ! -e ${recordFile} ] || sed 's/^/fact record /' ${recordFile}`

/** Runs a script as root, after the common shell functions. Throws `UserError` if a step fails. */
export function runOnHost(
  session: SetupSession,
  machine: Machine,
  script: string,
  hint?: Hint,
): Promise<CommandResult> {
  const whole = `user=${setupUser}\n{\n${hostScriptPrelude}\n${hostFunctions}\n${script}\n} </dev/null`
  return session.runScript(machine, whole, hint)
}

/** Reads the facts of a host, and the configuration of NRPE with its includes. Throws `UserError` on failure. */
export async function readNrpeHost(session: SetupSession, machine: Machine): Promise<NrpeHost> {
  const { stdout } = await runOnHost(session, machine, factsScript)
  const read = (name: string): string[] => stdout.match(new RegExp(`(?<=^fact ${name} ).*`, 'gm')) ?? []
  const is = (state: string): boolean => read('is').includes(state)
  const family: DistributionFamily = read('unit').includes(systems.debian.nrpe.unit) ? 'debian' : 'redhat'
  const files = new Map<string, string>()
  const list = (directory: string): Promise<string[]> =>
    fetchFiles(session, machine, directory, "-mindepth 1 -type d -name '.*' -prune -o -name '*.cfg'", files)
  const lines: NrpeLine[] = await readNrpeLines({
    list,
    async read(path) {
      if (!files.has(path)) await fetchFiles(session, machine, path, '-maxdepth 0', files)
      return files.get(path)
    },
  })
  const { folder, user } = systems[family].nrpe
  // Fetch the usual directory even if NRPE does not include it: it may have a file of ours.
  if (!lines.some(({ content }) => content.startsWith(`include_dir=${folder}`))) await list(folder)
  const ports: string[] = lines.flatMap(({ content }) => /^\s*server_port=\s*(\d+)/.exec(content)?.[1] ?? [])
  const port: number = Number(ports.at(-1) ?? usualPort)
  return {
    family,
    hasNrpe: is('installed'),
    isEnabled: is('enabled'),
    isActive: is('active'),
    isPortTaken: !is('active') && read('port').some(each => Number.parseInt(each, 16) === port),
    needsRestart: is('changed'),
    hasProgram: is('current'),
    user: chooseNrpeUser(lines, read('user').join()) ?? user,
    port,
    lines,
    files,
    record: read('record'),
  }
}

/** Adds the files that find(1) selects to `files`, and returns their paths. */
async function fetchFiles(
  session: SetupSession,
  machine: Machine,
  start: string,
  selection: string,
  files: Map<string, string>,
): Promise<string[]> {
  const script = String.raw`step=${quoteWord(`read ${start}`)} start=${quoteWord(start)}
[ ! -e "$start" ] || find -L "$start" ${selection} -type f -printf '\0%p\0' -exec cat {} ';'`
  const { stdout } = await runOnHost(session, machine, script)
  return [...stdout.matchAll(/\0([^\0]+)\0([^\0]*)/g)].map(([, path = '', content = '']) => {
    files.set(path, content)
    return path
  })
}

/** Returns the rest of each line of the record that begins with this word. */
export function listRecorded({ record }: NrpeHost, kind: string): string[] {
  return record.filter(line => line.startsWith(`${kind} `)).map(line => line.slice(kind.length + 1))
}
