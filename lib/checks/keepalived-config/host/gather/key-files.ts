/** Checks the type, size and permissions of the key files of auth_hmac. */

import { fix, inspect } from '@lvs/host/findings'
import type { DescribeFile } from '@lvs/host/keepalived'
import { type HmacKey, type Model, nameOf } from '@lvs/host/keepalived-conf'
import { quoteWord } from '@lvs/plugin/text'
import type { HostDiagnostic } from '../rules.ts'

/** The sizes in bytes of files that keepalived can read a key from: 32 characters, or `hex:` and 128 digits. */
const [smallest, largest] = [32, 138]

/**
 * Reports the key files of auth_hmac that keepalived cannot use. Only their attributes matter here.
 * If this user may not see a file, that is as it should be.
 * No message contains a path: somebody may have written the key there.
 */
export async function lintKeyFiles(
  { instances }: Model,
  describeFile: DescribeFile,
): Promise<HostDiagnostic[]> {
  const found = instances.flatMap(({ name, hmac }) =>
    (hmac?.keys ?? []).map(key => lintKeyFile(key, nameOf(name), hmac?.activeKey === key.id, describeFile)),
  )
  return (await Promise.all(found)).flat()
}

async function lintKeyFile(
  { id, file, mark }: HmacKey,
  owner: string,
  isActive: boolean,
  describeFile: DescribeFile,
): Promise<HostDiagnostic[]> {
  // systemd creates the file of a credential when keepalived starts.
  if (file === undefined || !file.startsWith('/') || file.startsWith('/run/credentials/')) return []
  const about = await describeFile(file)
  const subject = `the file of key ${id}`
  const facts = { mark, values: { key: id } }
  const unusable = (problem: string): HostDiagnostic[] => {
    const effect = isActive ? 'auth_hmac and does not sign its adverts' : 'this key'
    const text = `${subject} ${problem}: keepalived ignores ${effect} (${owner})`
    const hint = [inspect('Check the path after file: on this line')]
    return [{ rule: 'hmac-key-missing', text, hint, ...facts }]
  }
  if (!about.ok) return about.kind === 'missing' ? unusable('does not exist') : []
  const { type, mode, size } = about.value
  if (type !== 'file') return unusable('is not a regular file')
  if (size < smallest || size > largest) return unusable(`has ${size} bytes, which cannot be a key`)
  if ((mode & 0o077) === 0) return []
  const text = `other users may access ${subject} (mode ${mode.toString(8).padStart(4, '0')}, ${owner})`
  const hint = [fix('Allow only root to read it', `chmod 600 ${quoteWord(file)}`)]
  return [{ rule: 'hmac-key-readable', text, hint, ...facts }]
}
