import { expect, test } from 'vitest'
import { compare, type Discrepancy } from './compare.ts'
import { describeUnexplained } from './explain.ts'
import { readOurs } from './ours.ts'
import { replay } from './recording.ts'

/** `npm run record -- keepalived` has written their messages. CI runs only the version of Debian 12: see oracle.system.test.ts. */
const versions = [
  ['2.0.19', 100],
  ['2.1.5', 100],
  ['2.2.4', 100],
  ['2.2.8', 100],
  ['2.3.3', 1500],
  ['2.4.3', 1500],
] as const

test.each(versions)(
  'keepalived -t %s, recorded, and our reader report the same lines',
  { timeout: 180_000 },
  async (version, leastCases) => {
    using recording = replay(version)
    const found: Discrepancy[] = []
    for (const each of recording.cases) {
      const judged = await recording.judge(each)
      found.push(...compare(each, judged, readOurs(judged.folder, each.main, version)))
    }
    expect(recording.cases.length).toBeGreaterThan(leastCases)
    expect(describeUnexplained(found, version)).toEqual([])
  },
)
