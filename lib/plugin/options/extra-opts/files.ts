import { existsSync, readFileSync, statSync } from 'node:fs'
import type { Action } from '../../result/action.ts'
import { formatSize } from '../../text/numbers.ts'
import { describeSystemError } from '../../text/system-error.ts'
import { quote } from '../../text/text.ts'

/** Why --extra-opts cannot use a file. The text never repeats a part of the file, because that may be secret. */
export interface IniFailure {
  readonly ok: false
  readonly text: string
  readonly hint?: readonly Action[]
  /** `denied`: this user may not see the file, so it may exist. */
  readonly kind?: string
}

export type IniResult<T> = { readonly ok: true; readonly value: T } | IniFailure

export function success<T>(value: T): IniResult<T> {
  return { ok: true, value }
}

export function failure(text: string, hint?: IniFailure['hint']): IniFailure {
  return { ok: false, text, hint }
}

/** How --extra-opts finds and reads its INI files. */
export interface IniFiles {
  /** An environment variable; empty if it is not set. */
  readVariable(name: string): string
  /** Succeeds if the file exists. */
  find(path: string): Promise<IniResult<unknown>>
  read(path: string, maxBytes: number): Promise<IniResult<Buffer>>
}

/** The files of this host, read with the rights of this process. */
export const localFiles: IniFiles = {
  readVariable: name => process.env[name] ?? '',
  find: async path => (existsSync(path) ? success(path) : failure(path)),
  async read(path, maxBytes) {
    try {
      const about = statSync(path)
      if (about.isFile() && about.size <= maxBytes) return success(readFileSync(path))
      return failure(`${quote(path)} is not a file of at most ${formatSize(maxBytes)}`)
    } catch (error) {
      return failure(`cannot read ${quote(path)}: ${describeSystemError(error)}`)
    }
  },
}
