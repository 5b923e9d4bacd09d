import { type Step, write } from './cluster.ts'

/** Installs a certificate on the real servers of the TLS service, and waits until they use it. */
export function install(identity: string, servers: readonly ('r1' | 'r2')[] = ['r1', 'r2']): readonly Step[] {
  const run = `${write('/run/tls.pem', identity)}rm -f /run/serves
kill -HUP $(cat /run/service.pid)
until [ -e /run/serves ]; do sleep 0.1; done`
  return servers.map(on => ({ [on]: run }))
}
