import type { Diagnostic } from '../../lib/host/keepalived-conf/diagnostic.ts'
import { parse } from '../../lib/host/keepalived-conf/parse.ts'
import {
  readVirtualServers,
  type VirtualServers,
} from '../../lib/host/keepalived-conf/virtual-server/virtual-servers.ts'
import { sourcesOf } from './config-sources.ts'

/** The virtual servers that keepalived's checker reads from a text. The diagnostics of the parser come first. */
export function readText(text: string, nftablesIpvsStart?: number, version = '2.2.7'): VirtualServers {
  const { trees, diagnostics } = parse(sourcesOf(text), { configId: 'director', version })
  const made = readVirtualServers(trees.checker, { nftablesIpvsStart, scriptSecurity: false, version })
  return { ...made, diagnostics: [...diagnostics, ...made.diagnostics] }
}

/** `rule@line`, in the order of the lines. */
export function shortly(diagnostics: readonly Diagnostic[]): string[] {
  return diagnostics
    .map(({ rule, mark }) => ({ rule, line: mark?.line ?? 0 }))
    .sort((a, b) => a.line - b.line || (a.rule < b.rule ? -1 : 1))
    .map(({ rule, line }) => `${rule}@${line}`)
}

/** Three settings that every virtual server needs. */
export const plain = 'lb_algo rr\n lb_kind NAT\n protocol TCP'

/** A real server with a health check. */
export const checked = 'real_server 192.0.2.21 80 {\n TCP_CHECK {\n }\n}'
