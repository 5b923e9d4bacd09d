import { dirname } from 'node:path'
import { quoteWord } from '@lvs/plugin/text'
import { fix, inspect } from '#core/action.ts'
import type { LogReading, Silence } from '#parsers/log/event.ts'
import type { Space } from '../files/disk-space.ts'
import type { Probes } from '../probes.ts'
import { readTextOrEmpty } from './text-file.ts'

type NeededProbes = Pick<Probes, 'describeFile' | 'describeSpace' | 'readFile'>

/**
 * Why nothing can be added to a log file; undefined if nothing speaks against it. journald needs no such question: if it
 * cannot write to /var/log/journal, it continues in /run, and journalctl shows both.
 */
export async function explainDisk({ file }: LogReading, probes: NeededProbes): Promise<Silence | undefined> {
  if (file === undefined) return undefined
  const folder = dirname(file.path)
  if (await isReadOnly(folder, probes)) {
    return {
      cause: 'read-only',
      text: `the file system of ${folder} is read-only, perhaps after a disk error`,
      hint: [inspect('Find the error', 'dmesg -T'), fix('Then repair the file system, and mount it again')],
    }
  }
  const [space, about] = await Promise.all([probes.describeSpace(folder), probes.describeFile(file.path)])
  if (!space.ok || !isFullFor(space.value, about.ok && about.value.owner !== 0)) return undefined
  return {
    cause: 'full',
    text: `the file system of ${folder} is full`,
    hint: [inspect('Find out what fills it', `df -h ${quoteWord(folder)}; du -xh --threshold=100M /var`)],
  }
}

/**
 * Only root can use the last blocks. But ext4 keeps up to 2 % and 4096 blocks even from root (ext4_calculate_resv_clusters).
 * @param isUser the syslog daemon does not run as root, as on Ubuntu: its files have another owner
 */
function isFullFor({ total, free, available }: Space, isUser: boolean): boolean {
  return total > 0 && available === 0 && (isUser || free <= Math.min(total / 50, 4096 * 4096))
}

/**
 * Whether the file system of a folder is read-only: `ro`, or `emergency_ro` in new kernels, among its own options. Those of the
 * mount do not count: systemd often hides from an agent that it could write (ProtectSystem).
 */
async function isReadOnly(folder: string, probes: NeededProbes): Promise<boolean> {
  const mounts = await readTextOrEmpty('/proc/self/mountinfo', 16 * 1024 * 1024, probes)

  const found = mounts.split('\n').flatMap(line => {
    const [place = '', device = ''] = line.split(' - ')
    const point = place.split(' ')[4] ?? ''
    const isAbove = point === '/' || folder === point || folder.startsWith(`${point}/`)
    return point !== '' && isAbove ? [{ point, options: device.split(' ')[2]?.split(',') ?? [] }] : []
  })
  // Of several mounts at one place, the last one counts.
  const nearest = found.toReversed().toSorted((one, other) => other.point.length - one.point.length)[0]
  return nearest?.options.some(each => each === 'ro' || each === 'emergency_ro') === true
}
