import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { makeDirectory } from '../../support/temporary.ts'

export interface Contents {
  /** By their paths. A text that begins with `#!` is executable, `-> PATH` is a link, and `closed` is only for root. */
  readonly files: Readonly<Record<string, string>>
  /** The output of programs, by the beginning of their command lines. Other programs are not installed. */
  readonly programs?: Readonly<Record<string, string>>
}

/** A host that only consists of files in a temporary folder. It starts no program. */
export function makeFileHost({
  files,
  programs = {},
}: Contents): Disposable & { readonly root: string; readonly probes: Probes } {
  const folder = makeDirectory()
  const inside = (path: string): string => join(folder.path, path)
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(inside(path)), { recursive: true })
    if (text.startsWith('-> ')) symlinkSync(text.slice(3), inside(path))
    else writeFileSync(inside(path), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 })
  }
  const refuse = (path: string) =>
    files[path] === 'closed' ? failure('denied', `cannot read '${path}': permission denied`) : undefined
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not installed')),
    readFile: async (path, limit) => refuse(path) ?? realProbes.readFile(inside(path), limit),
    readFileStart: async (path, bytes) => refuse(path) ?? realProbes.readFileStart(inside(path), bytes),
    listDirectory: (path, limit) => realProbes.listDirectory(inside(path), limit),
    describeFile: path => realProbes.describeFile(inside(path)),
    configFiles: (path, id, deadline) => realProbes.configFiles(inside(path), id, deadline, '2.2.7'),
    command: async (program, argv) => {
      const [, stdout] =
        Object.entries(programs).find(([start]) => [program, ...argv].join(' ').startsWith(start)) ?? []
      if (stdout === undefined) return failure('missing', `${program} is not installed`)
      return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
    },
  }
  return { root: folder.path, probes, [Symbol.dispose]: () => folder[Symbol.dispose]() }
}
