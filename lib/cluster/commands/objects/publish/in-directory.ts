import { closeSync, constants, openSync, readlinkSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { fix } from '@lvs/host/findings'
import { quotePath, UserError } from '@lvs/objects/site'
import { codeOf } from '@lvs/plugin/text'
import { refuseAfter } from '#load/user-error.ts'

/**
 * Runs a step on a file through the descriptor of its directory. Root may write in a directory of another user: if that user
 * puts a symbolic link in the path, the step still does not leave the directory (docs/dev/adr/0011).
 * @param path absolute, and without symbolic links in its directories
 * @param step `place` is the file in the opened directory, `directory` the descriptor of that directory
 */
export function inDirectoryOf<T>(path: string, step: (place: string, directory: number) => T): T {
  const directory = dirname(path)
  const descriptor = open(directory)
  try {
    const opened = `/proc/self/fd/${descriptor}`
    const real = readlinkSync(opened)
    if (real !== directory)
      throw new UserError(`${quotePath(directory)} leads to ${quotePath(real)}`, [
        fix('Replace the symbolic link by a directory'),
      ])
    return step(`${opened}/${basename(path)}`, descriptor)
  } finally {
    closeSync(descriptor)
  }
}

function open(directory: string): number {
  try {
    return openSync(directory, constants.O_RDONLY | constants.O_DIRECTORY)
  } catch (error) {
    if (codeOf(error) === 'ENOTDIR')
      throw new UserError(`${quotePath(directory)} is not a directory`, [fix('Use another one')])
    throw refuseAfter('open', directory, error)
  }
}
