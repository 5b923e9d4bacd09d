/** Translates a case into a call of curl. This file uses no code of the check. */
import { readFileSync, rmSync } from 'node:fs'
import { isIP } from 'node:net'
import { domainToASCII } from 'node:url'
import { runProgram } from '../../support/binary.ts'
import type { Case } from './generate.ts'
import { asksHttp2, files, follows, type Options, usesProxyHeader, variables } from './options.ts'
import { anyCipher, bracket } from './sites.ts'

export interface Transfer {
  /** The message of curl, if it has failed. */
  readonly error?: string
  readonly status: number
  readonly version: string
  /** The size of the last body before decompression. */
  readonly bytes: number
  /** The status line and the headers of the last response, with one character for each byte. */
  readonly head: string
  readonly body: Buffer
  readonly words: readonly string[]
}

/** Lets curl send the request of a case to this address. */
export async function runCurl(given: Case, address: string): Promise<Transfer> {
  const words = [...choosePlace(given, address), ...chooseTls(given.options), ...chooseRequest(given)]
  const output = ['-o', 'body.out', '-D', 'head.out', '-w', '%{http_code} %{http_version} %{size_download}']
  for (const file of ['body.out', 'head.out']) rmSync(file, { force: true })
  const { exitCode, stdout, stderr } = await runProgram(['curl', '-qsSg', '-m', '20', ...output, ...words], {
    cwd: process.cwd(),
    env: { LC_ALL: 'C.UTF-8' },
  })
  const [status, version = '', bytes] = stdout.split(' ')
  const heads = readOutput('head.out').toString('latin1')
  return {
    error: exitCode === 0 ? undefined : stderr.split('\n', 1)[0],
    status: Number(status),
    version,
    bytes: Number(bytes),
    head: heads.slice(Math.max(0, heads.toUpperCase().lastIndexOf('\nHTTP/') + 1)),
    body: readOutput('body.out'),
    words,
  }
}

function readOutput(file: string): Buffer {
  return readFileSync(file, { flag: 'a+' })
}

function choosePlace({ mode, host, namedPort, listener, options }: Case, address: string): string[] {
  const serverName = options[mode === 'tcp' ? 'sni' : 'server-name']
  const name = bracket(`${serverName ?? host}`)
  const to = bracket(address)
  const words = [`${'ssl' in options ? 'https' : 'http'}://${name}:${namedPort}/`]
  if (mode === 'http') {
    const query = 'query-file' in options ? [files[`${options['query-file']}`]] : []
    // curl encodes a path, but not a query. HAProxy refuses such bytes, so browsers encode both.
    const path = `${options.url ?? '/'}`.replace(/(?<=\?.*)\P{ASCII}+/gu, encodeURI)
    const target = [path, ...query].join(path.includes('?') ? '&' : '?')
    if (path.startsWith('/')) words[0] += target.slice(1)
    else words.push('--request-target', target)
    if (path.includes('..')) words.push('--path-as-is')
  }
  if (options.onredirect === 'stickyport') return [...words, '--connect-to', `::${to}:${listener.port}`]
  const header = /^Host: (.*)/.exec(`${options.header}`)?.[1]
  // The name in a Host header is a name of the site too.
  for (const each of [`${serverName ?? host}`, header ?? []].flat().flatMap(listSpellings)) {
    if (namedPort !== listener.port) words.push('--connect-to', `${each}:${namedPort}:${to}:${listener.port}`)
    // --resolve does not apply to an address.
    if (/^[\d[]/.test(each)) words.push('--connect-to', `${each}::${to}:`)
    else
      for (const port of new Set([namedPort, 80, 8080, 443, 8443]))
        words.push('--resolve', `${each}:${port}:${to}`)
  }
  return options.onredirect === 'sticky' ? [...words, '--connect-to', `::${to}:`] : words
}

function listSpellings(host: string): string[] {
  const name = domainToASCII(host).replace(/\.$/, '')
  return isIP(host) === 0 ? [name, `${name}.`] : [bracket(host)]
}

function chooseTls(options: Options): string[] {
  const words: string[] = ['--capath', 'no-roots', '--cacert', `${options['ca-cert'] ?? 'root.pem'}`]
  if (typeof options.ssl === 'string') {
    const version = /^1\.[123]/.exec(options.ssl)?.[0] ?? '1.0'
    words.push(`--tlsv${version}`, '--tls-max', options.ssl.endsWith('+') ? '1.3' : version)
    if (Number(version) < 1.2) words.push('--ciphers', anyCipher)
  }
  if ('no-verify' in options) words.push('--insecure')
  const named = { 'client-cert': '--cert', 'private-key': '--key' }
  for (const [ours, theirs] of Object.entries(named))
    if (ours in options) words.push(theirs, `${options[ours]}`)
  if (usesProxyHeader(options)) words.push('--haproxy-protocol')
  if ('use-ipv4' in options) words.push('-4')
  if ('use-ipv6' in options) words.push('-6')
  return words
}

function chooseRequest(given: Case): string[] {
  const { mode, options } = given
  if (mode === 'tcp') {
    const headers = ['Host: shop.example.com', 'Accept:', 'User-Agent:'].flatMap(header => ['-H', header])
    return ['--http1.0', '--no-alpn', '--request-target', '/tcp', ...headers]
  }
  const { method, post, useragent = 'check_vip_service (nagios-plugins-lvs)' } = options
  const words = ['-A', `${useragent}`, ...listHeaders(given).flatMap(header => ['-H', header])]
  if (asksHttp2(options)) words.push('ssl' in options ? '--http2' : '--http2-prior-knowledge')
  else words.push(`--http${options['http-version'] ?? '1.1'}`)
  // nginx refuses the name of HTTP/1.0 in ALPN, which this curl sends.
  if (options['http-version'] === '1.0') words.push('--no-alpn')
  if (post !== undefined) words.push('--data-raw', `${post}`)
  if (method === 'HEAD') words.push('--head')
  else if (method !== undefined && (method !== 'POST' || post === undefined)) words.push('-X', `${method}`)
  const basic =
    options.authorization ?? files[`${options['auth-file']}`] ?? variables[`${options['auth-env']}`]
  const bearer = files[`${options['bearer-file']}`] ?? variables[`${options['bearer-env']}`]
  if (basic !== undefined) words.push('--user', `${basic}`)
  if (bearer !== undefined) words.push('--oauth2-bearer', bearer)
  if (follows(options))
    words.push('-L', '--proto-redir', '=http,https', '--max-redirs', `${options['max-redirs'] ?? 15}`)
  if (searchesPage(options)) words.push('--compressed')
  return words
}

function listHeaders({ host, namedPort, options }: Case): string[] {
  const { header = '', 'proxy-authorization': proxy, 'content-type': type } = options
  const authority = `${bracket(domainToASCII(host) || host)}:${namedPort}`.replace(/:443$/, '')
  const headers = [
    header,
    // --compressed would add it.
    !`${header}`.startsWith('Accept-Encoding') && 'Accept-Encoding:',
    'server-name' in options && !`${header}`.startsWith('Host') && `Host: ${authority}`,
    proxy && `Proxy-Authorization: Basic ${Buffer.from(`${proxy}`).toString('base64')}`,
    type && `Content-Type: ${type}`,
  ]
  return headers.filter(each => typeof each === 'string' && each !== '') as string[]
}

export function searchesPage(options: Options): boolean {
  return ['string', 'not-string', 'regex', 'eregi'].some(name => name in options)
}
