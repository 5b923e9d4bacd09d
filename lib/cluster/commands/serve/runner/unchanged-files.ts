import { FileChangeTracker } from '@lvs/host/files'
import type { ConfigFiles } from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import { sharedRoutes } from '#collect/share-routes.ts'
import { type Watched, watchConfig } from './watch-config.ts'

/** The maximum total size of the cached files, in bytes. The model of a configuration needs about 30 times more. */
const keptBytes = 2_000_000

/** Wraps the probes so that they read a file again only if it has changed. They also cache the contents of keepalived.conf. */
export function cacheFiles(probes: Probes): Probes {
  const files = new FileCache<Buffer>()
  const configs = new FileCache<ConfigFiles>()
  return {
    ...probes,
    readFile: (path, limit, piece) => {
      // Each check of a VIP reads these routing tables in /proc. Checks that start almost together share one read.
      if (sharedRoutes.files.includes(path)) {
        return files.recall(`${limit} ${path}`, async () => {
          const until = performance.now() + sharedRoutes.ms
          const read = await probes.readFile(path, limit, piece)
          if (!read.ok) return read
          const isCurrent = (): boolean => performance.now() < until
          return success({ value: read.value, bytes: read.value.length, isCurrent })
        })
      }
      // Files in /proc and /sys change without a new mtime.
      if (/^\/(?:proc|sys)\//.test(path)) return probes.readFile(path, limit, piece)
      return files.recall(`${limit} ${path}`, async () => {
        const stamps = new FileChangeTracker()
        const about = stamps.stat(path)
        const read = await probes.readFile(path, limit, piece)
        if (!read.ok) return read
        const bytes = read.value.length
        // `areOld` is false if the file has only just changed, so that a further change might not show in its timestamps.
        const isOrdinary = !(about instanceof Error) && about.size === bytes && stamps.areOld
        return success({ value: read.value, bytes, isCurrent: () => isOrdinary && stamps.areUnchanged() })
      })
    },
    configFiles: (path, configId, deadline, reader, owner) =>
      configs.recall(JSON.stringify([path, configId, reader, owner]), () =>
        watchConfig(path, configId, deadline, reader, owner),
      ),
  }
}

/** A cache that keeps the newest value, and as many older ones as fit into `keptBytes`. */
class FileCache<T> {
  readonly #kept = new Map<string, Watched<T>>()

  async recall(key: string, read: () => Promise<Outcome<Watched<T>>>): Promise<Outcome<T>> {
    const known = this.#kept.get(key)
    if (known?.isCurrent()) return success(known.value)
    this.#kept.delete(key)
    const found = await read()
    if (!found.ok) return found
    let capacity = keptBytes - found.value.bytes
    for (const [older, { bytes }] of [...this.#kept].reverse()) {
      // Each entry counts with a minimum size, because a short configuration may expand to a long one.
      capacity -= Math.max(bytes, keptBytes / 32)
      if (capacity < 0) this.#kept.delete(older)
    }
    this.#kept.set(key, found.value)
    return success(found.value.value)
  }
}
