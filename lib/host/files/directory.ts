import { type Dir, opendirSync } from 'node:fs'
import { dirname } from 'node:path'
import { codeOf, quote, quoteWord } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import { resolveForSyscall } from './process-root.ts'

/** Returns the sorted names in a directory. More than `limit` names are a failure: a directory is read completely or not at all. */
export function listDirectory(path: string, limit: number): Outcome<readonly string[]> {
  const names: string[] = []
  try {
    using directory = opendirSync(resolveForSyscall(path), { bufferSize: 1 })
    for (let name = readName(directory); name !== undefined; name = readName(directory)) {
      if (names.length === limit)
        return failure(
          'malformed',
          `the directory ${quote(path)} contains more than the limit of ${limit} names`,
        )
      names.push(name)
    }
    return success(names.toSorted())
  } catch (error) {
    const hint = [inspect('Check the permissions', `ls -ld ${quoteWord(path)}`)]
    return explainSystemError(`cannot read the directory ${quote(path)}`, error, () => hint)
  }
}

/**
 * Returns the next name in a directory, and skips entries that have vanished.
 * If the kernel gives no type for a name, as for a process that is ending, Node.js calls lstat().
 * If that fails, it throws and drops the rest of its buffer. So the buffer has only one name.
 */
function readName(directory: Dir): string | undefined {
  for (;;) {
    try {
      return directory.readSync()?.name
    } catch (error) {
      const isGone =
        (error as NodeJS.ErrnoException).syscall === 'lstat' && /^(?:ENOENT|ESRCH)$/.test(codeOf(error))
      if (!isGone) throw error
    }
  }
}

/** Returns all directories above a file, from `/` down. */
export function listParents(absolute: string): string[] {
  const parent = dirname(absolute)
  return parent === absolute ? [] : [...listParents(parent), parent]
}
