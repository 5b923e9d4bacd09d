/**
 * Packs settings and their changes as compressed rows of tab-separated cells.
 * Any text can be read as a row, so they need no schema. A later version may add columns.
 */

import { omission, type Setting, type SettingKind, settingKinds, withChecksum } from '@lvs/host/data'
import { clusterLimits } from '../limits.ts'
import type { SettingDifference } from './compare.ts'

/** A difference in one section. */
export interface SectionDifference extends SettingDifference {
  readonly section: string
  readonly kind: SettingKind
}

/** A change of one setting. Times are milliseconds since the epoch, on the clock of the monitoring host. */
export interface SettingChange extends SectionDifference {
  /** The times of the last snapshot with the old value, and of the first one with the new value. */
  readonly from: number
  readonly until: number
  /** When its program has loaded it. */
  readonly loaded?: number | undefined
}

type Row = readonly (string | number | undefined)[]

/** The flags of a setting, in the order of their bits in a row. */
const flags = ['isOwn', 'isItem', 'isOrdered', 'isOptional'] as const
/** Limits for text from another host: the nesting of blocks, and the characters of a cell. */
const maxDepth: number = 12
const maxCellLength: number = 500

/**
 * Packs a tree of settings, one row for each: depth, name, value, label, flags, line, file, and perhaps `shown`.
 * To compress better, a row has the distance to the previous line number, and an empty file if that is the same.
 * Returns undefined above the size limit.
 */
export function packSettings(settings: readonly Setting[]): string | undefined {
  const rows: Row[] = []
  let lastFile: string | undefined
  let lastLine: number = 0
  const add = (setting: Setting, depth: number): void => {
    const { name, value, shown, label, block = [], file, line } = setting
    const bits: number = flags.reduce((sum, flag, at) => sum + (setting[flag] ? 2 ** at : 0), 0)
    const row: Row = [depth, name, value, label, bits, line && line - lastLine, file === lastFile ? '' : file]
    rows.push(shown ? [...row, shown] : row)
    lastFile = file ?? lastFile
    lastLine = line ?? lastLine
    for (const each of block) add(each, depth + 1)
  }
  for (const setting of settings) add(setting, 0)
  return packRows(rows)
}

/** Packs changes, one row for each. A value begins with `=`, so that an empty one differs from an absent one. */
export function packChanges(changes: readonly SettingChange[]): string | undefined {
  const mark = (value: string | undefined): string => (value === undefined ? '' : `=${value}`)
  return packRows(
    changes.map(({ from, until, loaded, kind, section, name, before, after, place, within }) => [
      ...[from, until, loaded, kind, section, name, mark(before), mark(after), place],
      within.join('\v'),
    ]),
  )
}

/**
 * Compresses rows, or returns undefined above the limits.
 * A long cell is cut, and ends with a checksum, so that a change still shows.
 */
function packRows(rows: readonly Row[]): string | undefined {
  if (rows.length > clusterLimits.settings) return undefined
  const writeCell = (cell: Row[number] = ''): string | number => {
    if (typeof cell === 'number') return cell
    const isLong: boolean = cell.length > maxCellLength
    return (isLong ? withChecksum(cell.slice(0, maxCellLength - 10) + omission, cell) : cell).replace(
      /[\t\n]/g,
      ' ',
    )
  }
  const bytes: Buffer = Buffer.from(rows.map(row => row.map(writeCell).join('\t')).join('\n'))
  if (bytes.length > clusterLimits.unpackedSettings) return undefined
  // With deflate, 500 virtual servers would need twice the room in an answer of NRPE.
  const { brotliCompressSync, constants } = process.getBuiltinModule('node:zlib')
  const params = { [constants.BROTLI_PARAM_QUALITY]: 4, [constants.BROTLI_PARAM_LGWIN]: 16 }
  return brotliCompressSync(bytes, { params }).toString('base64')
}

/**
 * Unpacks the settings and changes of one snapshot, within a total size limit.
 * Each result is undefined if its text is damaged, or beyond the limits.
 */
export class Unpacker {
  /** The rows and bytes that this snapshot may still unpack. A damaged text costs the bytes of the largest valid one. */
  #rows: number = clusterLimits.settingsOfSnapshot
  #bytes: number = 8 * clusterLimits.unpackedSettings
  readonly #known = new Map<string, Setting[] | undefined>()

  readSettings(packed: string): readonly Setting[] | undefined {
    return this.#known.getOrInsertComputed(packed, () => {
      const rows: string[][] | undefined = this.#readRows(packed)
      return rows && toSettings(rows)
    })
  }

  readChanges(packed: string): SettingChange[] | undefined {
    return this.#readRows(packed)?.map(toChange)
  }

  #readRows(packed: string): string[][] | undefined {
    if (this.#rows <= 0 || this.#bytes <= 0) return undefined
    const text: string | undefined = decompress(packed)
    this.#bytes -= text?.length ?? clusterLimits.unpackedSettings
    if (text === undefined) return undefined
    const lines: string[] = text === '' ? [] : text.split('\n', clusterLimits.settings + 1)
    this.#rows -= lines.length
    if (lines.length > clusterLimits.settings) return undefined
    return lines.map(line => line.split('\t', 10).map(cell => cell.slice(0, maxCellLength)))
  }
}

function decompress(packed: string): string | undefined {
  // zlib is loaded on demand, because a snapshot of a healthy cluster unpacks nothing.
  const { brotliDecompressSync } = process.getBuiltinModule('node:zlib')
  try {
    return brotliDecompressSync(Buffer.from(packed, 'base64'), {
      maxOutputLength: clusterLimits.unpackedSettings,
    }).toString()
  } catch {
    return undefined
  }
}

/**
 * Rebuilds the tree from the rows of `packSettings`. `enclosing` is the stack of open blocks.
 * A setting without a distance has no place.
 */
function toSettings(rows: readonly string[][]): Setting[] {
  const top: Setting[] = []
  const enclosing: { block?: Setting[] }[] = [{ block: top }]
  let file: string | undefined
  let line: number = 0
  for (const [depth, name = '', value = '', label, bits, distance, ownFile, shown] of rows) {
    file = ownFile || file
    line += Number(distance) | 0
    const [isOwn, isItem, isOrdered, isOptional] = flags.map((_, at) => (Number(bits) & (2 ** at)) > 0)
    const setting: Setting & { block?: Setting[] } = {
      ...{ name, value, shown, label: label || undefined, isOwn, isItem, isOrdered, isOptional },
      ...(distance && { file, line }),
    }
    // Close the deeper blocks. An invalid depth cannot skip a level or exceed `maxDepth`.
    enclosing.length = Math.min(enclosing.length, maxDepth, 1 + (Number(depth) >>> 0))
    const parent = enclosing.at(-1) ?? {}
    parent.block ??= []
    parent.block.push(setting)
    enclosing.push(setting)
  }
  return top
}

function toChange([
  from,
  until,
  loaded,
  kind,
  section = '',
  name = '',
  before,
  after,
  place,
  within,
]: string[]): SettingChange {
  const readTime = (text: string = ''): number => (/^\d{1,13}$/.test(text) ? Number(text) : 0)
  return {
    from: readTime(from),
    until: readTime(until),
    loaded: readTime(loaded) || undefined,
    kind: settingKinds.find(each => each === kind) ?? 'program',
    section,
    within: within ? within.split('\v', maxDepth) : [],
    name,
    before: before ? before.slice(1) : undefined,
    after: after ? after.slice(1) : undefined,
    place: place || undefined,
  }
}
