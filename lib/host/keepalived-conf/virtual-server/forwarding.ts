import { quote } from '@lvs/plugin/text'
import type { Tunnel } from '#ipvs/tunnel.ts'
import type { BlockDraft } from '../keyword.ts'
import type { Method } from '../model.ts'
import { beginsComment, reportForeignComment } from '../syntax/foreign-comment.ts'
import type { Statement, Word } from '../tree.ts'
import { inBlock } from '../value.ts'
import { readUnsigned } from '../values/numbers.ts'
import type { ServerDraft, VirtualServerDraft } from './draft.ts'

const methods: readonly Method[] = ['NAT', 'DR', 'TUN']

type Forwarding = Pick<ServerDraft, 'method' | 'tunnel'>

/**
 * Returns the tunnel of a server, unless it is IPIP.
 * A server without a method inherits method and tunnel from its virtual server.
 */
export function tunnelOf(server: Forwarding, outer: Forwarding): { readonly tunnel?: Tunnel } {
  const { method, tunnel } = server.method === undefined ? outer : server
  return method === 'TUN' && tunnel !== undefined && tunnel.type !== 'ipip' ? { tunnel } : {}
}

/** Stores a forwarding method in a draft. Returns false if keepalived does not know it. */
export function takeMethod(
  draft: BlockDraft & Forwarding & Pick<VirtualServerDraft, 'hasUnknownMethod'>,
  { keyword, words: [, word, ...options] }: Statement,
): boolean {
  if (word === undefined) return false
  const method = methods.find(method => method === word.text)
  if (method === undefined) {
    const upper = word.text.toUpperCase()
    const hint = methods.some(method => method === upper)
      ? `Write ${upper} in capitals`
      : 'Write NAT, DR or TUN'
    const text = `${keyword} ${quote(word.text)} is unknown: keepalived uses ${draft.method ?? 'NAT'}${inBlock(draft)}`
    draft.report('unknown-forwarding', word.mark, text, hint)
    draft.hasUnknownMethod = true
    return false
  }
  draft.method = method
  const tunnel = readTunnel(options)
  if (typeof tunnel !== 'string') {
    draft.tunnel = tunnel
    return true
  }
  if (options[0] !== undefined && beginsComment(options[0].text)) {
    reportForeignComment(draft.report, options[0])
    return true
  }
  const text = `keepalived ignores what follows ${keyword} ${method}: ${tunnel}${inBlock(draft)}`
  draft.report('invalid-setting', options[0]?.mark, text, `Write ${method} alone, or correct what follows`)
  return true
}

/** Reads the words after the method, or returns their problem, like svr_forwarding_handler() of keepalived's check_parser.c. */
function readTunnel(options: readonly Word[]): Tunnel | string {
  let type: Tunnel['type'] = 'ipip'
  let port: number | undefined
  let checksum: Tunnel['checksum']
  for (let at = 0; at < options.length; at++) {
    const [option, value] = [options[at]?.text ?? '', options[at + 1]]
    if (option === 'type' || option === 'port') {
      if (value === undefined) return `${option} has no value`
      at++
      if (option === 'type') {
        if (value.text !== 'ipip' && value.text !== 'gue' && value.text !== 'gre')
          return `${quote(value.text)} is not ipip, gue or gre`
        type = value.text
      } else {
        const reading = readUnsigned(value, 1, 65_535)
        if (reading.value === undefined) return `port ${reading.problem}`
        port = reading.value
      }
    } else if (option === 'csum' || option === 'remcsum') checksum = option
    else if (option === 'nocsum') checksum = undefined
    else return `${quote(option)} is not type, port, nocsum, csum or remcsum`
  }
  if ((type === 'gue') !== (port !== undefined))
    return type === 'gue' ? 'gue needs a port' : `${type} takes no port`
  if (type === 'ipip' && checksum !== undefined) return `ipip takes no ${checksum}`
  return type === 'gre' && checksum === 'remcsum' ? 'gre takes no remcsum' : { type, port, checksum }
}
