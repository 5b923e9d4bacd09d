import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { spawnOn } from '../../support/hosts/host.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { makeWire, type Wire } from '../../support/wire.ts'
import { check } from './run-vip-service.ts'

/** Port 80 demands the PROXY protocol, and port 81 also HTTP/2. The page repeats the header. */
const config = `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(name => `${name}_temp_path ${name};`).join(' ')}
  server {
    listen [::]:80 ipv6only=off proxy_protocol;
    listen [::]:81 ipv6only=off proxy_protocol http2;
    return 200 "$server_protocol,$proxy_protocol_addr,$proxy_protocol_server_addr,$proxy_protocol_server_port.";
  }
}
`

need(
  'binaries',
  'root',
  'netns',
  'nginx',
)('nginx behind the PROXY protocol', () => {
  let wire: Wire
  let folder: ReturnType<typeof makeDirectory>
  let nginx: ChildProcess
  const ask = async (words: string) => (await check(words.split(' '), { inside: wire.here.enter })).verdict

  beforeAll(async () => {
    wire = await makeWire()
    folder = makeDirectory()
    const options = ['-p', folder.path, '-e', '/dev/null', '-c', folder.write('nginx.conf', config)]
    const program = findProgram('nginx') ?? 'nginx'
    nginx = spawnOn(wire.there, [program, ...options], { stdio: 'ignore' })
    await until(
      'nginx listens',
      async () => (await ask('--tcp -H 192.0.2.10 -p 80')) === 'OK 0' || undefined,
      50,
    )
  })
  afterAll(async () => {
    if (nginx.kill()) await once(nginx, 'exit')
    await wire[Symbol.asyncDispose]()
    folder[Symbol.dispose]()
  })

  test.each([
    ['-H 192.0.2.10 --haproxy-protocol', 'HTTP/1.1,192.0.2.1,192.0.2.10,80.'],
    ['-H 192.0.2.10 --proxy-protocol 2 --http-version 1.0', 'HTTP/1.0,192.0.2.1,192.0.2.10,80.'],
    ['-H 2001:db8::10 --haproxy-protocol', 'HTTP/1.1,2001:db8::1,2001:db8::10,80.'],
    ['-H 2001:db8::10 -p 81 --proxy-protocol 2 --http-version 2', 'HTTP/2.0,2001:db8::1,2001:db8::10,81.'],
  ])('%s', async (words, page) => {
    expect(await ask(`${words} -s ${page}`)).toBe('OK 0')
  })

  test('without the header, nginx does not answer', async () => {
    expect(await ask('-H 192.0.2.10')).toMatch(/^CRITICAL 2/)
  })
})
