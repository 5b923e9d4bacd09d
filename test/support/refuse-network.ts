import { expect } from 'vitest'
import { explainRefusal, hasNetwork } from './offline.ts'

// The tests of `npm test` only use the loopback. Those of the other tiers may ping any address, so their files do not even load.
if (/\.(?:system|lab|slow)\.test\.ts$/.test(expect.getState().testPath ?? '') && hasNetwork())
  throw new Error(explainRefusal('scripts/offline has failed'))
