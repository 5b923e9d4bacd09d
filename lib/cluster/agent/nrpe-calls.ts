/** Finds out from the NRPE configuration which checks the agent of this host runs. A call is the command line of one check. */

import { basename, join } from 'node:path'
import { listNames, readTextFile } from '@lvs/host/files'
import { type ConfigLocation, locateConfig } from '@lvs/host/keepalived-conf'
import { type Probes, valueIfOk } from '@lvs/host/probes'
import { splitWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { NrpeConfig } from './nrpe-config.ts'
import { type NrpeLine, parseNrpeLines, readNrpeLines } from './nrpe-lines.ts'

const fileLimit = 4_000_000
const nameLimit = 200_000

/**
 * Returns the usual checks of a director, for a host without NRPE commands. Icinga 2, for example, sends them with each request.
 */
export function listCallsOfDirector(config: string): string[][] {
  return [
    ['check_lvs_director'],
    ['check_ipvs_drift'],
    ['check_keepalived_config'],
    ['check_vip_conflict', '--config', config],
  ]
}

/** True if keepalived runs here, or if its service names a file. Then this host is a director, even without this file. */
export function hasKeepalived({ origin }: ConfigLocation): boolean {
  return origin === 'process' || origin === 'service'
}

/** Reads the NRPE configuration with its includes. A later command replaces one with the same name. */
export async function readNrpe(probes: Probes): Promise<Pick<NrpeConfig, 'commands' | 'user'>> {
  const { commands, user } = parseNrpeLines(await readOwnNrpeLines(probes))
  return { commands, user }
}

export function readOwnNrpeLines(probes: Probes): Promise<NrpeLine[]> {
  return readNrpeLines({
    async read(path) {
      const text = await readTextFile(path, fileLimit, probes)
      // The privileged helper refuses the call if a user other than root may change this file.
      if (text.ok) probes.helper?.demandRoot(path)
      return valueIfOk(text)
    },
    list: directory => list(directory, probes),
  })
}

/** Lists the files *.cfg in a directory and below it. Each other name that is not hidden is tried as a directory. */
async function list(directory: string, probes: Probes): Promise<string[]> {
  const names = await listNames(directory, nameLimit, probes)
  const entries = names.map(name => join(directory, name))
  const inDirectories = entries
    .filter(path => !/\.cfg$|\/\.[^/]*$/.test(path))
    .map(path => list(path, probes))
  return [...entries.filter(path => path.endsWith('.cfg')), ...(await Promise.all(inDirectories)).flat()]
}

/** Returns the checks in the NRPE commands, each as the words of its command line. */
export function listCommandCalls(commands: NrpeConfig['commands'], checks: readonly string[]): string[][] {
  return Object.values(commands).flatMap(line => {
    const words = splitWords(line)
    const at = words.findIndex(word => checks.includes(basename(word)))
    return at < 0 ? [] : [[basename(words[at] ?? ''), ...words.slice(at + 1)]]
  })
}

/** Like `listCommandCalls`, without commands that take arguments, and without `--agent`, which only repeats the others. */
export function listCalls(commands: NrpeConfig['commands'], checks: readonly string[]): string[][] {
  const own = Object.values(commands).filter(
    line => !line.includes('$ARG') && !splitWords(line).includes('--agent'),
  )
  // One command line may have several names.
  const calls: string[][] = listCommandCalls(Object.fromEntries(uniq(own).entries()), checks)
  // --only-differences leaves the pools to services of their own, which the cluster tool does not have.
  return calls.map(words => words.filter(word => word !== '--only-differences'))
}

/** Returns the values of --call in a command of the agent, or undefined if NRPE lacks the command. */
export function readAgentCalls(line: string | undefined): string[] | undefined {
  return line === undefined ? undefined : splitWords(line).filter((_, at, all) => all[at - 1] === '--call')
}

/**
 * Returns the checks that the agent runs on this host: those of its NRPE commands, or else the usual ones of a director.
 * The list is empty if the host has neither keepalived nor its file.
 */
export async function findCalls(
  commands: NrpeConfig['commands'],
  checks: readonly string[],
  probes: Probes,
): Promise<readonly (readonly string[])[]> {
  const calls = listCalls(commands, checks)
  if (calls.length > 0) return calls
  const located = await locateConfig({}, probes)
  if (!located.ok) return [['check_lvs_director']]
  const { path } = located.value
  const config = await probes.describeFile(path)
  return config.ok || config.kind === 'denied' || hasKeepalived(located.value)
    ? listCallsOfDirector(path)
    : []
}
