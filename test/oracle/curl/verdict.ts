/** Decides whether a case must succeed. curl judges the transfer, and check_curl or check_tcp the options that curl lacks. */
import { runProgram } from '../../support/binary.ts'
import { searchesPage, type Transfer } from './curl.ts'
import { type Case, formatOptions } from './generate.ts'
import { asksHttp2, follows, type Options, sendsRequest } from './options.ts'
import type { RawResponse, RawServer } from './raw-server.ts'
import { convert } from './responses.ts'
import { addressesOf, type Listener, listenersOf, replayPort } from './sites.ts'

/** Returns why the case must fail, or undefined if it must succeed. */
export async function findFailure(
  given: Case,
  transfer: Transfer,
  raw: RawServer,
): Promise<string | undefined> {
  const { mode, options } = given
  if (transfer.error !== undefined) return transfer.error
  if (asksHttp2(options) && transfer.version !== '2') return `curl has used HTTP/${transfer.version}`
  const [min = 0, max = Infinity] = `${options.pagesize ?? 0}`.split(':').map(Number)
  if (transfer.bytes < min || transfer.bytes > max) return `curl has received ${transfer.bytes} bytes`
  raw.replay = makeReplay(given, transfer)
  const calls = [...listReplayCalls(given), ...listCertificateCalls(given)]
  if (mode === 'http' && !('expect' in options) && transfer.status >= 400) return `status ${transfer.status}`
  for (const [plugin = '', ...words] of calls) {
    const { exitCode, stdout } = await runProgram([`/usr/lib/nagios/plugins/${plugin}`, ...words], {
      cwd: process.cwd(),
      env: { LC_ALL: 'C.UTF-8' },
    })
    if (exitCode !== 0) return `${plugin}: ${stdout.split(/[|\n]/, 1)[0]}`
  }
  return undefined
}

/** The response that curl has received, without its framing and compression, and in UTF-8. */
function makeReplay({ responses, options }: Case, { head, body, status }: Transfer): RawResponse {
  const isPage = status < 300 || status >= 400

  const from = isPage && searchesPage(options) ? responses.at(-1)?.charset : undefined
  const page = options.method === 'HEAD' ? Buffer.of() : from ? convert(body, from, 'UTF-8') : body
  const headers = head
    .split(/\r?\n/)
    .flatMap(
      line => /^(date|last-modified|location|x-node|x-city): *(.*)/is.exec(line)?.slice(1).join(': ') ?? [],
    )
  const lines = [`HTTP/1.1 ${status} Reason`, ...headers, `Content-Length: ${page.length}`]
  return { head: `${lines.join('\r\n')}\r\n\r\n`, body: page.toString('latin1') }
}

function select(options: Options, ...names: string[]): string[] {
  return names.flatMap(name => formatOptions(name in options ? { [name]: options[name] ?? true } : {}))
}

function listReplayCalls({ mode, options }: Case): string[][] {
  const place = ['-H', '127.0.0.1', '-p', `${replayPort}`]
  const times = select(options, 'warning', 'critical')
  if (!sendsRequest(mode, options)) return []
  if (mode === 'tcp') {
    const words = select(options, 'escape', 'send', 'expect', 'all', 'quit', 'refuse', 'mismatch', 'maxbytes')
    return [['check_tcp', ...place, ...times, ...words, ...select(options, 'delay', 'jail')]]
  }
  const status = select(options, 'expect', ...(follows(options) ? [] : ['onredirect']))
  const names = ['string', 'header-string', 'linespan', 'regex', 'eregi', 'invert-regex', 'max-age']
  const calls = [[...status, ...times, ...select(options, ...names)]]
  if ('not-string' in options) calls.push([...status, '--invert-regex', '-r', `${options['not-string']}`])
  return calls.filter(words => words.length > 0).map(words => ['check_curl', ...place, ...words])
}

/** check_tcp reads the days from the same chain on a port of the raw server that demands nothing. */
function listCertificateCalls({ options, listener }: Case): string[][] {
  if (!('certificate' in options)) return []
  return [
    [
      'check_tcp',
      '-H',
      addressesOf('raw').vip,
      '-p',
      `${findPortOfChain(listener)}`,
      '-D',
      `${options.certificate}`,
    ],
  ]
}

function findPortOfChain({ chain }: Listener): number | undefined {
  return listenersOf('raw').findLast(listener => listener.chain === chain)?.port
}
