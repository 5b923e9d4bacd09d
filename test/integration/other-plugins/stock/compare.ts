import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import { vi } from 'vitest'
import { runCheck } from '../../../../lib/cluster/registry.ts'
import { exitCodes, type State } from '../../../../lib/plugin/result/state.ts'
import { type Run, runBinary, runProgram } from '../../../support/binary.ts'
import { type Identity, makeIdentity } from '../../../support/certificate.ts'
import { type Lan, makeLan } from '../../../support/lan.ts'
import { listen } from '../../../support/servers.ts'
import { say, startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'

/** The host in the monitoring system. Each run replaces its addresses. */
export const host = { name: 'www.example.com', address: '192.0.2.99', address6: '2001:db8::99' } as const

/** The stock commands use the usual ports, so each condition of the services has an address of its own. */
const servers = { healthy: '127.0.32.1', broken: '127.0.32.2', stopped: '127.0.32.3' } as const

/** For ping: a host of the LAN, and addresses that no host has. */
const neighbours = [
  { address: '192.0.2.2', address6: '2001:db8::2' },
  { address: '192.0.2.98', address6: '2001:db8::98' },
] as const

/** The states for healthy, broken and stopped services, such as `OK CRITICAL CRITICAL`. Ping only has the first and the last. */
export interface Comparison {
  readonly theirs: string
  readonly ours: string
  /** The output of all runs, for a failed test. */
  readonly log: string
}

export interface Bench extends AsyncDisposable {
  /** Runs a command line with the real plugin that it names, and with our check instead. */
  compare(words: readonly string[]): Promise<Comparison>
}

type Answer = Pick<Run, 'exitCode' | 'stdout'>

export async function openBench(): Promise<Bench> {
  const stack = new AsyncDisposableStack()
  const authority: Identity = makeIdentity({
    name: 'Test authority',
    from: -1,
    until: 400,
    isAuthority: true,
  })
  vi.stubEnv('SSL_CERT_FILE', stack.use(makeDirectory()).write('ca.crt', authority.cert))
  stack.defer(() => void vi.unstubAllEnvs())
  await startServices(stack, servers.healthy, authority)
  await startServices(stack, servers.broken, authority)
  const lan: Lan = stack.use(await makeLan())
  // Many commands only differ in their names.
  const known = new Map<string, Promise<Comparison>>()
  return {
    compare: words => known.getOrInsertComputed(JSON.stringify(words), () => compare(words, lan)),
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  }
}

async function compare([plugin = '', ...words]: readonly string[], lan: Lan): Promise<Comparison> {
  const program = `/usr/lib/nagios/plugins/${plugin}`
  const fill = (address: string, address6: string = ''): string[] =>
    words.map(word => word.replace(host.address, address).replace(host.address6, address6))
  const ping = (argv: string[]): Promise<[Answer, Answer]> =>
    Promise.all([lan.m.run([program, ...argv]), runBinary('check_vip_ping', argv, { inside: lan.m.enter })])
  const mode: string[] = plugin === 'check_http' ? [] : [plugin.replace('check_', '--')]
  const ask = (argv: string[]): Promise<[Answer, Answer]> =>
    Promise.all([
      runProgram([program, ...argv]),
      runCheck(['check_vip_service', ...mode, ...argv], new AbortController().signal),
    ])
  const pairs: [Answer, Answer][] = await Promise.all(
    plugin === 'check_ping'
      ? neighbours.map(({ address, address6 }) => ping(fill(address, address6)))
      : Object.values(servers).map(address => ask(fill(address))),
  )
  return {
    theirs: pairs.map(([theirs]) => stateOf(theirs)).join(' '),
    ours: pairs.map(([, ours]) => stateOf(ours)).join(' '),
    log: [JSON.stringify(words), ...pairs.flat().map(({ stdout }) => stdout.trimEnd())].join('\n'),
  }
}

function stateOf({ exitCode }: Answer): State | undefined {
  return (Object.keys(exitCodes) as State[]).find(state => exitCodes[state] === exitCode)
}

/** The web, CUPS, a proxy, mail, and a UDP service on port 7000. */
async function startServices(stack: AsyncDisposableStack, address: string, issuer: Identity): Promise<void> {
  const isHealthy: boolean = address === servers.healthy
  const answer =
    (findStatus: (url: string, login?: string) => number): RequestListener =>
    ({ url = '', headers }, response) =>
      void response.writeHead(isHealthy ? findStatus(url, headers.authorization) : 503).end('Welcome\n')
  const web: RequestListener = answer((url, login) => {
    if (url === '/private') return login === `Basic ${btoa('monitor:s3cret')}` ? 200 : 401
    return url === '/' || url === '/health' ? 200 : 404
  })
  // As Squid does, it refuses a path without its site.
  const proxy: RequestListener = answer(url => (url === 'http://www.example.com/' ? 200 : 400))
  const certify = (...names: string[]): Identity =>
    makeIdentity({ name: host.name, names, from: -1, until: 365, issuer })
  const byPort = {
    80: createServer(web),
    443: createHttpsServer(certify(host.name, address), web),
    631: createServer(web),
    3128: createServer(proxy),
    8080: createServer(web),
    8443: createHttpsServer(certify(host.name), web),
  }
  for (const [port, server] of Object.entries(byPort))
    stack.use(await listen(server, { host: address, port: Number(port) }))
  stack.use(await startTcp(say(isHealthy ? '220 ready\r\n' : '554 full\r\n'), { host: address, port: 25 }))
  const udp: Socket = createSocket('udp4', (_, sender) =>
    udp.send(isHealthy ? 'pong' : 'full', sender.port, sender.address),
  )
  await once(stack.use(udp).bind(7000, address), 'listening')
}
