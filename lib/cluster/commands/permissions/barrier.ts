import { accessSync, type Stats, statSync } from 'node:fs'
import { listParents } from '@lvs/checks/probe'
import { findRealPath } from '../real-path.ts'
import type { Use } from './record.ts'

/** What a user needs to use a file or folder: nothing to see it, if the folders above it are open. */
export const needed = { read: 'r', list: 'rx', see: '' } as const satisfies Readonly<Record<Use, string>>

/** A file or folder that keeps a user out. */
export interface Barrier {
  readonly path: string
  /** The permission that is missing, as for chmod. */
  readonly lacks: 'r' | 'x' | 'rx'
  readonly gid: number
  /** Whether the members of its group have this permission. */
  readonly isOpenToGroup: boolean
  readonly isWritableByGroup?: boolean
}

/** The bits of each permission, as in a digit of a mode and for access(2). */
const bits = { '': 0, r: 4, x: 1, rx: 5 } as const

/**
 * What could keep a user from a file: the file itself and the folders above it. Root looks at them before it becomes the
 * user, who may not see them.
 */
export function listBarriers(path: string, use: Use): readonly Barrier[] {
  const real = findRealPath(path)
  const permission = needed[use]
  const own = permission === '' ? [] : [describe(real, permission)]
  const folders = new Set([...listParents(path), ...listParents(real)])
  return [...[...folders].map(folder => describe(folder, 'x')), ...own].filter(each => each !== undefined)
}

/** Open for everybody: no barrier for anyone. */
function describe(path: string, lacks: Barrier['lacks']): Barrier | undefined {
  const about = statOf(path)
  if (about === undefined || isOpen(about.mode, lacks)) return undefined
  const isOpenToGroup = isOpen(about.mode >> 3, lacks)
  return { path, lacks, gid: about.gid, isOpenToGroup, isWritableByGroup: (about.mode & 0o020) !== 0 }
}

function isOpen(mode: number, lacks: Barrier['lacks']): boolean {
  return (mode & bits[lacks]) === bits[lacks]
}

/** Whether this process has a permission, whoever grants it: the mode, a group or an access list. */
export function hasAccess(path: string, permission: Barrier['lacks'] | ''): boolean {
  try {
    accessSync(path, bits[permission])
    return true
  } catch {
    return false
  }
}

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}
