import { once } from 'node:events'
import { constants, createSecureServer, createServer, type ServerHttp2Stream } from 'node:http2'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, test } from 'vitest'
import { makeCertificates } from '../../../support/certificates.ts'
import { startSite } from '../../../support/http-server.ts'
import { listen } from '../../../support/servers.ts'
import { startTcp } from '../../../support/tcp-server.ts'
import { startVipService } from '../../../support/vip-service.ts'

const certificates = makeCertificates()
afterAll(() => certificates.remove())
const tls = ['-S', '--ca-cert', certificates.authority.certFile]

async function ask({ host, port }: { host: string; port: number }, ...more: string[]): Promise<string> {
  return (await startVipService(['-H', host, '-p', `${port}`, '-t', '25', ...more])).stdout
}

describe('the PROXY protocol', () => {
  const signature = '0d0a0d0a000d0a515549540a'
  const hex = (port = 0) => port.toString(16).padStart(4, '0')
  // integration/binary/vip-proxy.system.test.ts tests IPv6, which not every machine has.
  test('the header names both ends', async () => {
    const [host, addresses] = ['127.0.0.1', `11000c${'7f000001'.repeat(2)}`]
    await using server = await startTcp(
      async socket => {
        const [part]: Buffer[] = await once(socket, 'data')
        const { remotePort: from, localPort: to } = socket
        const isFirst = `${part}` === `PROXY TCP4 ${host} ${host} ${from} ${to}\r\n`
        const isSecond = part?.toString('hex') === `${signature}21${addresses}${hex(from)}${hex(to)}`
        socket.end(isFirst ? 'one' : isSecond ? 'two' : 'invalid')
      },
      { host },
    )
    expect(await ask(server, '--tcp', '--haproxy-protocol', '-e', 'one')).toMatch(/^VIP SERVICE OK/)
    expect(await ask(server, '--tcp', '--proxy-protocol', '2', '-e', 'two')).toMatch(/^VIP SERVICE OK/)
  })

  test('a server that does not expect it gets a hint', async () => {
    await using site = await startSite()
    expect(await ask(site, '--haproxy-protocol')).toContain('remove --haproxy-protocol')
  })
})

describe('HTTP/2', () => {
  const pages: Readonly<Record<string, (stream: ServerHttp2Stream) => void>> = {
    '/gzip': stream => {
      stream.respond({ 'content-encoding': 'gzip' })
      stream.end(gzipSync('welcome'))
    },
    '/away': stream => stream.respond({ ':status': 302, location: '/gzip' }, { endStream: true }),
    '/large': stream => {
      stream.respond()
      stream.end(Buffer.alloc(1_000_000))
    },
    '/cancelled': stream => {
      stream.respond({}, { waitForTrailers: true })
      stream.end('half').on('wantTrailers', () => stream.close(constants.NGHTTP2_CANCEL))
    },
    '/refused': stream => stream.close(constants.NGHTTP2_REFUSED_STREAM),
  }
  const start = (isSecure: boolean) => {
    const { key, cert } = certificates.valid
    const server = isSecure ? createSecureServer({ key, cert }) : createServer()
    server.on('stream', (stream: ServerHttp2Stream, headers: Record<string, string>) => {
      stream.on('error', () => undefined)
      const page = pages[headers[':path'] ?? '']
      if (page !== undefined) return page(stream)
      stream.respond()
      stream.write(JSON.stringify(headers))
      return stream.pipe(stream)
    })
    return listen(server, {})
  }

  describe.each([true, false])('with TLS: %s', isSecure => {
    test.each([
      ['-u /gzip -s welcome -e HTTP/2 -d encoding', /^VIP SERVICE OK/],
      ['-u /gzip -s other', /CRITICAL.*'other' is missing/],
      ['-u /away -f follow -s welcome', /OK.*after 1 redirect/],
      ['-P a=1 -a u:p -k X-A:b -s a=1 -s dTpw -s x-a -s POST', /^VIP SERVICE OK/],
      ['-u /large', /OK.*1000000 bytes/],
      ['-u /large --max-body 100 -s x', /UNKNOWN.*first 100 bytes/],
      ['-u /large --max-body 100 --not-string x', /UNKNOWN.*only the first 100 bytes/],
      ['-u /large --max-body 100 -r x --invert-regex', /UNKNOWN.*only the first 100 bytes/],
      ['-u /gzip --connections 5', /OK.*all 5 connections/],
      ['-u /cancelled', /CRITICAL.*after \d bytes/],
      ['-u /refused', /CRITICAL.*REFUSED_STREAM/],
      ['-k TE:gzip', /UNKNOWN.*does not allow/],
    ])('%s', async (words, expected) => {
      await using server = await start(isSecure)
      const more = [...words.split(' '), ...(isSecure ? tls : [])]
      expect(await ask(server, '--http-version', '2', ...more)).toMatch(expected)
    })

    test('a server of HTTP/1 is named', async () => {
      await using site = await startSite(isSecure ? { tls: { identity: certificates.valid } } : {})
      const output = await ask(site, '--http-version', '2.0', ...(isSecure ? tls : []))
      expect(output).toMatch(/WARNING.*does not speak HTTP\/2: it answers with HTTP\/1\.1/)
    })
  })
})

test('HTTP/1.0 is in the request line', async () => {
  await using site = await startSite()
  const output = await ask(site, '--http-version', '1.0', '-u', '/echo', '-s', '"httpVersion":"1.0"')
  expect(output).toMatch(/^VIP SERVICE OK/)
})

test('a sloppy answer is one piece of advice, however many connections get it', async () => {
  await using server = await startTcp(socket =>
    socket.resume().end('HTTP/1.1 200 OK\nContent-Encoding: none\n\nok'),
  )
  expect(await ask(server, '-s', 'ok', '--connections', '3')).toMatch(
    /^VIP SERVICE OK.*\(1 piece of advice\)/,
  )
  expect(await ask(server, '--strict')).toMatch(/^VIP SERVICE WARNING.*CR LF/)
})
