import { spawnSync } from 'node:child_process'
import { chmodSync, cpSync } from 'node:fs'
import { join } from 'node:path'
import { makeDirectory } from './temporary.ts'

/** A line for a journal, and its sender. */
export interface JournalLine {
  readonly identifier: string
  /** Facility and level, as for logger(1): `daemon.info`. */
  readonly priority?: string
  readonly text: string
  /** Default: 1. */
  readonly times?: number
}

/**
 * Writes these lines with the real journald, in a separate mount namespace. Only root may read the journal.
 * `using` removes it.
 */
export function writeJournal(lines: readonly JournalLine[]): { readonly path: string } & Disposable {
  const directory = makeDirectory()
  chmodSync(directory.path, 0o755)
  const path = join(directory.path, 'journal')
  const calls = lines.map(({ identifier, priority = 'daemon.info', text, times }) => {
    const logger = `logger --size 4096 -u /run/systemd/journal/dev-log -t ${word(identifier)} -p ${priority}`
    return times === undefined
      ? `${logger} -- ${word(text)}`
      : `yes ${word(text)} | head -n ${times} | ${logger}`
  })
  const script = [
    'set -e',
    'mount --make-rprivate /',
    'mount -t tmpfs tmpfs /run',
    'mkdir -p /run/systemd/journal /run/log/journal',
    '/lib/systemd/systemd-journald 2>/dev/null & journald=$!',
    'until [ -S /run/systemd/journal/dev-log ]; do kill -0 $journald; sleep 0.05; done',
    ...calls,
    `for i in $(seq 1200); do [ "$(journalctl -q -o cat SYSLOG_IDENTIFIER=${word(lines.at(-1)?.identifier ?? '')} | tail -n 1)" = ${word(lines.at(-1)?.text ?? '')} ] && break; sleep 0.05; done`,
    'kill $journald; wait $journald || true',
    `mkdir ${word(path)}`,
    `cp /run/log/journal/*/system.journal ${word(path)}`,
  ].join('\n')
  const { status, stderr } = spawnSync('unshare', ['--mount', 'sh', '-c', script], { encoding: 'utf8' })
  if (status !== 0) throw new Error(`journald did not write a journal: ${stderr}`)
  chmodSync(join(path, 'system.journal'), 0o640)
  return { path, [Symbol.dispose]: () => directory[Symbol.dispose]() }
}

/** Copies a journal to another path, where everybody may read it. */
export function openJournal(from: string, to: string): void {
  cpSync(from, to, { recursive: true })
  chmodSync(to, 0o755)
  chmodSync(join(to, 'system.journal'), 0o644)
}

function word(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`
}
