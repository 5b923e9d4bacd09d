/**
 * Plans and renders the changes of the classic setup to NRPE: its package, our file, allowed_hosts and its unit.
 * The scripts run as root on a director or real server. There, `keep` appends a line to the record for the undo, and
 * `run` and `change` print a step and run it. "The site" is the administrator's own configuration.
 * `host.lines` are the lines that NRPE reads; those of a generated file have a `cluster`. `host.files` also has unread files.
 * `isPortTaken` means that another program, such as xinetd, has the port of NRPE. The unit is then neither enabled nor restarted.
 */

import { createHash } from 'node:crypto'
import { dirname, join } from 'node:path'
import { fix } from '@lvs/host/findings'
import { type DistributionFamily, systems } from '@lvs/host/system'
import { UserError } from '@lvs/objects/site'
import { quoteWord, quoteWords, splitWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { findCluster, type NrpeLine, nrpeMainFile, parseNrpeLines, splitNrpeFile } from '#agent/nrpe-lines.ts'
import { listOurAddresses, planAllowedHosts } from '../../permissions/allowed-hosts.ts'
import { classicRecord } from '../../ssh/host-start.ts'
import { grantFunctions } from '../../ssh/host-steps.ts'
import { writeFunction } from '../../ssh/script.ts'
import { listRecorded, type NrpeHost, recordFile, restartMarker } from './agent-host.ts'

/** The place of our file of one cluster. */
export interface NrpePlace {
  /** The installed files, the current one first. */
  readonly old: readonly string[]
  readonly path: string
  /** True if nrpe.cfg includes no directory, and must name the file. */
  readonly needsInclude: boolean
}

/**
 * Returns the paths of our files of a cluster, the last one that NRPE reads first.
 * @param others the generated paths of other hosts, whose files may be on the same machine
 */
export function listOurFiles({ files }: NrpeHost, cluster: string, others: readonly string[]): string[] {
  return (
    [...files]
      .filter(([, text]) => findCluster(text) === cluster)
      // The header of a generated file has its checksum and its generated path, such as `nrpe/web1.cfg`.
      .filter(([, text]) => !others.includes(/^# sha256 \w+ (.*)/m.exec(text)?.[1] ?? ''))
      .map(([path]) => path)
      .reverse()
  )
}

/** Chooses the path of our file: the installed one if NRPE reads it, otherwise a free name in a directory that NRPE includes. */
export function findPlace(host: NrpeHost, cluster: string, others: readonly string[]): NrpePlace {
  const old: string[] = listOurFiles(host, cluster, others)
  const isRead = (path: string): boolean => host.lines.some(line => line.path === path)
  const current: string | undefined = old.find(isRead)
  if (current !== undefined) return { old: uniq([current, ...old]), path: current, needsInclude: false }
  const { folder } = systems[host.family].nrpe
  // Without NRPE, assume that its package will include the usual directory. join() removes a trailing slash.
  const included: string[] = host.hasNrpe
    ? parseNrpeLines(host.lines).folders.map(each => join(each, '.'))
    : [folder]
  const directory: string = included.includes(folder) ? folder : (included.at(-1) ?? dirname(nrpeMainFile))
  let path: string = join(directory, `lvs-checks-${cluster}.cfg`)
  for (let count = 2; host.files.has(path) && !old.includes(path); count++)
    path = join(directory, `lvs-checks-${cluster}-${count}.cfg`)
  return { old, path, needsInclude: included.length === 0 }
}

/** Renders the script that installs NRPE, and records the new packages. */
export function renderInstallation(family: DistributionFamily): string {
  const { installer, file, nrpe } = systems[family]
  // The package of NRPE has the name of its unit. On Debian, it recommends all monitoring plugins.
  const options: string = family === 'debian' ? '--no-install-recommends' : ''
  return `${grantFunctions}
install -d -m 700 $record ${classicRecord}
step='install ${nrpe.unit}'
note_packages ${installer} ${file.install} ${options} ${nrpe.unit} || { cat $record/log >&2; exit 1; }`
}

/**
 * Returns the configuration as it is with this text in our file. `name` is that of the host.
 * Throws `UserError` if another file defines one of our commands with another command line.
 */
export function replaceFile(
  name: string,
  host: NrpeHost,
  { old, path }: NrpePlace,
  text: string,
): NrpeLine[] {
  const ourLines: NrpeLine[] = splitNrpeFile(path, text)
  const { commands } = parseNrpeLines(ourLines)
  const otherLines: NrpeLine[] = host.lines.filter(line => !old.includes(line.path))
  for (const line of otherLines) {
    const [[command, call] = ['']] = Object.entries(parseNrpeLines([line]).commands)
    // Each of our files for a real server also has short names, which no generated service uses.
    const isAlias: boolean = line.cluster !== undefined && command.startsWith('check_lvs_realserver')
    if (!Object.hasOwn(commands, command) || commands[command] === call || isAlias) continue
    throw new UserError(`${name} has another NRPE command ${command}, in ${line.path}:${line.number}`, [
      fix('Remove or rename it, and run the setup again. Options for ours belong in the site file'),
    ])
  }
  return [...otherLines, ...ourLines]
}

/**
 * Renders the script that installs our file. The first run records what the undo must restore: whether to stop and disable NRPE,
 * and a checksum of the site's commands. The script then enables the unit, copies the files that it will touch, edits them,
 * and restarts NRPE. `restartMarker` exists from the first edit until that restart, so that a later run makes up for it.
 * @param lines the configuration afterwards
 * @throws UserError if allowed_hosts has no room
 */
export function renderConfiguration(
  name: string,
  host: NrpeHost,
  { old, path, needsInclude }: NrpePlace,
  lines: readonly NrpeLine[],
  text: string,
): string {
  // The `commands` move our addresses (`addition`) into the site's allowed_hosts. A problem without commands is a full line.
  const { problems, commands, addition } = planAllowedHosts(lines)
  const [problem] = problems
  if (problem !== undefined && commands.length === 0)
    throw new UserError(`on ${name}, ${problem.text}`, undefined, [problem.effect])
  const write: string[] = [
    `mkdir -p ${quoteWord(dirname(path))}`,
    `write ${quoteWords([path, text.replace(/\n$/, '')])}`,
  ]
  // At the top, the line needs no line feed after the site's last line.
  const include: string[] = [
    `keep include ${path}`,
    `change 'include it in ${nrpeMainFile}' sed -i --follow-symlinks '1i include=${path}' ${nrpeMainFile}`,
  ]
  const edits: string[] = [
    ...(text === host.files.get(path) ? [] : write),
    ...old.filter(each => each !== path).map(each => `run rm ${quoteWord(each)}`),
    ...(addition?.addresses ?? []).map(
      address => `keep allowed ${quoteWords([address, addition?.path ?? ''])}`,
    ),
    ...commands.map(
      command => `change ${quoteWord(`edit allowed_hosts in ${splitWords(command).at(-1)}`)} ${command}`,
    ),
    // This comes last, because it changes the line numbers.
    ...(needsInclude ? include : []),
  ]
  const touched: string[] = uniq([recordFile, path, ...old, nrpeMainFile, addition?.path ?? path])
  const { unit } = systems[host.family].nrpe
  return `${writeFunction}
install -d -m 700 $record ${classicRecord}
if ! grep -qs '^commands ' ${recordFile}; then
  ${host.isActive || host.isPortTaken} || keep service stop
  ${host.isEnabled || host.isPortTaken} || keep service disable
  keep commands ${hashSiteCommands(host)}
fi
${host.isEnabled || host.isPortTaken} || run systemctl -q enable ${unit}
set -- ${quoteWords(touched)}
old=${classicRecord}/old; rm -rf $old; mkdir $old
number=0; for file; do number=$((number + 1)); [ ! -e "$file" ] || cp -p "$file" $old/$number; done
${[...(edits.length > 0 ? [`touch ${restartMarker}`] : []), ...edits].join('\n')}
${host.isPortTaken ? '' : renderRestart(host)}
rm -rf $old ${restartMarker}`
}

/**
 * Renders the restart of NRPE, if a file has changed or it does not run. NRPE gets 15 seconds to listen on its port.
 * If that fails, the files in `$@` get back their content from `$old`, and the script fails.
 */
function renderRestart({ family, port }: NrpeHost): string {
  const { unit } = systems[family].nrpe
  return `is_up() {
  for second in $(seq 15); do
    sleep 1
    systemctl -q is-active ${unit} || return 1
    ! list_ports | grep -qix ${port.toString(16).padStart(4, '0')} || return 0
  done
  return 1
}
if [ -e ${restartMarker} ] || ! systemctl -q is-active ${unit}; then
  if ! { run systemctl restart ${unit} && is_up; }; then
    journalctl -q -u ${unit} -n 8 -o cat >&2 || true
    number=0
    for file; do
      number=$((number + 1))
      if [ ! -e $old/$number ]; then rm -f "$file"; else cmp -s $old/$number "$file" || cp -p $old/$number "$file"; fi
    done
    systemctl reset-failed ${unit} || true
    if systemctl restart ${unit} && is_up; then rm -f ${restartMarker}; echo 'NRPE runs again with its old files.' >&2
    else echo 'NRPE has its old files again, but does not start with them either.' >&2; fi
    exit 1
  fi
fi`
}

/**
 * Returns the commands that remove each address that the setup has added to allowed_hosts, unless our files in `lines` name it.
 * The record has a line `allowed ADDRESS PATH` for each. That line is removed too, even if the address is already gone.
 */
export function listReleases(host: NrpeHost, lines: readonly NrpeLine[]): string[] {
  const needed: string[] = listOurAddresses(lines)
  return uniq(listRecorded(host, 'allowed')).flatMap(entry => {
    const [, address = '', path = ''] = /^(\S+) (.*)/.exec(entry) ?? []
    if (needed.includes(address)) return []
    const line: NrpeLine | undefined = host.lines.findLast(
      each =>
        each.path === path &&
        /^\s*allowed_hosts=/.test(each.content) &&
        each.content.split(/[,\s]/).includes(address),
    )
    const script = String.raw`${line?.number}s#,${address.replaceAll('.', '\\.')}(,|\s|$)#\1#`
    const title = `remove ${address} from allowed_hosts in ${path}`
    const removal = `change ${quoteWords([title, 'sed', '-Ei', '--follow-symlinks', script, path])}`
    return [
      `touch ${restartMarker}`,
      ...(line === undefined ? [] : [removal]),
      `grep -vxF ${quoteWord(`allowed ${entry}`)} ${recordFile} >${recordFile}.new; mv ${recordFile}.new ${recordFile}`,
    ]
  })
}

/** A checksum of the site's own commands. It shows whether the site has begun to use an NRPE that the setup has started. */
export function hashSiteCommands({ lines }: NrpeHost): string {
  const { commands } = parseNrpeLines(lines.filter(({ cluster }) => cluster === undefined))
  return createHash('sha256').update(JSON.stringify(commands)).digest('hex')
}
