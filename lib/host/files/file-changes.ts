import { type Stats, statSync } from 'node:fs'
import { codeOf } from '@lvs/plugin/text'
import { resolveForSyscall } from './process-root.ts'

/** Some file systems count whole seconds, so a second change within this time may leave no trace. */
const settledMs = 2_000

/** Records the state of files, to find out later whether they have changed. */
export class FileChangeTracker {
  /** True while all recorded files are older than `settledMs`. Otherwise `areUnchanged` may miss a further change. */
  areOld = true
  #stamps = new Map<string, string>()

  /** Returns the status of a file and records it. Call it before the file is read. */
  stat(path: string): Stats | Error {
    const about = statOf(path)
    if (!this.#stamps.has(path)) this.#stamps.set(path, stampOf(about))
    if (!(about instanceof Error) && Date.now() - about.ctimeMs < settledMs) this.areOld = false
    return about
  }

  areUnchanged(): boolean {
    return this.#stamps.entries().every(([path, stamp]) => stampOf(statOf(path)) === stamp)
  }
}

/** Returns the status of a file, or the error instead of throwing it. */
export function statOf(path: string): Stats | Error {
  try {
    return statSync(resolveForSyscall(path))
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error))
  }
}

function stampOf(about: Stats | Error): string {
  if (about instanceof Error) return codeOf(about)
  return [about.dev, about.ino, about.size, about.mode, about.mtimeMs, about.ctimeMs].join(' ')
}
