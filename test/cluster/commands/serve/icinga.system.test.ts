import { once } from 'node:events'
import { globSync, mkdirSync, statSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { freePort, readOrNothing } from '../../../integration/monitoring-systems/daemon.ts'
import { startServe } from '../../../integration/monitoring-systems/serve.ts'
import { makeIdentity } from '../../../support/certificate.ts'
import { need } from '../../../support/need.ts'
import { behaviours, startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'

/** Icinga signs only with RSA. */
const authority = makeIdentity({ name: 'Icinga CA', from: -1, until: 30, isAuthority: true, isRsa: true })

/** Asks as the CheckCommand ifw-api does. */
async function ask(port: number, password: string | undefined, command: string, body: unknown) {
  const trust = { ca: authority.cert, servername: 'lvs-checks' }
  const path = `/v1/checker?command=${command}`
  const sent = request({
    host: '127.0.0.1',
    port,
    method: 'POST',
    path,
    auth: `icinga:${password}`,
    ...trust,
  })
  const [response] = (await once(sent.end(JSON.stringify(body)), 'response')) as [IncomingMessage]
  return { status: response.statusCode, ...Object(await json(response))[command] }
}

async function startWithAuthority() {
  using data = makeDirectory()
  mkdirSync(join(data.path, 'ca'))
  data.write('ca/ca.key', authority.key)
  data.write('ca/ca.crt', authority.cert)
  const port = await freePort()
  return { ...(await startServe({ icinga: data.path, words: ['--port', String(port)] })), port }
}

need(
  'icinga2',
  'openssl',
  'binaries',
)('lvs-checks serve for Icinga 2', () => {
  test('answers those who know the password, with a certificate of the CA', async () => {
    await using server = await startTcp(behaviours.banner)
    await using serve = await startWithAuthority()
    const body = {
      '--tcp': true,
      '-H': '127.0.0.1',
      '-p': String(server.port),
      '--realserver': ['127.0.0.1', '127.0.0.2'],
    }
    expect(await ask(serve.port, serve.password(), 'check_vip_service', body)).toEqual({
      status: 200,
      exitcode: 1,
      checkresult: expect.stringMatching(/^VIP SERVICE WARNING - .*127\.0\.0\.2.*\n/),
      perfdata: [expect.stringMatching(/^time=/)],
    })

    // The answer may come before this process has accepted both connections.
    await until('both connections', () => server.connections === 2 || undefined)
    expect(await ask(serve.port, 'guess', 'check_vip_service', body)).toMatchObject({
      status: 401,
      exitcode: 3,
    })
    expect(server.connections).toBe(2)
    const commandLines = globSync('/proc/[0-9]*/cmdline').map(readOrNothing)
    expect(commandLines.join()).not.toContain(serve.password())
    expect(statSync(join(serve.folder, 'icinga')).mode & 0o077).toBe(0)
    expect(await ask(serve.port, serve.password(), 'check_vip_ping', [])).toMatchObject({
      status: 400,
      exitcode: 3,
    })
    const large = { '-H': 'a'.repeat(200_000) }
    expect(await ask(serve.port, serve.password(), 'check_vip_ping', large)).toMatchObject({ status: 400 })
    expect((await ask(serve.port, serve.password(), 'install', {})).checkresult).toMatch(
      /^LVS UNKNOWN - unknown check/,
    )
  })

  test('uses the certificate of the administrator, and answers a running check before it ends', async () => {
    using folder = makeDirectory()
    const { key, cert } = makeIdentity({
      name: 'lvs-checks',
      names: ['lvs-checks'],
      from: -1,
      until: 30,
      issuer: authority,
    })
    const port = await freePort()
    const words = [
      '--port',
      String(port),
      '--key',
      folder.write('key', key),
      '--cert',
      folder.write('cert', cert),
    ]
    await using serve = await startServe({ icinga: folder.path, words })
    const mayAnswer = Promise.withResolvers<void>()
    await using slow = await startTcp(socket => mayAnswer.promise.then(() => socket.end('220 hello\n')))
    const body = { '--tcp': true, '-H': '127.0.0.1', '-p': slow.port, '-e': '220' }
    const asked = ask(port, serve.password(), 'check_vip_service', body)
    await until('the connection', () => (slow.connections > 0 ? true : undefined))
    const ended = serve.end('SIGTERM')
    await until('the offer to vanish', () => (serve.password() === undefined ? true : undefined))
    mayAnswer.resolve()
    await ended
    expect(await asked).toMatchObject({ exitcode: 0 })
    expect(serve.password()).toBeUndefined()
  })

  test('withdraws its offer even if it is killed', async () => {
    await using serve = await startWithAuthority()
    expect(serve.password()).toBeDefined()
    await serve.end('SIGKILL')
    await until('the offer to vanish', () => (serve.password() === undefined ? true : undefined))
  })
})
