/** What a server block of nginx expects from a client. */
import type { Access } from '../tree.ts'
import { type Directive, select } from './directives.ts'

/** Only these options of `listen` matter. */
export const accessOptions: ReadonlySet<string> = new Set(['ssl', 'http2', 'proxy_protocol'])

/**
 * undefined unless the port speaks HTTP or TLS.
 * @param options those of all `listen` lines for this address and port: nginx applies them to each of its server blocks
 */
export function findAccess(
  { block: server = [] }: Directive,
  { block: outer = [], words: [module] }: Directive,
  options: ReadonlySet<string>,
): Omit<Access, 'service' | 'pages'> | undefined {
  const isOn = (key: string): boolean => (select(server, key)[0] ?? select(outer, key)[0])?.words[1] === 'on'
  const usesTls: boolean = options.has('ssl') || isOn('ssl')
  if (module !== 'http' && !usesTls && !isOn('ssl_preread')) return undefined
  const findObstacle = (): Access['obstacle'] => {
    if (usesTls && isOn('ssl_verify_client')) return 'client certificate'
    if ((usesTls && isOn('ssl_reject_handshake')) || dropsRequests(server)) return 'no answer'
    return !usesTls && options.has('http2') ? 'HTTP/2' : undefined
  }
  return {
    protocol: module !== 'http' ? 'tls' : usesTls ? 'https' : 'http',
    usesProxyHeader: options.has('proxy_protocol') || undefined,
    obstacle: findObstacle(),
  }
}

/** With `return 444`, nginx closes the connection. */
function dropsRequests(server: readonly Directive[]): boolean {
  const roots: Directive[] = select(server, 'location').filter(({ words }) => words.at(-1) === '/')
  const [root] = roots.length > 1 ? roots.filter(({ words }) => words[1] === '=') : roots
  const [first] = [...select(server, 'return'), ...select(root?.block ?? [], 'return')]
  return first?.words[1] === '444'
}
