/** The monitoring host repeats its requests to real servers on the loopback. */
import { once } from 'node:events'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { failure } from '../../lib/host/probes/outcome.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { loadCall } from '../../lib/plugin/run/call.ts'
import { examine } from '../../lib/plugin/run/run.ts'
import { AbortableSignal } from '../../lib/plugin/run/signal.ts'
import { makeStateDirectory } from '../support/probes.ts'

const writeConfig = (port: number): string => `virtual_server 127.0.0.10 ${port} {
  lb_algo rr
  lb_kind DR
  protocol TCP
${[21, 22].map(last => `  real_server 127.0.0.${last} ${port} {\n    weight 1\n  }\n`).join('')}}
`

/** @param slow so many answers of 127.0.0.22 take 3 s. Returns the timings of one look. */
async function lookWith(slow: number): Promise<Record<string, readonly [requests: number, isSlow: boolean]>> {
  let left: number = slow
  const server: Server = createServer(({ socket }, response) => {
    const isSlow: boolean = socket.localAddress === '127.0.0.22' && left-- > 0
    setTimeout(() => response.end('ok'), isSlow ? 3_000 : 0)
  })
  await using _ = server
  await once(server.listen(0, '0.0.0.0'), 'listening')
  const { port } = server.address() as AddressInfo
  using folder = mkdtempDisposableSync(join(tmpdir(), 'slow-servers-'))
  const site: string = join(folder.path, 'shop.yaml')
  writeFileSync(join(folder.path, 'lvs1.conf'), writeConfig(port))
  writeFileSync(
    site,
    `cluster: shop
directors: [{ name: lvs1, address: 127.0.0.2, config: lvs1.conf }]
services: { "127.0.0.10:${port}": { check: http } }
`,
  )
  const probes = {
    ...realProbes,
    store: makeStateDirectory(new Map()),
    command: async () => failure('missing', 'no program'),
  }
  const call = await loadCall(check, ['--site', site, '-t', '60'], probes)
  if ('exitCode' in call) throw new Error(call.stdout)
  const {
    snapshot: { timings = [] },
  } = (await examine(call, new AbortableSignal(), { probes, colour: false })).facts as { snapshot: Snapshot }
  return Object.fromEntries(
    timings.map(({ server, traffic }) => {
      const { requests = 0, ms = 0 } = traffic[0]?.buckets[0] ?? {}
      // The check subtracts the time in which it had no processor, so a busy machine shortens the 3 s.
      return [server.split(':')[0], [requests, ms >= 1_500]]
    }),
  )
}

test.concurrent('a real server is slow after three slow answers', { timeout: 60_000 }, async () => {
  expect(await lookWith(3)).toEqual({ '127.0.0.21': [3, false], '127.0.0.22': [3, true] })
})

test.concurrent('one pause does not make it slow', { timeout: 60_000 }, async () => {
  expect(await lookWith(1)).toEqual({ '127.0.0.21': [3, false], '127.0.0.22': [3, false] })
})
