/**
 * The privileged helper refuses risky options of the checks, unless root allows them: `log=/var/log/vrrp.log`.
 * This file reads and renders that allowlist, and finds the options that the callers of the helper still need.
 */

import { existsSync, readFileSync } from 'node:fs'
import { readTextFile } from '@lvs/host/files'
import type { Probes } from '@lvs/host/probes'
import { helperSettings } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { splitWords } from '@lvs/plugin/text'
import { listCommandCalls, readNrpe } from '#agent/nrpe-calls.ts'
import { parseCommand } from '#load/options/command.ts'
import { askProgram } from '../ask-program.ts'
import { type AllowedChecks, tryAgentCall } from '../ssh/allowed.ts'
import { sshCommandOptions } from '../ssh/options.ts'

/** The allowlist of one user: `OPTION=VALUE`, or the name of a flag. */
export interface Rights {
  /** `--prune` removes these if nothing needs them. A file without `manualMark` has only these. */
  readonly automatic: readonly string[]
  readonly manual: readonly string[]
}

const manualMark: string = '# Allowed by hand, so --prune keeps them:'

export function readRights(name: string): Rights {
  const path: string = `${helperSettings}/${name}`
  const parts: string[] = existsSync(path) ? readFileSync(path, 'utf8').split(`${manualMark}\n`) : []
  const [automatic = [], ...manual] = parts.map(part => [...(part.match(/^[^#\n].*/gm) ?? [])])
  return { automatic, manual: manual.flat() }
}

export function renderRights({ automatic, manual }: Rights): string {
  const title: string = '# The further options that the checks in the privileged helper may have.'
  return [title, ...automatic, manualMark, ...manual, ''].join('\n')
}

/** What the restricted keys and the NRPE commands of a user ask of its privileged helper. */
export interface Needs {
  readonly options: readonly string[]
  /** False if the user has neither, as with the Icinga agent, or if NRPE gets arguments with each request. */
  readonly isComplete: boolean
}

/**
 * Finds the options that need `--allow` in the ssh keys and NRPE commands of a user. Returns undefined for unreadable keys.
 * The user can edit its keys, so the result may keep an option in the allowlist, but must never add one.
 */
export async function findNeeds(
  user: string,
  checks: AllowedChecks,
  probes: Probes,
  deadline: Deadline,
): Promise<Needs | undefined> {
  const keys: string[][] | undefined = await listKeyOptions(user, probes, deadline)
  if (keys === undefined) return undefined
  const nrpe = await readNrpe(probes)
  const commands: string[][] =
    (nrpe.user ?? user) === user ? listCommandCalls(nrpe.commands, Object.keys(checks)) : []
  const calls = await Promise.all(commands.map(words => tryAgentCall(words, checks)))
  return {
    options: [...keys.flat(), ...calls.flatMap(call => call?.risky ?? [])],
    isComplete: keys.length + commands.length > 0 && !commands.join().includes('$ARG'),
  }
}

/** Returns the values of `--allow` of each restricted key. */
async function listKeyOptions(
  user: string,
  probes: Probes,
  deadline: Deadline,
): Promise<string[][] | undefined> {
  const home = (await askProgram('getent', ['passwd', user], probes, deadline))?.split(':')[5]
  if (home === undefined) return undefined
  const file = await readTextFile(`${home}/.ssh/authorized_keys`, 10_000_000, probes)
  if (!file.ok) return file.kind === 'missing' ? [] : undefined
  // sshd reads \" as a quotation mark.
  return [...file.value.matchAll(/^[^#\n]*? ssh-command((?:\\"|[^"\n])*)"/gm)].map(([, options = '']) => {
    const parsed = parseCommand(sshCommandOptions, splitWords(options.replaceAll('\\"', '"')))
    return parsed.ok ? [...parsed.values.allow] : []
  })
}
