/** `record.ts VERSION PROGRAM`, as root: adds the states that the built lvs-checks of a release gives for the corpus. */

import { resolve } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { type Entry, kinds, readEntries, storeStates } from './corpus.ts'
import { playCorpus } from './world.ts'

/** Plays only the entries that lack a state of this release. */
export async function recordCorpus(release: string, program: string): Promise<void> {
  const entries: Entry[] = readEntries().filter(({ states }) => states[release] === undefined)
  const played = await playCorpus(entries, resolve(program))
  const states = new Map(entries.map(({ text }, at) => [text, played[at]?.states ?? '-']))
  for (const kind of kinds) storeStates(kind, release, states)
  console.log(`The corpus has ${entries.length} new states of ${release}. Commit test/fixtures/corpus.`)
}

if (import.meta.main) {
  const usage: string = 'scripts/offline node test/releases/corpus/record.ts VERSION PATH/lvs-checks'
  const [release, program] = readOptions(usage, {}, 2).positionals
  if (release === undefined || program === undefined) {
    console.error(`Usage: ${usage}`)
    process.exit(2)
  }
  await recordCorpus(release, program)
}
