/** The application of the shop: `node application.cjs PORT...`. After SIGHUP, it follows the rules in /run/application.json. */
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { hostname } from 'node:os'

/** The first rule that matches a request decides about its answer. */
export interface Rule {
  /** A regular expression for the name of the website with the path, such as `shop.example.com/api/cart`. */
  readonly when: string
  readonly unlessHeader?: string
  /** The rule matches only this share of the requests. Default: 1. */
  readonly share?: number
  /** Default: 200. */
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  readonly bytes?: number
  readonly delayMs?: number
  /** The connection ends without an answer. */
  readonly crashes?: true
  /** The answer begins, but never ends. */
  readonly staysOpen?: true
}

const healthRule: Rule = { when: '/health$', bytes: 3 }
const usualRules: readonly Rule[] = [
  { when: '/api/', bytes: 400, delayMs: 60, headers: { 'content-type': 'application/json' } },
  { when: '/static/', bytes: 30_000, headers: { 'content-type': 'text/javascript' } },
  { when: '/upload$', bytes: 100, delayMs: 20 },
  { when: '^[^/]*/($|products/|posts/|account$)', bytes: 6000, delayMs: 15 },
]
const notFound: Rule = { when: '', status: 404 }

let sceneRules: readonly Rule[] = []

function matches({ when, unlessHeader, share = 1 }: Rule, { headers, url }: IncomingMessage): boolean {
  if (unlessHeader !== undefined && unlessHeader in headers) return false
  return new RegExp(when).test(`${headers.host ?? ''}${url}`) && Math.random() < share
}

function answer(request: IncomingMessage, response: ServerResponse): void {
  const rule: Rule =
    [healthRule, ...sceneRules, ...usualRules].find(each => matches(each, request)) ?? notFound
  const { status = 200, headers, bytes = 300, delayMs = 0 } = rule
  const send = (): void => {
    if (rule.crashes) return void request.socket.destroy()
    response.setHeader('x-served-by', `${hostname()}:${request.socket.localPort}`)
    if (rule.staysOpen) return void response.writeHead(status, headers).write('\n')
    response.writeHead(status, { 'content-type': 'text/html', 'content-length': bytes, ...headers })
    response.end(Buffer.alloc(bytes, 'Welcome to the shop. '))
  }
  request.resume().on('end', () => setTimeout(send, delayMs))
}

process.on('SIGHUP', () => {
  sceneRules = JSON.parse(readFileSync('/run/application.json', 'utf8'))
})

const starts: Promise<void>[] = process.argv.slice(2).map(port => {
  // An idle connection must outlive that of the proxy, or a healthy cluster would lose requests.
  const server = createServer({ keepAliveTimeout: 600_000, requireHostHeader: false }, answer)
  return new Promise(resolve => server.listen(Number(port), '0.0.0.0', resolve))
})
void Promise.all(starts).then(() => writeFileSync('/run/application.pid', `${process.pid}`))
