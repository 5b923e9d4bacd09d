import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

// lib/cluster/judge reads these phrases in the sentences of the checks. Its other tests replay recorded sentences, so they
// would not notice a new wording. If you change one, change its reader, and record the scenes of the lab again.

test.each([
  ['lvs-director', /it was stopped .+? ago/, 'sentence.ts'],
  ['lvs-director', /not shut down cleanly/, 'sentence.ts'],
  ['lvs-director', /this host/, 'sentence.ts'],
  ['lvs-director', /: clients /, 'diagnose.ts'],
  ['lvs-director', /: the kernel drops /, 'diagnose.ts'],
  ['lvs-director', /\d+ more instance/, 'reach.ts'],
  ['lvs-realserver', /this real server/, 'sentence.ts'],
  ['lvs-realserver', /this backup director/, 'sentence.ts'],
  ['lvs-realserver', /: clients /, 'diagnose.ts'],
  ['keepalived-config', /the other director/, 'sentence.ts'],
  ['keepalived-config', /\d+ more like/, 'reach.ts'],
  ['vip-conflict', /If it is the other director/, 'conclude.ts'],
  ['vip-service', /certificate.* expired/, 'incidents.ts'],
  ['vip-service', / of \d+ connections failed \(/, 'incidents.ts and consequences.ts'],
])('%s still prints %s, which %s reads', (check, phrase) => {
  expect(readFileSync(new URL(`../checks/${check}/wording.txt`, import.meta.url), 'utf8')).toMatch(phrase)
})
