import { closeSync, fstatSync, ftruncateSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs'
import { messageEnd, parseJob } from './job.ts'

const compactBytes = 256_000

/**
 * Records the jobs of one connection that have no response yet, for the process that takes over after a crash.
 * The file contains their messages, `done=ID,ID` and `next=ID`.
 * It is unlinked, because a command line may contain a password.
 */
export class OpenJobs {
  readonly descriptor: number
  /** The message of each open job. */
  readonly open = new Map<number, string>()
  /** Nagios numbers the jobs of a connection from 0. */
  nextId = 0
  #notes = ''
  #bytes = 0
  #limit = compactBytes

  static create(path: string): OpenJobs {
    const descriptor = openSync(path, 'ax+', 0o600)
    unlinkSync(path)
    return new OpenJobs(descriptor)
  }

  /** Loads the jobs that the file already contains. */
  constructor(descriptor: number) {
    this.descriptor = descriptor
    const bytes = Buffer.alloc(fstatSync(descriptor).size)
    readSync(descriptor, bytes, { position: 0 })
    for (const message of bytes.toString().split(messageEnd).slice(0, -1)) {
      const job = parseJob(message)
      if (job !== undefined) this.add(job.id, message)
      else if (message.startsWith('next=')) this.nextId = Number(message.slice(5))
      else this.remove(message.slice(5).split(',').map(Number))
    }
    this.#notes = ''
  }

  add(id: number, message: string): void {
    this.open.set(id, message)
    this.nextId = id + 1
    this.#notes += message + messageEnd
  }

  remove(ids: readonly number[]): void {
    for (const id of ids) this.open.delete(id)
    this.#notes += `done=${ids.join()}${messageEnd}`
  }

  save(): void {
    try {
      if (this.#bytes > this.#limit) this.#compact()
      this.#bytes += writeSync(this.descriptor, this.#notes)
    } catch {
      // On a full disk the checks go on, but a crash would lose some.
    }
    this.#notes = ''
  }

  [Symbol.dispose](): void {
    closeSync(this.descriptor)
  }

  #compact(): void {
    this.#notes = [...this.open.values(), `next=${this.nextId}`, ''].join(messageEnd)
    this.#limit = compactBytes + 2 * this.#notes.length
    this.#bytes = 0
    ftruncateSync(this.descriptor)
  }
}
