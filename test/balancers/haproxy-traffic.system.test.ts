import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { createServer, get } from 'node:http'
import { expect, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { reader } from '../../lib/balancers/haproxy/reader.ts'
import type { RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { sumBuckets } from '../../lib/balancers/traffic/traffic.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { within } from '../support/deadline.ts'
import { need } from '../support/need.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { makeDirectory } from '../support/temporary.ts'
import { until } from '../support/until.ts'

/** Both servers are the same program. A header tells it which one HAProxy has chosen. */
const formatConfig = (folder: string): string => `global
  stats socket ${folder}/stats
  log stdout format rfc3164 local0
  log-send-hostname lb1
listen shop
  mode http
  log global
  option httplog
  timeout connect 60s
  timeout client 60s
  timeout server 60s
  bind ${folder}/shop
  http-request deny deny_status 503 if { path /closed }
  http-send-name-header x-server
  server app1 ${folder}/app
  server app2 ${folder}/app
`

need('haproxy')('the real HAProxy', () => {
  test('shows which server answers 500, but not its own deliberate errors', async () => {
    using folder = makeDirectory()
    await using app = createServer(({ headers }, response) => {
      response.writeHead(headers['x-server'] === 'app2' ? 500 : 200).end()
    })
    await once(app.listen(`${folder.path}/app`), 'listening')
    const text: string = formatConfig(folder.path)
    const log: string = folder.write('log', '')
    const output: number = openSync(log, 'a')
    const loaded: number = Date.now()
    using child = spawn(
      findProgram('haproxy') ?? 'haproxy',
      ['-db', '-f', folder.write('haproxy.cfg', text)],
      {
        stdio: ['ignore', output, 'ignore'],
      },
    )
    closeSync(output)
    const socketPath: string = `${folder.path}/shop`
    const ask = async (path: string): Promise<void> => {
      const [response] = await once(get({ socketPath, path, agent: false }), 'response')
      await once(response.resume(), 'end')
    }
    await until(
      'HAProxy listens',
      () =>
        ask('/closed').then(
          () => true,
          () => undefined,
        ),
      60,
    )
    for (let at = 0; at < 40; at++) await ask(at % 4 === 0 ? '/closed' : '/')

    const config = parseHaproxyConfig(text)
    const proxy = { words: [], loaded, started: 1, worker: child.pid } as unknown as RunningProxy
    const observe = async (path: string) => {
      const probes: Probes = {
        ...realProbes,
        store: makeStateDirectory(),
        readFileEnd: (_, bytes) => realProbes.readFileEnd(path, bytes),
      }
      const request = { proxy, config, pools: config.pools, services: [], isEdited: false }
      const { pools } = await within(60, deadline => reader.observe(request, probes, deadline))
      return pools[0]?.servers.flatMap(({ traffic = [] }) =>
        traffic.map(({ source, buckets }) => ({ source, ...sumBuckets(buckets) })),
      )
    }
    expect(await Promise.all([observe(log), observe(`${folder.path}/missing`)])).toMatchObject([
      [
        { source: 'log', requests: 15, failed: 0 },
        { source: 'log', requests: 15, failed: 15, failure: { kind: 'status', code: 500 } },
      ],
      [
        { source: 'counters', requests: 15, failed: 0 },
        { source: 'counters', requests: 15, failed: 15, failure: { kind: 'status' } },
      ],
    ])
  })
})
