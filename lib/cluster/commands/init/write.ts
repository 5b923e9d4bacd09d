import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { fix, type Hint, orElse } from '@lvs/checks/core'
import { listParents } from '@lvs/checks/probe'
import { codeOf } from '@lvs/plugin/text'
import { siteFolder } from '#site/file/site-folder.ts'
import { quotePath, Refusal, refuseAfter } from '#site/options/refusal.ts'

/** @throws Refusal if the file must not be replaced */
export function refuseExisting(path: string, replace: boolean): void {
  const old = attempt(path, () => lstatSync(path, { throwIfNoEntry: false }))
  if (old === undefined || (replace && old.isFile())) return
  if (!old.isFile()) throw new Refusal(`cannot write ${quotePath(path)}: it is not a regular file`)
  throw new Refusal(`${quotePath(path)} exists already`, [
    fix('For another cluster, use --cluster NAME or -o FILE'),
    orElse(fix('Use --replace, and lose your changes in this file')),
  ])
}

/**
 * Writes the whole file or nothing. Everybody may read it, whatever the umask is: the monitoring system may not have its user yet.
 * @throws Refusal
 */
export function writeSite(path: string, text: string, replace: boolean): void {
  const temporary: string = join(dirname(path), `.${basename(path)}.${process.pid}`)
  attempt(path, () => {
    for (const folder of listParents(resolve(path)))
      if (mkdirSync(folder, { recursive: true }) !== undefined) chmodSync(folder, 0o755)
    try {
      writeFileSync(temporary, text, { flag: 'wx', flush: true })
      chmodSync(temporary, 0o644)
      // Unlike rename, link fails if the file has appeared in the meantime.
      if (replace) renameSync(temporary, path)
      else linkSync(temporary, path)
    } finally {
      rmSync(temporary, { force: true })
    }
  })
}

/** True if only root may enter the folder. It may contain copies with passwords, so only the user may open it. */
export function isClosed(folder: string): boolean {
  const { mode, uid, gid } = statSync(folder)
  return (mode & 0o001) === 0 && uid === 0 && (gid === 0 || (mode & 0o010) === 0)
}

function attempt<Value>(path: string, work: () => Value): Value {
  try {
    return work()
  } catch (error) {
    const { message, hint } = refuseAfter('write', path, error)
    // With sudo, ssh would lack the keys of this user.
    const first: Hint =
      codeOf(error) === 'EACCES' && path.startsWith(`${siteFolder}/`)
        ? [fix('Use lvs-checks setup, which combines your own ssh with sudo')]
        : (hint ?? []).slice(0, 1)
    throw new Refusal(message, [...first, orElse(fix('Name another file with -o'))])
  }
}
