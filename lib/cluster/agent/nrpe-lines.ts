/** Reads the configuration of NRPE with its includes, in the order in which NRPE reads it. */

import { type NrpeConfig, parseNrpeConfig } from './nrpe-config.ts'

export const nrpeMainFile: string = '/etc/nagios/nrpe.cfg'

export interface NrpeLine {
  readonly path: string
  readonly number: number
  /** Without the line feed. */
  readonly content: string
  /** The cluster, if `lvs-checks objects` has made this file. */
  readonly cluster: string | undefined
  /** True if `lvs-checks objects` or our role for Ansible has made this file. */
  readonly isOurs: boolean
}

/** The files of this host or of another one. */
export interface NrpeSource {
  read(path: string): Promise<string | undefined>
  /** Returns the paths of the files *.cfg in a directory and below it, except in hidden directories. */
  list(directory: string): Promise<string[]>
}

export async function readNrpeLines(source: NrpeSource): Promise<NrpeLine[]> {
  const lines: NrpeLine[] = []
  const seen = new Set<string>()
  const read = async (path: string): Promise<void> => {
    const content: string | undefined = seen.has(path) ? undefined : await source.read(path)
    seen.add(path)
    for (const line of content === undefined ? [] : splitNrpeFile(path, content)) {
      lines.push(line)
      const { files, folders } = parseNrpeConfig(line.content)
      for (const file of files) await read(file)
      for (const directory of folders)
        for (const file of sortPaths(await source.list(directory))) await read(file)
    }
  }
  await read(nrpeMainFile)
  return lines
}

export function splitNrpeFile(path: string, content: string): NrpeLine[] {
  const cluster: string | undefined = findCluster(content)
  const isOurs: boolean =
    cluster !== undefined || content.startsWith('# Written by the Ansible role lvs_checks_agent:')
  return content.split('\n').map((line, at) => ({ path, number: at + 1, content: line, cluster, isOurs }))
}

/** Returns the cluster for which `lvs-checks objects` has made a file, also if an editor has changed its line ends. */
export function findCluster(content: string): string | undefined {
  return /^# Made by lvs-checks objects for the cluster (.*) \(nrpe\): /.exec(content)?.[1]
}

/** Sorts by the names in each directory, so that a/b.cfg comes before a.cfg. */
function sortPaths(paths: readonly string[]): string[] {
  return paths
    .map(path => path.replaceAll('/', '\0'))
    .toSorted()
    .map(key => key.replaceAll('\0', '/'))
}

export function parseNrpeLines(lines: readonly NrpeLine[]): NrpeConfig {
  return parseNrpeConfig(lines.map(({ content }) => content).join('\n'))
}

/**
 * Returns the user that runs the commands of NRPE. A user in the systemd unit wins, because only root can change to `nrpe_user`.
 */
export function chooseNrpeUser(lines: readonly NrpeLine[], ofUnit: string | undefined): string | undefined {
  return ofUnit && ofUnit !== 'root' ? ofUnit : parseNrpeLines(lines).user
}
