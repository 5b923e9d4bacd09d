import { basename, dirname, resolve } from 'node:path'
import type { GeneratedFile } from '../files.ts'
import { type Format, formats } from '../files.ts'
import { listFiles, listHosts, readText } from './compare-directory.ts'
import { readHeader } from './header.ts'
import { listIncluded } from './nagios-main.ts'
import type { Publication } from './publication.ts'
import { usualIcingaMain } from './verify-icinga2.ts'
import { findNagiosMain } from './verify-nagios.ts'

/**
 * What the files of an earlier run contain.
 * The new files must keep these names, because the user's own objects and the history refer to them.
 */
export interface EarlierOutput {
  /** The hosts in the files of this cluster. */
  readonly hosts: ReadonlySet<string>
  /** What these files monitor, as listMonitored() names it. */
  readonly monitored: ReadonlySet<string>
  /** How the services in these files reach the agents. undefined without such files. */
  readonly transport?: 'nrpe' | 'ssh'
  /** The users in the sudoers file of this cluster. */
  readonly sudoUsers?: readonly string[]
  /** Whether the new files must define a command with the name that the packages use, such as `check_vip_ping`. */
  needsCommand(name: string): boolean
}

/** Where the files go. Without a directory, they are printed. */
type OutputPlace = Pick<Publication, 'cluster' | 'format' | 'main'> & { readonly folder: string | undefined }

/** Reads the files of an earlier run, and the configuration around them. It skips files that this user cannot read. */
export function readEarlierOutput(target: OutputPlace): EarlierOutput {
  const { folder, cluster, format } = target
  const inDirectory = readAll(folder === undefined ? [] : listFiles(folder), format)
  const files = [...inDirectory].flatMap(([path, text]) => {
    const header = readHeader(text)
    return header?.cluster === cluster && header.format === format ? { path, text } : []
  })
  const hosts = new Set(files.flatMap(file => listOwnHosts(file, format)))
  const monitored = new Set(files.flatMap(file => listMonitored(file, format)))
  if (format === 'sudoers') {
    const own = [...inDirectory.values()].find(text => readHeader(text)?.cluster === cluster)
    const sudoUsers = /^([^#\n]+?) ALL ?=/m.exec(own ?? '')?.[1]?.split(/, ?/)
    return { hosts, monitored, sudoUsers, needsCommand: () => false }
  }
  if (format !== 'nagios' && format !== 'icinga2') return { hosts, monitored, needsCommand: () => false }
  const texts = [...inDirectory.values(), ...readAll(listMonitoringConfigFiles(target), format).values()]
  const transport = findTransport(texts, cluster, format)
  return { hosts, monitored, transport, needsCommand: findNeededCommands(texts, format) }
}

function listOwnHosts({ path, text }: GeneratedFile, format: Format): string[] {
  return format === 'nrpe' ? [basename(path, formats.nrpe.extension)] : listHosts(text, format)
}

/** Lists the hosts of a generated file, the names of its services, and the pools and real servers that these name. */
export function listMonitored(file: GeneratedFile, format: Format): string[] {
  const subject =
    /(?<=^ +service_description +|^\w+ Service "|^command\[)[^"\]\n]+|(?<=--pool |--realserver |_pool = "|_realserver = \[ ")[^\s"']+/gm
  return [...listOwnHosts(file, format), ...(file.text.match(subject) ?? []).map(each => each.trim())]
}

/**
 * Finds the transport that the earlier files of the cluster use.
 * Files that were printed and saved by hand have no header, so it looks for the host template of the cluster.
 */
function findTransport(
  texts: readonly string[],
  cluster: string,
  format: keyof typeof syntax,
): EarlierOutput['transport'] {
  const template = new RegExp(`^(?: +name +|template Host ")lvs-${cluster}-host(?:$|")`, 'm')
  const [, name] = syntax[format].agent.exec(texts.find(text => template.test(text)) ?? '') ?? []
  return name === undefined ? undefined : name === 'NRPE' ? 'nrpe' : 'ssh'
}

const syntax = {
  nagios: {
    definition: /^[ \t]*command_name[ \t]+([\w-]+)/gm,
    use: /^[ \t]*(?:check_command|event_handler)[ \t]+([\w-]+)/gm,
    printed: /^[ \t]*command_name[ \t]+lvs_nrpe$/m,
    agent: /^ +service_description +(NRPE|Agent)$/m,
  },
  icinga2: {
    definition: /^[ \t]*object[ \t]+CheckCommand[ \t]+"([\w-]+)"/gm,
    use: /(?:\bcheck_command[ \t]*=|\bimport)[ \t]*"([\w-]+)"/g,
    printed: /^template Host "lvs-[\w-]+-host"/m,
    agent: /^object Service "(NRPE|Agent)" \{$/m,
  },
} as const

/**
 * Returns a predicate for the commands that must keep the names of the packages.
 * Release 0.1.0 generated commands with these names, and two definitions would keep the monitoring system from starting.
 * So a name stays if an earlier run defined it or an object uses it, but no other file defines it.
 */
function findNeededCommands(
  texts: readonly string[],
  format: keyof typeof syntax,
): EarlierOutput['needsCommand'] {
  const { definition, use, printed } = syntax[format]
  const find = (pattern: RegExp, where: readonly string[]): Set<string | undefined> =>
    new Set(where.flatMap(text => [...text.matchAll(pattern)].map(([, name]) => name)))
  // The cluster tool does not replace the commands of the six checks.
  const isGenerated = (text: string): boolean => {
    const header = readHeader(text)
    return header === undefined ? printed.test(text) : !header.path.endsWith('lvs-plain-commands.conf')
  }
  const { generated = [], others = [] } = Object.groupBy(texts, text =>
    isGenerated(text) ? 'generated' : 'others',
  )
  const needed = find(definition, generated).union(find(use, texts)).difference(find(definition, others))
  return name => needed.has(name)
}

/** Returns the texts of the files that the monitoring system reads, without the generated ones. */
export function readOwnConfiguration(format: Format): string[] {
  const texts: string[] = [...readAll(listMonitoringConfigFiles({ format }), format).values()]
  return texts.filter(text => readHeader(text) === undefined)
}

/** Returns the files that the monitoring system reads. Those of Icinga 2 are in the directory of its main file. */
function listMonitoringConfigFiles({ format, main }: Pick<OutputPlace, 'format' | 'main'>): string[] {
  if (format === 'icinga2') return listFiles(dirname(main ?? usualIcingaMain), 8)
  const path = main ?? findNagiosMain()
  return path === undefined ? [] : listIncluded(readText(path), resolve(path))
}

function readAll(paths: readonly string[], format: Format): Map<string, string> {
  const ofFormat: string[] = paths.filter(path => path.endsWith(formats[format].extension))
  return new Map(ofFormat.map(path => [path, readText(path)]))
}
