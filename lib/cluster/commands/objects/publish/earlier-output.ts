import { basename, dirname, resolve } from 'node:path'
import { type Format, formats, type GeneratedFile } from '../files.ts'
import { listFiles, listHosts } from './compare-directory.ts'
import { readHeader } from './header.ts'
import { listIncluded } from './nagios-main.ts'
import type { Publication } from './publication.ts'
import { readText } from './read-output.ts'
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
}

/** Where the files go. Without a directory, they are printed. */
type OutputPlace = Pick<Publication, 'cluster' | 'format'> & { readonly folder: string | undefined }

/** Reads the files of an earlier run. It skips files that this user cannot read. */
export function readEarlierOutput({ folder, cluster, format }: OutputPlace): EarlierOutput {
  const inDirectory = readAll(folder === undefined ? [] : listFiles(folder), format)
  const files = [...inDirectory].flatMap(([path, text]) => {
    const header = readHeader(text)
    return header?.cluster === cluster && header.format === format ? { path, text } : []
  })
  return {
    hosts: new Set(files.flatMap(file => listOwnHosts(file, format))),
    monitored: new Set(files.flatMap(file => listMonitored(file, format))),
  }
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

/** Returns the texts of the files that the monitoring system reads, without the generated ones. */
export function readOwnConfiguration(format: Format): string[] {
  const texts: string[] = [...readAll(listMonitoringConfigFiles(format), format).values()]
  return texts.filter(text => readHeader(text) === undefined)
}

/** Returns the files that the monitoring system reads. Those of Icinga 2 are in the directory of its main file. */
function listMonitoringConfigFiles(format: Format): string[] {
  if (format === 'icinga2') return listFiles(dirname(usualIcingaMain), 8)
  const path = findNagiosMain()
  return path === undefined ? [] : listIncluded(readText(path), resolve(path))
}

function readAll(paths: readonly string[], format: Format): Map<string, string> {
  const ofFormat: string[] = paths.filter(path => path.endsWith(formats[format].extension))
  return new Map(ofFormat.map(path => [path, readText(path)]))
}
