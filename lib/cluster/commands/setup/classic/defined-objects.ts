/** Reads, as root, which hosts and services Nagios or Icinga 2 has, and which of them an earlier run has generated. */

import { chownSync, mkdtempDisposableSync, statSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { fix } from '@lvs/host/findings'
import { UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import type { GeneratedFile } from '../../objects/files.ts'
import { listFiles } from '../../objects/publish/compare-directory.ts'
import { readHeader } from '../../objects/publish/header.ts'
import { listIncluded } from '../../objects/publish/nagios-main.ts'
import { readText } from '../../objects/publish/read-output.ts'
import { linesFrom, runVerifier } from '../../objects/publish/verification.ts'
import { icingaData, type MonitoringInstallation } from '../monitoring.ts'

export interface DefinedHost {
  readonly name: string
  /** IP addresses or host names. */
  readonly addresses: readonly string[]
  /** True if it is in a generated file of this cluster. */
  readonly isOurs: boolean
}

export interface DefinedService {
  readonly host: string
  readonly name: string
  readonly isOurs: boolean
}

export interface DefinedObjects {
  readonly hosts: readonly DefinedHost[]
  readonly services: readonly DefinedService[]
  /** The generated files of this cluster in the directory of the objects. */
  readonly files: readonly GeneratedFile[]
}

const dumpLimit: number = 500_000_000

/** Lists the hosts, the services and our files. Throws `UserError` if the configuration of Icinga 2 is invalid. */
export async function readDefinedObjects(
  monitoring: MonitoringInstallation,
  cluster: string,
  deadline: Deadline,
): Promise<DefinedObjects> {
  const { format, folder } = monitoring
  // Only a generated file has a header. One without a cluster is shared by all clusters.
  const isOurs = (text: string): boolean => {
    const header = readHeader(text)
    return header !== undefined && (header.cluster ?? cluster) === cluster
  }
  const files: GeneratedFile[] = listFiles(folder, 0)
    .map(path => ({ path: relative(folder, path), text: readText(path) }))
    .filter(({ text }) => isOurs(text))
  const objects =
    format === 'nagios' ? readNagios(monitoring, isOurs) : await readIcinga(monitoring, isOurs, deadline)
  return { ...objects, files }
}

type FileTest = (text: string) => boolean

/**
 * Reads the objects of Nagios. The hosts come from the files, so they count even if these are invalid or not yet loaded.
 * The services come from the cache of Nagios, in which templates and host groups are resolved.
 * A service counts as ours unless a file of the user defines its command.
 */
function readNagios(
  { main, sources: [cache = ''] }: MonitoringInstallation,
  isOurs: FileTest,
): Omit<DefinedObjects, 'files'> {
  const files = listIncluded(readText(main), resolve(main)).map(path => readText(path))
  const { ours = [], others = [] } = Object.groupBy(files, text => (isOurs(text) ? 'ours' : 'others'))
  const listHosts = (texts: readonly string[]): DefinedHost[] =>
    listDefinitions(texts, 'host').flatMap(({ host_name: name, address, register }) =>
      // Skip templates.
      name === undefined || register === '0'
        ? []
        : { name, addresses: [address ?? name], isOurs: texts === ours },
    )
  const userCommands = new Set(listDefinitions(others, 'command').map(({ command_name }) => command_name))
  const services = listDefinitions([readText(cache, dumpLimit)], 'service').map(
    ({ host_name: host = '', service_description: name = '', check_command: command = '' }) => ({
      host,
      name,
      isOurs: !userCommands.has(command.split('!', 1)[0]),
    }),
  )
  return { hosts: [...listHosts(ours), ...listHosts(others)], services }
}

/** Returns the directives of each definition of one kind in files of Nagios. */
function listDefinitions(texts: readonly string[], kind: string): Partial<Record<string, string>>[] {
  const definition = new RegExp(String.raw`^[ \t]*define[ \t]+${kind}[ \t]*\{(.*?)^[ \t]*\}`, 'gms')
  return texts.flatMap(text =>
    [...text.matchAll(definition)].map(([, body = '']) =>
      Object.fromEntries(
        [...body.matchAll(/^[ \t]*(\w+)[ \t]+([^;\n]*)/gm)].map(([, key, value]) => [key, value?.trim()]),
      ),
    ),
  )
}

interface IcingaObject {
  readonly type: string
  readonly debug_info: readonly [path: string]
  readonly properties: Readonly<Record<'name' | 'host_name' | 'address' | 'address6', string>>
}

/**
 * Lets Icinga 2 evaluate its configuration, because functions, apply rules and Icinga Director may define the objects.
 * `canUseServe` is true from version 2.14 on, which only dumps the objects with --dump-objects.
 */
async function readIcinga(
  { title, verify, canUseServe: isRecent }: MonitoringInstallation,
  isOurs: FileTest,
  deadline: Deadline,
): Promise<Omit<DefinedObjects, 'files'>> {
  using scratch = mkdtempDisposableSync('/tmp/lvs-checks-setup-')
  // Icinga 2 changes to its own user. Its dump contains passwords, so nobody else may enter.
  chownSync(scratch.path, statSync(icingaData).uid, 0)
  const argv = ['daemon', '-C', '-D', `Configuration.CacheDir=${scratch.path}`]
  const { exitCode, stdout } = await runVerifier(
    'icinga2',
    isRecent ? [...argv, '--dump-objects'] : argv,
    deadline,
  )
  if (exitCode !== 0)
    throw new UserError(
      `the configuration of ${title} is invalid`,
      [fix('Correct the errors that this shows', `sudo ${verify}`)],
      linesFrom(stdout, /\bcritical\//),
    )
  // Each object is a netstring.
  const objects: IcingaObject[] = readText(join(scratch.path, 'icinga2.debug'), dumpLimit)
    .split(/(?:^|,)\d+:(?=\{"debug_hints")|,$/)
    .filter(text => /"type":"(?:Host|Service)"\}$/.test(text))
    .map(text => JSON.parse(text))
  const byFile = new Map<string, boolean>()
  const isGenerated = ({ debug_info: [path] }: IcingaObject): boolean =>
    byFile.getOrInsertComputed(path, () => isOurs(readText(path)))
  const { Host = [], Service = [] } = Object.groupBy(objects, ({ type }) => type)
  return {
    hosts: Host.map(host => {
      const { name, address, address6 } = host.properties
      return { name, addresses: [address, address6].filter(Boolean), isOurs: isGenerated(host) }
    }),
    services: Service.map(service => {
      const { host_name: host, name } = service.properties
      return { host, name, isOurs: isGenerated(service) }
    }),
  }
}
