/** Reads the request of `option httpchk` (configuration.txt of HAProxy, chapter 4.2). */
import type { CheckRequest } from '../proxy/proxy.ts'
import { findValue, type Line, select } from './sections.ts'

/** undefined unless the agent can send the same request, and that changes nothing on a server. */
export function readHttpCheck(lines: readonly Line[]): CheckRequest | undefined {
  const option: Line | undefined = select(lines, 'option', 'httpchk').at(-1)
  const [send = [], ...more] = select(lines, 'http-check', 'send')
  const hasOwnConnection: boolean = select(lines, 'http-check', 'connect').some(({ length }) => length > 0)
  if (option === undefined || more.length > 0 || hasOwnConnection) return undefined
  const [usualMethod = 'OPTIONS', usualPath = '/', rest = 'HTTP/1.0', usualHost] =
    option.length === 1 ? [undefined, ...option] : option
  // Old files append headers to the version. splitLine() has removed the backslashes of their \r\n.
  const [, version, appendedHost] =
    /^HTTP\/(1\.[01])(?:rnHost: ?([\w.-]+))?$/i.exec(findValue(send, 'ver') ?? rest) ?? []
  const headers: Line[] = send.flatMap((word, at) => (word === 'hdr' ? [send.slice(at + 1, at + 3)] : []))
  const method: string = findValue(send, 'meth') ?? usualMethod
  const path: string = findValue(send, 'uri') ?? usualPath
  const host: string | undefined = headers[0]?.[1] ?? appendedHost ?? usualHost
  const isPlain: boolean =
    /^(?:GET|HEAD|OPTIONS)$/.test(method) &&
    /^\/[!-#%-~]*$/.test(path) &&
    /^[\w.:-]{0,100}$/.test(host ?? '') &&
    headers.every(([name]) => name?.toLowerCase() === 'host') &&
    !send.some(word => /^(?:uri-lf|body)/.test(word))
  return isPlain && (version === '1.0' || version === '1.1') ? { method, path, version, host } : undefined
}
