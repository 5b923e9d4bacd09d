import { expect, test } from 'vitest'
import { overload } from '../../lib/plugin/run/overload.ts'
import { noteStall } from '../../scripts/gate/stalls.ts'
import { need } from '../support/need.ts'
import { findBreak, readEntries } from './corpus/corpus.ts'
import { playCorpus } from './corpus/world.ts'

need(
  'root',
  'netns',
  'ipv6',
  'keepalived',
  'busybox',
  'ping',
  'arping',
  'ndisc6',
  'nrpe',
)('the corpus', () => {
  test('each call and each site file gives the state that the releases gave', {
    timeout: 400_000,
  }, async () => {
    const entries = readEntries()
    let played = await playCorpus(entries)
    if (played.some(({ outputs }) => outputs.join().includes(overload.text))) {
      noteStall(
        'a call of the corpus has measured that it got no processor, so the corpus is played once more',
      )
      played = await playCorpus(entries)
    }
    const breaks = entries.flatMap((entry, at) => {
      const { states = '', outputs = [] } = played[at] ?? {}
      const problem: string | undefined = findBreak(entry, { states, outputs })
      return problem === undefined ? [] : `${entry.text}\n${problem}\n${outputs.join('')}`
    })
    expect(breaks).toEqual([])
  })
})
