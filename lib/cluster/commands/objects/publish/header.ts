/**
 * Writes and parses the two header lines of a generated file: its cluster, its format, and a checksum that reveals changes
 * by hand.
 */

import { createHash } from 'node:crypto'
import { type Format, formats, type GeneratedFile, secretsExtension } from '../files.ts'
import type { Publication } from './publication.ts'

/** What the first two lines of a generated file say. */
interface Header {
  /** undefined in a file that is the same for every cluster. */
  readonly cluster: string | undefined
  readonly format: string
  /** The path that the file was made for, relative to the output directory. */
  readonly path: string
  /** False if somebody has changed or cut the file. */
  readonly isIntact: boolean
}

/** The two lines that mark a generated file. Files of earlier versions have them too, so their words must not change. */
const first =
  /^(?:#|\/\/) Made by lvs-checks objects for (?:the cluster (.*)|every cluster) \((nagios|icinga2|nrpe|sudoers|prometheus|grafana)\): (?:change the site file, not this one|you may edit it)\.$/
const second = /^(?:#|\/\/) sha256 ([0-9a-f]{64}) (.*)$/
/** Matches the header of a JSON file. JSON has no comments, so its first key contains both lines. */
const inJson = /^\{ "__generated": \["([^"\n]*)","([^"\n]*)"\],/

/** Returns the text of a file with the header before it. */
export function withHeader(file: GeneratedFile, { cluster, format: usual }: Publication): string {
  const { format = usual } = file
  const comment: string = file.path.endsWith(secretsExtension) ? '#' : formats[format].comment
  const owner = ownerOf(file.isShared === true ? undefined : cluster, format)
  const line = `${comment} Made by lvs-checks objects for ${owner}: change the site file, not this one.`
  const next = `${comment} sha256 ${checksum(line, file.path, file.text)} ${file.path}`
  if (!file.path.endsWith('.json')) return `${line}\n${next}\n${file.text}`
  return `{ "__generated": ${JSON.stringify([line, next])},${file.text.slice(1)}`
}

/** The header of a file; undefined if lvs-checks objects has not made it. */
export function readHeader(content: string): Header | undefined {
  const text = content.replace(inJson, '$1\n$2\n{')
  const [line = '', next = ''] = text.split('\n', 2)
  const [, cluster, format] = first.exec(line) ?? []
  if (format === undefined) return undefined
  const [, sum, path = ''] = second.exec(next) ?? []
  const rest = text.slice(line.length + next.length + 2)
  return {
    cluster,
    format,
    path,
    isIntact: sum === checksum(line, path, rest),
  }
}

/** True if a file was generated with this text, so that each difference from it is an edit. */
export function wasMadeFrom(content: string, text: string): boolean {
  return readHeader([...content.split('\n', 2), text].join('\n'))?.isIntact === true
}

/** True if a file was made for this path. `objects --classic` writes to a subdirectory, from which the user installs it. */
export function isMadeFor({ path: own, format }: Header, path: string): boolean {
  return own === path || (format !== 'nrpe' && own === `${format}/${path}`)
}

/** Describes what a file was made for, such as `the cluster shop (nagios)`. */
export function ownerOf(cluster: string | undefined, format: Format | string): string {
  return `${cluster === undefined ? 'every cluster' : `the cluster ${cluster}`} (${format})`
}

function checksum(line: string, path: string, rest: string): string {
  return createHash('sha256').update(`${line}\n${path}\n${rest}`).digest('hex')
}
