/** Chooses the .deb or .rpm of this project for a host and installs it, for `lvs-checks setup --package`. */

import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { version } from '@lvs/checks/runtime'
import { fix } from '@lvs/host/findings'
import { systems } from '@lvs/host/system'
import { quotePath, setupUser, UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import { refuseAfter } from '#load/user-error.ts'
import { hostScriptPrelude } from '../ssh/host-start.ts'
import { grantFunctions } from '../ssh/host-steps.ts'
import { runAsAdmin } from './machines.ts'
import type { SetupRecord } from './record.ts'
import type { Machine } from './root-shell.ts'
import type { SetupSession, SetupStep } from './session.ts'

/** The facts about a host that can be read without sudo. */
export interface InstallationFacts {
  /** The installed version of lvs-checks. */
  readonly version: string | undefined
  readonly format: 'deb' | 'rpm'
  /** As `uname -m` prints it. */
  readonly processor: string
  /** The text of /proc/net/ip_vs. */
  readonly table: string
}

export interface PackageFile {
  readonly path: string
  readonly format: InstallationFacts['format']
  readonly content: Buffer
}

/** Where the manual puts the binary on a host without the package. There it would hide that of the package. */
const bareBinary: string = '/usr/local/bin/lvs-checks'

/** The first bytes of each format. */
const signatures = { deb: '!<arch>\ndebian-binary', rpm: '\xed\xab\xee\xdb' } as const
/** How the file name of a package spells each processor architecture. */
const processors: Readonly<Record<string, RegExp>> = { x86_64: /amd64|x86_64/, aarch64: /arm64|aarch64/ }

/** Installer options with which a host without a package mirror can still install the file itself. */
const withoutMirror = {
  deb: '--no-install-recommends',
  rpm: "--setopt=install_weak_deps=False '--disablerepo=*'",
} as const
/** Matches the messages with which dnf, rpm and dpkg reject the signature of our package. grep reads this pattern too. */
const signatureRejection: RegExp =
  /lvs\.rpm is not (signed|installed|trusted)|nagios-plugins-lvs.* does not verify: .*signature|verification on package .*lvs\.deb failed/i

/** The script that prints the `InstallationFacts`. Each line begins with "fact", because a shell profile may print other lines. */
const factsScript: string = `echo "fact version $(lvs-checks --version 2>/dev/null)"
echo "fact processor $(uname -m)"
command -v ${systems.debian.installer} >/dev/null && echo 'fact format deb'
sed 's/^/fact table /' /proc/net/ip_vs 2>/dev/null`

/** Reads the facts of a host. Throws `UserError` if the login fails. */
export async function readFacts(machine: Machine): Promise<InstallationFacts> {
  const output: string = await runAsAdmin(machine, factsScript)
  const read = (name: string): string[] => output.match(new RegExp(`(?<=^fact ${name} ).*`, 'gm')) ?? []
  return {
    version: /^lvs-checks (\d+\.\d+\.\d+)/.exec(read('version').join())?.[1],
    format: read('format').length > 0 ? 'deb' : 'rpm',
    processor: read('processor').join(),
    table: `${read('table').join('\n')}\n`,
  }
}

/** Reads a package file. Throws `UserError` if it is unreadable, or neither a .deb nor an .rpm. */
export function readPackage(path: string): PackageFile {
  let content: Buffer
  try {
    content = readFileSync(path)
  } catch (error) {
    throw new UserError(refuseAfter('read', path, error).message)
  }
  const start: string = content.toString('latin1', 0, 32)
  const format = (['deb', 'rpm'] as const).find(each => start.startsWith(signatures[each]))
  if (format === undefined) throw new UserError(`${quotePath(path)} is neither a .deb nor an .rpm`)
  return { path, format, content }
}

/**
 * Returns the file to install on a host; undefined if the host has this version or a newer one.
 * A file fits if it has the format of the host, and its name shows no other processor. Throws `UserError` if no file fits.
 */
export function choosePackage(
  host: string,
  facts: InstallationFacts,
  files: readonly PackageFile[],
): PackageFile | undefined {
  if (facts.version !== undefined && facts.version.localeCompare(version, 'en', { numeric: true }) >= 0)
    return undefined
  const isForOtherProcessor = (path: string): boolean =>
    Object.entries(processors).some(([name, words]) => name !== facts.processor && words.test(basename(path)))
  const file = files.find(({ path, format }) => format === facts.format && !isForOtherProcessor(path))
  if (file !== undefined) return file
  const problem: string =
    facts.version === undefined
      ? 'lacks nagios-plugins-lvs'
      : `has version ${facts.version}, expected ${version}`
  throw new UserError(`${host} ${problem}`, [
    fix(`Name its .${facts.format} for ${facts.processor} with --package FILE`),
  ])
}

/**
 * Copies a package to a host and installs it. If that fails, it tries again without optional packages, unless the installer
 * has rejected the signature. The shell function `note_packages` runs the installer with its output in `$record/log`, and adds
 * each new package to `$record/changes`, for the undo. Throws `UserError` on failure.
 */
export async function installPackage(
  session: SetupSession,
  machine: Machine,
  file: PackageFile,
): Promise<void> {
  const copy = `folder=$(mktemp -d) && chmod 755 "$folder" && cat >"$folder/lvs.${file.format}" && echo "folder $folder"`
  const copied = await session.runAsRoot(machine, { line: `umask 022; ${copy}`, input: file.content })
  const [, folder] = /^folder (\/.+)$/m.exec(copied.stdout) ?? []
  if (folder === undefined)
    throw new UserError(`cannot copy the package to ${machine.name}`, undefined, copied.stderr.split('\n', 3))
  const { installer, file: fileOptions } = file.format === 'deb' ? systems.debian : systems.redhat
  const script = `user=${setupUser} folder=${quoteWord(folder)}
{
${hostScriptPrelude}
${grantFunctions}
  start_record
  step=${quoteWord(`install ${basename(file.path)}`)}
  install_file() { note_packages ${installer} ${fileOptions.install} "$@" "$folder/lvs.${file.format}"; }
  if ! install_file; then
    step="$step, without optional packages"
    if grep -qiE ${quoteWord(signatureRejection.source)} $record/log || ! install_file ${withoutMirror[file.format]}; then
      step=${quoteWord(`install ${basename(file.path)}`)}
      cat $record/log >&2; rm -r "$folder"; exit 1
    fi
  fi
  rm -r "$folder"
  # The links to an older binary must keep working, so the undo keeps the package.
  if [ -f ${bareBinary} ] && [ ! -L ${bareBinary} ]; then
    sed -i '/^package nagios-plugins-lvs$/d' $record/changes
    run ln -sf /usr/bin/lvs-checks ${bareBinary}
  fi
} </dev/null`
  await session
    .runScript(machine, script, [fix('Correct that on this host, or install the package there yourself')])
    .catch(error => {
      throw (error instanceof UserError && explainUnsigned(machine.name, file.path, error.details)) || error
    })
}

/** Returns an error if the last lines of the installer say that it rejects the signature of the package. */
export function explainUnsigned(host: string, path: string, lines: readonly string[]): UserError | undefined {
  const reasons: string[] = lines.filter(line => signatureRejection.test(line))
  if (reasons.length === 0) return undefined
  return new UserError(
    `${host} refuses ${basename(path)}, because it is not signed with a key that this host trusts`,
    [fix('Sign the package with your key, or install it from your own signed repository')],
    reasons,
  )
}

/** Plans the installation of the result of `choosePackage`. There is no step without a file. */
export function planInstall(
  session: SetupSession,
  machine: Machine,
  file: PackageFile | undefined,
): SetupStep[] {
  if (file === undefined) return []
  return [
    {
      title: `Install ${basename(file.path)} on ${machine.name}`,
      details: [
        `That includes the packages that it needs or recommends. On Debian, these may be libatomic1, ${systems.debian.packages.arping} and ndisc6.`,
        `An older binary in ${bareBinary} becomes a link to that of the package.`,
      ],
      run: () => installPackage(session, machine, file),
    },
  ]
}

type RecordedPackage = NonNullable<SetupRecord['packages']>[number]

export function toRecordedPackage({ path, content }: PackageFile): RecordedPackage {
  return { path: resolve(path), version, sha256: hash('sha256', content) }
}

/** Reads the packages that an earlier run of this version has used, if they are unchanged and this user may read them. */
export function loadPackages(record: SetupRecord | undefined): PackageFile[] {
  return (record?.packages ?? []).flatMap(recorded => {
    try {
      const file = recorded.version === version ? readPackage(recorded.path) : undefined
      return file !== undefined && toRecordedPackage(file).sha256 === recorded.sha256 ? file : []
    } catch {
      return []
    }
  })
}
