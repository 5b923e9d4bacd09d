import { existsSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { findRealPath } from '../../real-path.ts'
import { listDirectory } from './read-output.ts'
import type { FileSwap } from './verification.ts'

/**
 * Rewrites a nagios.cfg so that Nagios reads the new files: each `cfg_dir` with changes becomes a `cfg_file` line for each
 * file that Nagios would find in it. Returns undefined if Nagios reads none of the changed files.
 * @param main the path of this nagios.cfg: other paths in it are relative to its directory
 */
export function swapFiles(text: string, main: string, swap: FileSwap): string | undefined {
  let isRead = false
  const lines = text.split('\n').flatMap(line => {
    const [, name, value = ''] = /^\s*(cfg_file|cfg_dir|resource_file)\s*=(.*)$/.exec(line) ?? []
    if (name === undefined) return [line]
    const path = resolve(dirname(main), value.trim())
    const files = name === 'resource_file' ? undefined : filesAfter(name, path, swap)
    if (files === undefined) return [`${name}=${path}`]
    isRead = true
    return files.map(file => `cfg_file=${file}`)
  })
  return isRead ? lines.join('\n') : undefined
}

/** The files of objects that Nagios reads for the text of a nagios.cfg. */
export function listIncluded(text: string, main: string): string[] {
  return [...text.matchAll(/^[ \t]*cfg_(file|dir)[ \t]*=(.*)$/gm)].flatMap(([, kind, value = '']) => {
    const path = resolve(dirname(main), value.trim())
    return kind === 'file' ? path : listConfig(path).files
  })
}

/** The value of a variable in nagios.cfg; the last one counts. */
export function readVariable(text: string, name: string): string | undefined {
  return [...text.matchAll(new RegExp(`^\\s*${name}\\s*=(.*)$`, 'gm'))].at(-1)?.[1]?.trim()
}

/** The files that Nagios reads for a line after the change; undefined if nothing changes for this line. */
function filesAfter(name: string, path: string, { replaced, removed }: FileSwap): string[] | undefined {
  const { files, folders } = name === 'cfg_file' ? { files: [path], folders: new Set() } : listConfig(path)
  const isChanged = (file: string) => replaced.has(findRealPath(file)) || removed.has(findRealPath(file))
  const added = [...replaced].filter(
    ([place]) => folders.has(dirname(place)) || files.some(file => findRealPath(file) === place),
  )
  if (added.length === 0 && !files.some(isChanged)) return undefined
  return [...files.filter(file => !isChanged(file)), ...added.map(([, file]) => file)]
}

/**
 * Lists what Nagios reads for a `cfg_dir` (4.4.6, measured): files *.cfg and directories, but none with a leading dot.
 * Nagios follows symbolic links, and a dangling link is an error, so it stays in the list.
 */
function listConfig(top: string): { readonly files: string[]; readonly folders: Set<string> } {
  const files: string[] = []
  const directories = new Set<string>()
  const visit = (directory: string) => {
    const real = findRealPath(directory)
    // A link may lead back to a directory above it.
    if (directories.has(real)) return
    directories.add(real)
    for (const { name } of listDirectory(directory).filter(dirent => !dirent.name.startsWith('.'))) {
      const path = join(directory, name)
      const stats = existsSync(path) ? statSync(path) : undefined
      if (stats?.isDirectory()) visit(path)
      else if (stats === undefined || name.endsWith('.cfg')) files.push(path)
    }
  }
  visit(top)
  return { files, folders: directories }
}
