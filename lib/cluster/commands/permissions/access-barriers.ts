/** Finds the files and directories whose mode may deny a user access to a path. */

import { accessSync, type Stats, statSync } from 'node:fs'
import { listParents } from '@lvs/host/files'
import { findRealPath } from '../real-path.ts'
import type { AccessKind } from './record.ts'

/**
 * The permission that each kind of access needs on the path itself.
 * `see` needs none, if the parent directories can be searched.
 */
export const requiredPermission = { read: 'r', list: 'rx', see: '' } as const satisfies Readonly<
  Record<AccessKind, string>
>

/** A file or directory whose mode may deny a user access. */
export interface AccessBarrier {
  readonly path: string
  /** The permission that is missing, as for chmod. */
  readonly lacks: 'r' | 'x' | 'rx'
  readonly gid: number
  /** The digit of its mode for the group. In a file with an ACL, this is the mask. */
  readonly groupMode: number
}

/** The bits of each permission, as in a digit of a mode and for access(2). */
const bits = { '': 0, r: 4, x: 1, rx: 5 } as const

/**
 * Lists what could deny a user access to a path: the path itself and its parent directories.
 * Root calls this before it becomes the user, who may not see them.
 */
export function listBarriers(path: string, use: AccessKind): readonly AccessBarrier[] {
  const real = findRealPath(path)
  const permission = requiredPermission[use]
  const barriers = permission === '' ? [] : [describeBarrier(real, permission)]
  const directories = new Set([...listParents(path), ...listParents(real)])
  return [...[...directories].map(directory => describeBarrier(directory, 'x')), ...barriers].filter(
    barrier => barrier !== undefined,
  )
}

/** Describes a path as a barrier. Returns undefined if stat() fails, or if all users have the permission. */
function describeBarrier(path: string, lacks: AccessBarrier['lacks']): AccessBarrier | undefined {
  const about = statOf(path)
  if (about === undefined || isOpen(about.mode, lacks)) return undefined
  return { path, lacks, gid: about.gid, groupMode: (about.mode >> 3) & 7 }
}

export function isOpenToGroup({ groupMode, lacks }: AccessBarrier): boolean {
  return isOpen(groupMode, lacks)
}

function isOpen(mode: number, lacks: AccessBarrier['lacks']): boolean {
  return (mode & bits[lacks]) === bits[lacks]
}

/** True if this process has a permission, whatever grants it: the mode, a group or an ACL. */
export function hasAccess(path: string, permission: AccessBarrier['lacks'] | ''): boolean {
  try {
    accessSync(path, bits[permission])
    return true
  } catch {
    return false
  }
}

export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}
