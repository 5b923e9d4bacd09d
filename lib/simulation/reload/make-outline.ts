/** The outline of a parsed file, without its secrets. */

import { parseAddress } from '../../core/address.ts'
import { findSecret } from '../../parsers/keepalived/file/secrets.ts'
import type { Parsed } from '../../parsers/keepalived/parse.ts'
import type { Statement } from '../../parsers/keepalived/tree.ts'
import { makeChecksum, passwordLength } from '../../parsers/keepalived/without-secrets.ts'
import type { Entry, Outline } from './outline.ts'

/** Any word after these keywords, or in these blocks, may be a secret. So may a number. */
const secret = /^(?:authentication|auth_hmac|SSL|payload|require_reply|regex|digest|process|password)$/

/** These begin with a path. All that follows it may be a secret. */
const withPath =
  /^(?:path|misc_path|file|(?:\w+_)?script|notify(?!_priority)\w*|quorum_(?:up|down)|\w+_(?:dir|directory|file|fifo))$/

/** The values of these keywords are names, and so are the lines of these lists. Of all others, only numbers and addresses are shown. */
const withNames: ReadonlySet<string> = new Set(
  `vrrp_instance vrrp_sync_group vrrp_script vrrp_track_process vrrp_track_file track_file track_group bfd_instance
  virtual_server virtual_server_group real_server group track_script track_interface track_process track_bfd interfaces
  virtual_ipaddress virtual_ipaddress_excluded virtual_routes virtual_rules static_ipaddress static_routes static_rules
  unicast_peer interface default_interface bind_if use_vmac use_ipvlan vrf state weight router_id instance net_namespace
  net_namespace_ipvs nftables nftables_ipvs vrrp_iptables lvs_sync_daemon lvs_timeouts lb_algo lvs_sched lb_kind lvs_method
  sorry_server_lvs_method protocol ip_family persistence_engine virtualhost script_user user type`.split(
    /\s+/,
  ),
)

/** Both the VRRP process and the checker process read these blocks. */
const shared = /^(?:(?:vrrp_)?track_file|bfd_instance)$/

type Digest = (secret: string) => string

/** @param digest an outline that stays on this host can have an exact one */
export function makeOutline(
  { parent, vrrp, checker }: Parsed['trees'],
  digest: Digest = makeChecksum,
): Outline {
  const own = checker.statements.filter(({ keyword }) => !shared.test(keyword))
  return [...parent.statements, ...vrrp.statements, ...own].flatMap(each =>
    outlineStatement(each, false, digest),
  )
}

function outlineStatement(
  { keyword, words, raw, block }: Statement,
  isInSecret: boolean,
  digest: Digest,
): Entry[] {
  if (block?.kind === 'skipped') return []
  const isSecret = isInSecret || secret.test(keyword)
  const value = words.slice(1).map(({ text }) => text)
  // The model has the checksum of the same characters, so this one reveals nothing more.
  const text = keyword === 'auth_pass' ? (value[0] ?? '').slice(0, passwordLength) : value.join(' ')
  const [shown, checksum] = hideRest(text, isSecret ? '' : findPublic(keyword, text, raw), digest)
  if (block === undefined) return [[keyword, shown, checksum]]
  const entries = block.statements.flatMap((each): Entry[] => {
    if (block.kind === 'statements') return outlineStatement(each, isSecret, digest)
    const line = each.words.map(({ text }) => text).join(' ')
    return [['', ...hideRest(line, findPublic(keyword, line, each.raw), digest)]]
  })
  return [[keyword, shown, checksum, entries]]
}

/** The beginning of a value that cannot be a secret. */
function findPublic(keyword: string, text: string, raw: string): string {
  if (withPath.test(keyword) && !withNames.has(keyword)) {
    const path = /^\/[\w./+-]{0,200}/.exec(text)?.[0] ?? ''
    return findSecret(`path ${path}`) === undefined ? path : ''
  }
  const isName = withNames.has(keyword) && /^[\w .:/[\]-]*$/.test(text)
  const isNumber = (each: string) => /^(?:[\d.-]+|on|off|true|false|yes|no)$/.test(each) || parseAddress(each)
  const isPlain = text.length <= 200 && (isName || text.split(' ').every(isNumber))
  return isPlain && findSecret(raw) === undefined ? text : ''
}

function hideRest(text: string, shown: string, digest: Digest): [shown: string, checksum: string] {
  return [shown, text === shown ? '' : digest(text)]
}
