import type { RootKeywords } from '../keyword.ts'
import { bfdKeywords } from './bfd.ts'
import { globalKeywords } from './global.ts'
import { trackFileKeywords } from './track-file.ts'
import { virtualServerKeywords } from './virtual-server.ts'
import { vrrpKeywords } from './vrrp.ts'

/**
 * All keywords of keepalived 2.2.7 as Debian builds it, and later ones (`since`). test/oracle/keywords.system.test.ts
 * compares those of 2.2.7 with the program itself. The later ones are from keepalived's source and manual.
 */
export const rootKeywords: RootKeywords = {
  ...globalKeywords,
  ...virtualServerKeywords,
  ...vrrpKeywords,
  ...bfdKeywords,
  ...trackFileKeywords,
}
