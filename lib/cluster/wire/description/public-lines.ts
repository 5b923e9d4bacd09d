/** Lists the lines that keepalived reads, each with the part that cannot be a secret and so may leave the host. */

import { parseAddress } from '@lvs/host/addresses'
import { type LineMark, omission } from '@lvs/host/data'
import { findSecret, type ParsedSyntax, type Statement, textOf } from '@lvs/host/keepalived-conf'
import { hidePath } from '@lvs/plugin/text'

/** A line of keepalived.conf, with its whole value and the public part of it. */
export interface PublicLine {
  /** Empty for a line of a list, such as a VIP or a route. */
  readonly keyword: string
  /** The words after the keyword. They must not leave this host. */
  readonly whole: string
  /** The beginning of `whole` that may leave this host. */
  readonly shown: string
  readonly mark: LineMark
  readonly block?: readonly PublicLine[] | undefined
}

/** The number of characters of auth_pass that an advert contains. */
export const passwordLength = 8

/** The keywords and blocks in which any word, even a number, may be a secret. */
const secret = /^(?:authentication|auth_hmac|SSL|payload|require_reply|regex|digest|process|password)$/

/** The keywords whose value begins with the path of a file. Everything after the path may be a secret. */
const withPath =
  /^(?:misc_path|file|(?:\w+_)?script|notify(?!_priority)\w*|quorum_(?:up|down)|\w+_(?:dir|directory|file|fifo))$/

/** The keywords and lists whose values are names. Of all others, only numbers and addresses are shown. */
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

/** The blocks that both the VRRP process and the checker process read. */
const shared = /^(?:(?:vrrp_)?track_file|bfd_instance)$/

/** Lists the lines of all three processes of keepalived. A block that two of them read is listed once. */
export function listPublicLines({ parent, vrrp, checker }: ParsedSyntax['trees']): PublicLine[] {
  const statements = checker.statements.filter(({ keyword }) => !shared.test(keyword))
  return [...parent.statements, ...vrrp.statements, ...statements].flatMap(statement =>
    readStatement(statement, false),
  )
}

function readStatement({ keyword, words, raw, block }: Statement, isInSecret: boolean): PublicLine[] {
  if (block?.kind === 'skipped') return []
  const isSecret = isInSecret || secret.test(keyword)
  // The model has a checksum of the same characters of auth_pass, so a checksum of `whole` reveals nothing more.
  const whole =
    keyword === 'auth_pass' ? (words[1]?.text ?? '').slice(0, passwordLength) : textOf(words.slice(1))
  const lines = block?.statements.flatMap((statement): PublicLine[] => {
    if (block.kind === 'statements') return readStatement(statement, isSecret)
    const line: string = textOf(statement.words)
    return [
      {
        keyword: '',
        whole: line,
        shown: findPublic(keyword, line, statement.raw),
        mark: statement.words[0].mark,
      },
    ]
  })
  const shown: string = isSecret ? '' : findPublic(keyword, whole, raw)
  return [{ keyword, whole, shown, mark: words[0].mark, block: lines }]
}

/** Returns the beginning of a value that cannot be a secret. */
function findPublic(keyword: string, text: string, raw: string): string {
  if (keyword === 'path') return hidePath(text).replace(omission, '')
  if (withPath.test(keyword) && !withNames.has(keyword)) {
    const path = /^\/[\w./+-]{0,200}/.exec(text)?.[0] ?? ''
    return findSecret(`file ${path}`) === undefined ? path : ''
  }
  const isName = withNames.has(keyword) && /^[\w .:/[\]-]*$/.test(text)
  const isNumber = (each: string) => /^(?:[\d.-]+|on|off|true|false|yes|no)$/.test(each) || parseAddress(each)
  const isPlain = text.length <= 200 && (isName || text.split(' ').every(isNumber))
  return isPlain && findSecret(raw) === undefined ? text : ''
}
