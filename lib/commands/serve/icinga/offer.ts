/**
 * Before each check, the CheckCommands look for our offer: an empty file whose name is the password and begins with the port.
 * Icinga 2.14 crashes if it cannot list the folder of the offer, and the CheckCommands before 0.12.0 always list it.
 * So this folder is never missing, and it is only private while it contains an offer.
 */
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { fix } from '../../../core/action.ts'
import { quote } from '../../../core/text.ts'
import { type Failure, failure } from '../../../probe/outcome.ts'

/** Uses a new folder, because any user could have opened the public one, and could still list it. */
export function makeOffer(folder: string, password: string): void {
  replaceFolder(folder, fresh => writeFileSync(join(fresh, password), ''))
}

export function withdrawOffer(folder: string): void {
  replaceFolder(folder, fresh => chmodSync(fresh, 0o755))
}

/** Icinga could not list the private folder of another user. The owner of its DataDir is its user. */
export function refuseOtherUser(dataDir: string): Failure | undefined {
  const owner: number = statSync(dataDir, { throwIfNoEntry: false })?.uid ?? 0
  if (owner === 0 || owner === process.getuid?.()) return undefined
  return failure('refused', `${quote(dataDir)} belongs to another user`, [
    fix('Run lvs-checks serve as the user of Icinga'),
  ])
}

/** The kernel replaces an empty folder in one step. */
function replaceFolder(folder: string, prepare: (fresh: string) => void): void {
  const fresh: string = mkdtempSync(`${folder}-`)
  try {
    prepare(fresh)
    for (const name of existsSync(folder) ? readdirSync(folder) : [])
      rmSync(join(folder, name), { recursive: true, force: true })
    renameSync(fresh, folder)
  } finally {
    rmSync(fresh, { recursive: true, force: true })
  }
}
