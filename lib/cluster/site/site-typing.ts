/** How people type the values of a site file. */

import { resolve } from 'node:path'

/** An unquoted value that YAML reads as a number or as a truth value. Only its place shows whether it is a text. */
export class Unquoted {
  readonly text: string
  readonly value: unknown

  constructor(text: string, value: unknown) {
    this.text = text
    this.value = value
  }
}

/** A value as it was typed; undefined for a list, for settings, and for no value. */
export function typedText(value: unknown): string | undefined {
  if (value instanceof Unquoted) return value.text
  return typeof value === 'string' ? value : undefined
}

export function readYesOrNo(text: string): boolean | undefined {
  if (/^(?:true|yes|y|on|1)$/i.test(text)) return true
  return /^(?:false|no|n|off|0)$/i.test(text) ? false : undefined
}

/** `30s`, `1.5 min`, `1h30m`. `M` is missing, because it may mean a month. */
export const timeWithUnits =
  /^(?:\d{1,9}(?:\.\d{1,9})? ?(?:ms|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?) ?){1,4}$/

const units: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** The seconds of a time with units. */
export function readSeconds(text: string): number | undefined {
  if (!timeWithUnits.test(text)) return undefined
  const parts = text.matchAll(/([\d.]+) ?(ms|[a-z])/g)
  const total = parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (units[unit] ?? 1), 0)
  return Math.round(total) / 1_000
}

export type Path = readonly PropertyKey[]

/** The surroundings of the values of one site file. */
export interface Reading {
  readonly folder: string
  /** The home folder of the user who reads the file. */
  readonly home: string | undefined
  /** Advises about a value that is used anyway. */
  doubt(path: Path, problem: string): void
  /** The error for a value that has no certain meaning. */
  refuse(path: Path, problem: string): Error
}

/** The full path of a file on the monitoring host. */
export function resolveLocal(text: string, path: Path, { folder, home, doubt }: Reading): string {
  const [, rest] = /^(?:~|\$HOME|\$\{HOME\})(\/.*|$)/.exec(text) ?? []
  if (rest !== undefined || text.startsWith('~'))
    doubt(path, 'write the full path: the home folder differs for the user of the monitoring system')
  if (rest !== undefined) return home === undefined ? text : home + rest
  // A director is named after the parts of `config` as they were typed.
  const isKept: boolean =
    text === '' || text.startsWith('/') || (path[0] === 'directors' && path[2] === 'config')
  return isKept ? text : resolve(folder, text)
}
