/** Works out how keepalived would start a script (user, path, shell), or why it would refuse to. For `lvs-checks try-script`. */

import { accessSync, constants, realpathSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { type HostDiagnostic, hostRules, lintFiles } from '@lvs/checks/rules'
import { fix, inspect, type Rule } from '@lvs/host/findings'
import { findScriptUser, findStartedPath, lacksInterpreter, type ScriptUser } from '@lvs/host/keepalived'
import { changesOf, type Model, requiredAccount, type Script } from '@lvs/host/keepalived-conf'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { formatPhrase, quote, quoteWord } from '@lvs/plugin/text'
import type { ScriptEnvironment } from './inherited-environment.ts'

/** How keepalived starts a script: system_call_script() of its notify.c. */
export interface ScriptLaunch extends ScriptEnvironment {
  readonly user: ScriptUser
  /** The program of the script, after the search in PATH. */
  readonly path: string
  /** The file for execve(). `argv` begins with argv[0]. */
  readonly file: string
  readonly argv: readonly string[]
  readonly usesShell: boolean
}

/**
 * Returns how keepalived would start the script. Fails if keepalived would not run it.
 * The steps: find the user, find the program, apply the security tests of keepalived, and test the permissions.
 * changesOf() has the changes of behaviour that a version of keepalived includes.
 */
export async function planLaunch(
  script: Script,
  model: Model,
  inherited: ScriptEnvironment,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ScriptLaunch>> {
  const [written = '', ...rest] = script.words
  const { version } = model.global
  const user = await findScriptUser(requiredAccount(script, model.global), probes, deadline)
  if (!user.ok) return user
  const common = { ...inherited, user: user.value }
  const viaShell = (path: string, first: string): Outcome<ScriptLaunch> => {
    const line: string = [first, ...rest.map(quoteWord)].join(' ')
    return success({ ...common, path, file: '/bin/sh', argv: ['sh', '-c', line], usesShell: true })
  }
  // A redirection such as `</dev/tcp/127.0.0.1/80` is no program, so only a shell can run it.
  if (/^<[ \t]*\//.test(written)) return viaShell('/bin/sh', written)
  const isBare: boolean = !written.includes('/')
  const path = isBare ? searchPath(written, inherited) : resolve(inherited.folder, written)
  if (path === undefined)
    return failure('missing', `keepalived does not find ${quote(written)} in its PATH`, [
      fix('Install it. If it is in another directory, write its full path'),
    ])
  const isRoot: boolean = user.value.uid === 0 && user.value.gid === 0
  if (isBare && !isRoot && changesOf(version).has('searchesOnlyAsRoot'))
    return failure('denied', `${quote(written)} needs a full path, because its user is not root`, [
      fix(`Write ${path}`),
    ])
  const withOnlyThisScript: Model = { ...model, scripts: [{ ...script, words: [path, ...rest] }] }
  const refusal = (await lintFiles(withOnlyThisScript, 'host', probes, deadline)).find(diagnostic =>
    isRefusal(diagnostic, user.value, path),
  )
  if (refusal !== undefined) {
    // `script-interpreter`: the first line of the script names no usable interpreter.
    const effect: string =
      refusal.rule === 'script-interpreter' ? '. keepalived counts this as a success' : ''
    return failure('denied', formatPhrase(refusal.text) + effect, refusal.hint)
  }
  if (!mayRun(user.value, path))
    return failure('denied', `the user ${user.value.name} may not run ${quote(path)}`, [
      inspect('Check the permissions', `namei -l ${quoteWord(path)}`),
    ])
  const programName: string = await findStartedPath(path, version, probes.describeFile)
  const facts = await probes.describeFile(path)
  // A text file without `#!` runs through the shell.
  if (facts.ok && lacksInterpreter(facts.value)) return viaShell(path, quoteWord(programName))
  // With `keepsProgramName`, a link keeps its name in argv[0], and only the file is its target. Before, both were resolved.
  const file: string = changesOf(version).has('keepsProgramName') ? realpathSync(path) : programName
  return success({ ...common, path, file, argv: [programName, ...rest], usesShell: false })
}

/**
 * True if this diagnostic keeps keepalived from running the script.
 * keepalived only tests the directories of a script that gets the rights of root.
 * That is the case for the user or the group root, and for a file that is setuid or setgid root.
 */
function isRefusal({ rule }: HostDiagnostic, { uid, gid }: ScriptUser, path: string): boolean {
  if (rule !== 'script-insecure' && rule !== 'script-linked-folder')
    return (hostRules[rule] as Rule).traits?.includes('script cannot run') === true
  const file = statSync(path)
  const setsRoot: boolean =
    (file.uid === 0 && (file.mode & 0o4000) !== 0) || (file.gid === 0 && (file.mode & 0o2000) !== 0)
  return uid === 0 || gid === 0 || setsRoot
}

/** Finds the first executable file with this name in PATH. Without PATH, it uses the default of the C library. */
export function searchPath(
  name: string,
  { environment: { PATH = '/bin:/usr/bin' }, folder }: { environment: NodeJS.ProcessEnv; folder: string },
): string | undefined {
  return PATH.split(':')
    .map(part => resolve(folder, part, name))
    .find(path => {
      try {
        accessSync(path, constants.X_OK)
        return statSync(path).isFile()
      } catch {
        return false
      }
    })
}

/**
 * True if the user can enter each directory and execute the file. keepalived gives it no supplementary groups.
 * This process, which is root, takes the ids of the user for the test. For root, any execute bit is enough.
 */
function mayRun({ uid, gid }: ScriptUser, path: string): boolean {
  const groups: number[] = process.getgroups?.() ?? []
  try {
    process.setgroups?.([gid])
    process.setegid?.(gid)
    process.seteuid?.(uid)
    const file = statSync(path)
    return (
      (file.mode & (uid === 0 ? 0o111 : file.uid === uid ? 0o100 : file.gid === gid ? 0o010 : 0o001)) !== 0
    )
  } catch {
    return false
  } finally {
    process.seteuid?.(0)
    process.setegid?.(process.getgid?.() ?? 0)
    process.setgroups?.(groups)
  }
}
