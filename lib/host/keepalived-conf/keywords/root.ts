import type { RootKeywords } from '../keyword.ts'
import { bfdKeywords } from './bfd.ts'
import { globalKeywords } from './global.ts'
import { trackFileKeywords } from './track-file.ts'
import { virtualServerKeywords } from './virtual-server.ts'
import { vrrpKeywords } from './vrrp.ts'

/**
 * All keywords of keepalived as Debian builds it. `since` is from the source of each release. test/oracle/keywords.slow.test.ts
 * compares them with 2.2.7 itself, and test/oracle/recorded.slow.test.ts with recordings of other versions.
 */
export const rootKeywords: RootKeywords = {
  ...globalKeywords,
  ...virtualServerKeywords,
  ...vrrpKeywords,
  ...bfdKeywords,
  ...trackFileKeywords,
}
