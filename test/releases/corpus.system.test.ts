import { expect, test } from 'vitest'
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
    const played = await playCorpus(entries)
    const breaks = entries.flatMap((entry, at) => {
      const { states = '', outputs = [] } = played[at] ?? {}
      const problem: string | undefined = findBreak(entry, { states, outputs })
      return problem === undefined ? [] : `${entry.text}\n${problem}\n${outputs.join('')}`
    })
    expect(breaks).toEqual([])
  })
})
