/**
 * The keyword table of bfd_instance. `exitsWithout`: keepalived exits if the value is missing. `strict`: it refuses `100x`
 * instead of reading 100. A name after the range, such as `'ttl'`, is the field that stores the value.
 */

import {
  type BfdConfigDraft,
  closeSession,
  neighbour,
  openSession,
  type SessionDraft,
  source,
  weight,
} from '../bfd/session.ts'
import { exitsWithout, type Keyword, type Keywords, type RootKeywords } from '../keyword.ts'
import { block } from '../reader.ts'
import { milliseconds, onOff, signed, whole } from '../value.ts'

const hopLimit: Keyword<SessionDraft> = exitsWithout(whole(1, 255, 'ttl'), { strict: true })

/**
 * Keywords of a bfd_instance: init_bfd_keywords() of keepalived's bfd_parser.c.
 * The VRRP and the checker process know the same keywords, but only use `weight`, `vrrp` and `checker`.
 * If the name or the address of neighbor_ip is missing, keepalived crashes (SIGSEGV), even with -t.
 */
const session: Keywords<SessionDraft> = {
  source_ip: exitsWithout(source),
  neighbor_ip: exitsWithout(neighbour),
  neighbour_ip: exitsWithout(neighbour),
  min_rx: exitsWithout(milliseconds(1), { strict: true }),
  min_tx: exitsWithout(milliseconds(1), { strict: true }),
  idle_tx: exitsWithout(milliseconds(1000), { strict: true }),
  multiplier: exitsWithout(whole(1, 255), { strict: true }),
  passive: {},
  ttl: hopLimit,
  hoplimit: hopLimit,
  max_hops: exitsWithout(signed(-1, 255, 'hops'), { strict: true }),
  multihop: { since: '2.2.8', value: onOff() },
  weight: exitsWithout(weight),
  vrrp: {},
  checker: {},
}

export const bfdKeywords: RootKeywords<BfdConfigDraft> = {
  bfd_instance: {
    processes: ['vrrp', 'checker', 'bfd'],
    missing: 'exits',
    ...block(session, openSession, closeSession),
  },
}
