import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { startBalancer } from '../../support/balancer.ts'
import { runBinary } from '../../support/binary.ts'
import { makeCertificates } from '../../support/certificates.ts'
import { type Site, startSite } from '../../support/http-server.ts'
import type { Output } from '../../support/output.ts'
import { type Behaviour, behaviours, findRefusingPort, say, startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { check } from './run-vip-service.ts'

const on = ({ host, port }: { host: string; port: number }) => ['-H', host, '-p', String(port)]
/** Only the address: spreading a Site would lose its inherited properties. */
const toBackend = ({ host, port }: { host: string; port: number }) => ({ host, port })
const measured = (output: Output, label: string) => output.perfdata.find(each => each.label === label)?.value

describe('on this host', () => {
  const certificates = makeCertificates()
  const folder = makeDirectory()
  const { authority, client } = certificates
  const trust = ['-S', '--ca-cert', authority.certFile]
  let site: Site
  let secure: Site
  beforeAll(async () => {
    site = await startSite()
    secure = await startSite({ tls: { identity: certificates.valid } })
  })
  afterAll(async () => {
    certificates.remove()
    folder[Symbol.dispose]()
    await site.close()
    await secure.close()
  })

  describe('a page', () => {
    test.each<[string, string[], string, RegExp?]>([
      ['/', [], 'OK 0', /^127\.0\.0\.1:\d+ .*200 OK .*\d\.\d{3} s, 74 bytes/],
      ['/status/404', [], 'WARNING 1 status', /404 Not Found/],
      ['/status/503', [], 'CRITICAL 2 status', /503 Service Unavailable/],
      ['/status/503', ['--state', 'status=warning'], 'WARNING 1 status'],
      ['/status/404', ['-e', '404'], 'OK 0'],
      ['/', ['-s', 'Welcome', '-R', 'WELCOME.*[[:digit:]]+ items', '-d', 'content-type: text/html'], 'OK 0'],
      ['/', ['-s', 'closed'], 'CRITICAL 2 content', /'closed'/],
      ['/', ['-r', '^Shop'], 'CRITICAL 2 content', /'\^Shop'/],
      ['/', ['-m', '1000'], 'WARNING 1 size', /74 bytes.* 1000 bytes/],
      ['/gzip', ['-s', 'Welcome'], 'OK 0'],
      ['/brotli', ['-s', 'Welcome'], 'OK 0'],
      ['/gzip-bomb', ['-s', 'x', '--max-body', '100000'], 'UNKNOWN 3 content', /'x'.* 100000 bytes/],
      ['/endless', [], 'OK 0', /more than \d+ bytes/],
      ['/age/7200', ['-M', '1h'], 'CRITICAL 2 document-age', /7200 s.* 3600 s/],
      ['/slow-first-byte/400', ['-w', '0.3'], 'WARNING 1 slow', /0\.\d{3} s.* 0\.3 s/],
      ['/silent', ['-t', '0.5'], 'CRITICAL 2 no-answer', /0\.5 s/],
      ['/slow-body', ['-t', '0.5'], 'CRITICAL 2 no-answer', /0\.5 s.* \d+ bytes/],
      ['/broken/close-in-body', [], 'CRITICAL 2 broken-off', /10 bytes/],
      ['/broken/garbage', [], 'CRITICAL 2 malformed', /HTTP/],
      ['/broken/status-markup', [], 'CRITICAL 2 status', /answers 503, /],
      ['/broken/status-nul', [], 'CRITICAL 2 status', /answers 500, /],
      ['/broken/status-not-utf8', [], 'CRITICAL 2 status', /answers 500, /],
      ['/broken/header-markup', ['-f', 'critical'], 'CRITICAL 2 redirect', /'\/…'/],
      ['/markup', ['-vvv', '-B'], 'OK 0'],
      ['/not-utf8', ['-vvv', '-B', '-s', 'Welcome'], 'OK 0'],
      ['/broken/header-not-utf8', ['-vvv'], 'OK 0'],
      ['/redirect/chain/3', ['-f', 'follow'], 'OK 0', /3 redirects to http:\/\/127\.0\.0\.1:\d+\/$/],
      ['/redirect/loop', ['-f', 'follow'], 'CRITICAL 2 redirect'],
      ['/basic', ['-a', 'monitor:s3cret'], 'OK 0'],
      ['/echo', ['-P', 'a=1', '-s', '"body":"a=1"', '-s', '"method":"POST"'], 'OK 0'],
      ['/', ['-j', 'HEAD'], 'OK 0', /200 OK .* no bytes$/],
    ])('%s with %j: %s', async (path, argv, verdict, names = /./) => {
      const output = await check([...on(site), '-u', path, ...argv])
      expect(output).toMatchObject({ verdict, sentence: expect.stringMatching(names) })
    })

    test('critical: the port refuses, so the time is unknown', async () => {
      const port = await findRefusingPort()
      const output = await check(on({ host: '127.0.0.1', port }))
      expect(output.verdict).toBe('CRITICAL 2 refused')
      expect(output.sentence).toContain(`127.0.0.1:${port}`)
      expect(output.perfdata).toMatchObject([
        { label: 'time', value: undefined, max: 10 },
        { label: 'size', value: undefined },
      ])
    })

    test('unknown: without the credentials, no request is sent', async () => {
      const file = `${folder.path}/none`
      const { verdict, sentence } = await check([...on(site), '--auth-file', file])
      expect(verdict).toBe('UNKNOWN 3 cannot-ask')
      for (const name of [site.endpoint, file]) expect(sentence).toContain(name)
    })

    test('sends the credentials from a file or from the environment', async () => {
      const file = folder.write('auth', 'monitor:s3cret\n', 0o600)
      expect((await check([...on(site), '-u', '/basic', '--auth-file', file])).state).toBe('OK')
      const env = { VIP_TOKEN: 't0ken' }
      expect((await check([...on(site), '-u', '/bearer', '--bearer-env', 'VIP_TOKEN'], { env })).state).toBe(
        'OK',
      )
    })

    test('JSON contains the rule and the exit code', async () => {
      const run = await runBinary('check_vip_service', [...on(site), '-u', '/status/503', '--output', 'json'])
      expect(JSON.parse(run.stdout)).toMatchObject({
        check: 'check_vip_service',
        state: 'CRITICAL',
        exitCode: 2,
        finding: { rule: 'status' },
      })
      expect(run.exitCode).toBe(2)
    })
  })

  describe('a page over TLS', () => {
    test.each<[string, string[], string, RegExp?]>([
      ['the right CA', trust, 'OK 0'],
      ['no CA', ['-S'], 'CRITICAL 2 certificate-untrusted', /'localhost'.* 'Test authority'/],
      ['no verification', ['-S', '--no-verify'], 'OK 0'],
      [
        'another name',
        [...trust, '-I', '127.0.0.1', '-H', 'www.example.com'],
        'CRITICAL 2 certificate-untrusted',
        /^www\.example\.com at \S+ .*'localhost, .*'.* www\.example\.com$/,
      ],
      ['enough days', ['--ca-cert', authority.certFile, '-C', '30,14'], 'OK 0', /'localhost'.* 364 days/],
      [
        'too few days',
        ['--ca-cert', authority.certFile, '-C', '400,14'],
        'WARNING 1 certificate-expires',
        /364 days.* 400 days$/,
      ],
      ['TLS 1.3 only', [...trust.slice(1), '-S1.3'], 'OK 0'],
    ])('%s: %s', async (_, argv, verdict, names = /./) => {
      const where = argv.includes('-I') ? ['-p', String(secure.port)] : on(secure)
      const output = await check([...where, ...argv])
      expect(output).toMatchObject({ verdict, sentence: expect.stringMatching(names) })
    })

    test.each(['expired', 'notYetValid', 'selfSigned', 'wrongName'] as const)('critical: %s', async name => {
      await using server = await startSite({ tls: { identity: certificates[name] } })
      expect((await check([...on(server), ...trust])).verdict).toBe('CRITICAL 2 certificate-untrusted')
      expect(server.seen).toEqual([])
    })

    test('a client certificate', async () => {
      const tls = { identity: certificates.valid, clientAuthority: authority }
      await using server = await startSite({ tls })
      expect((await check([...on(server), ...trust])).state).toBe('CRITICAL')
      const own = ['-J', client.certFile, '-K', client.keyFile]
      expect((await check([...on(server), ...trust, ...own])).verdict).toBe('OK 0')
      const wrong = ['-J', client.certFile, '-K', certificates.valid.keyFile]
      expect((await check([...on(server), ...trust, ...wrong])).verdict).toBe('UNKNOWN 3 cannot-ask')
    })

    test('critical: TLS to a plain server, or HTTP to a TLS server', async () => {
      await using plain = await startTcp(behaviours.banner)
      expect((await check([...on(plain), ...trust])).verdict).toBe('CRITICAL 2 malformed')
      expect((await check(on(secure))).state).toBe('CRITICAL')
    })
  })

  describe('TCP', () => {
    test.each<[keyof typeof behaviours, string[], string, RegExp?]>([
      ['banner', ['-e', '220', '-q', 'QUIT'], 'OK 0', /'220 … ESMTP …'.* \d\.\d{3} s$/],
      ['banner', [], 'OK 0', / \d\.\d{3} s$/],
      ['banner', ['-e', '421', '-t', '1'], 'WARNING 1 mismatch', /'220 … ESMTP .*'421'/],
      ['banner', ['-e', '421', '-M', 'crit', '-t', '1'], 'CRITICAL 2 mismatch'],
      ['bannerWithPipe', ['-e', '220'], 'OK 0', /'220 … ESMTP'/],
      ['bannerWithNul', ['-e', '220'], 'OK 0', /'220 …'/],
      ['bannerWithMarkup', ['-e', '220', '-vvv'], 'OK 0', /'220 …'/],
      ['bannerNotUtf8', ['-e', '220', '-vvv'], 'OK 0', /'220 …'/],
      ['echo', ['-E', '-s', 'PING\\r\\n', '-e', 'PING'], 'OK 0'],
      ['silent', ['-e', '220', '-t', '0.5'], 'CRITICAL 2 no-answer', /0\.5 s/],
      ['closesAtOnce', ['-e', '220'], 'CRITICAL 2 broken-off'],
      ['endless', ['-e', '220'], 'UNKNOWN 3 cannot-ask'],
      ['endless', ['-e', '220', '-m', '1000'], 'WARNING 1 mismatch'],
    ])('%s with %j: %s', async (name, argv, verdict, names = /./) => {
      await using server = await startTcp(behaviours[name])
      const output = await check(['--tcp', ...on(server), ...argv])
      expect(output).toMatchObject({ verdict, sentence: expect.stringMatching(names) })
    })

    test.each([
      ['crit', 'CRITICAL 2 refused'],
      ['warn', 'WARNING 1 refused'],
      ['ok', 'OK 0'],
    ])('refused, -r %s: %s', async (word, verdict) => {
      const port = await findRefusingPort()
      const output = await check(['--tcp', ...on({ host: '127.0.0.1', port }), '-r', word])
      expect(output.verdict).toBe(verdict)
      expect(output.sentence).toContain(`127.0.0.1:${port}`)
    })

    test('the days until a certificate expires', async () => {
      await using server = await startTcp(behaviours.banner, { tls: { identity: certificates.expiring } })
      const argv = ['--tcp', ...on(server), '--ca-cert', authority.certFile, '-e', '220', '-D']
      expect((await check([...argv, '3'])).verdict).toBe('OK 0')
      const { verdict, sentence } = await check([...argv, '30,3'])
      expect(verdict).toBe('WARNING 1 certificate-expires')
      expect(sentence).toMatch(/ 5 days.* 30 days$/)
    })
  })

  describe('eight connections through a balancer, and one of four real servers is broken', () => {
    const raw =
      (head: string, body: string): Behaviour =>
      socket => {
        socket.once('data', () =>
          socket.end(`HTTP/1.1 ${head}\r\nContent-Length: ${body.length}\r\n\r\n${body}`),
        )
      }
    const late: Behaviour = socket => {
      const timer = setTimeout(() => raw('200 OK', 'Welcome')(socket), 2_000)
      socket.once('close', () => clearTimeout(timer))
    }
    test.each<[string, Behaviour | undefined, string]>([
      ['503', raw('503 Busy', 'Welcome'), '503 Busy'],
      ['a wrong page', raw('200 OK', 'It works!'), 'page'],
      ['slow', late, 'slow'],
      ['hangs', behaviours.silent, '4 s'],
      ['refuses', undefined, 'reset'],
    ])('critical: %s', async (_, behaviour, reason) => {
      await using one = await startSite()
      await using two = await startSite()
      await using three = await startSite()
      await using four = await startTcp(behaviour ?? say(''))
      if (behaviour === undefined) await four.close()
      await using vip = await startBalancer([one, two, three, four].map(toBackend))
      const output = await check([...on(vip), '--connections', '8', '-s', 'Welcome', '-c', '1.5', '-t', '4'])
      expect(output.verdict).toBe('CRITICAL 2 connections-failed')
      for (const name of [vip.endpoint, '2 of 8']) expect(output.sentence).toContain(name)
      // A long reason continues below the first line.
      for (const name of ['25 %', reason])
        expect([output.sentence, ...output.more.slice(0, 1)].join()).toContain(name)
      expect(measured(output, 'failed')).toBe(25)
      expect(measured(output, 'connections')).toBe(8)
      expect(vip.connections).toBe(8)
    })

    test('ok: all four answer', async () => {
      await using vip = await startBalancer(Array(4).fill(toBackend(site)))
      const output = await check([...on(vip), '--connections', '8'])
      expect(output.verdict).toBe('OK 0')
      expect(output.sentence).toMatch(/ 8 connections.* \d\.\d{3} s/)
      expect(measured(output, 'failed')).toBe(0)
    })

    test('TCP: a quarter of the connections gets no banner', async () => {
      await using good = await startTcp(behaviours.banner)
      await using bad = await startTcp(behaviours.closesAtOnce)
      await using vip = await startBalancer([good, good, good, bad].map(toBackend))
      const output = await check(['--tcp', ...on(vip), '--connections', '8', '-e', '220'])
      expect(output.verdict).toBe('CRITICAL 2 connections-failed')
      expect(output.sentence).toContain('2 of 8')
    })
  })

  describe('the VIP compared with its real servers', () => {
    const direct = (...servers: readonly { endpoint: string }[]) =>
      servers.flatMap(each => ['--realserver', each.endpoint])

    test('warning: the VIP answers, one of three real servers fails', async () => {
      await using other = await startSite()
      const dead = { endpoint: `127.0.0.1:${await findRefusingPort()}` }
      const output = await check([...on(site), ...direct(site, dead, other)])
      expect(output.verdict).toBe('WARNING 1 realserver-failed')
      for (const name of [site.endpoint, '1 of 3', dead.endpoint]) expect(output.sentence).toContain(name)
      expect(output.perfdata.map(each => each.label)).toEqual([
        'time',
        'size',
        `${site.endpoint}_time`,
        `${dead.endpoint}_time`,
        `${other.endpoint}_time`,
      ])
    })

    test('critical: all real servers answer, the VIP does not', async () => {
      await using vip = await startTcp(behaviours.resets)
      await using other = await startSite()
      const output = await check([...on(vip), ...direct(site, other)])
      expect(output.verdict).toBe('CRITICAL 2 vip-failed')
      expect(output.more[0]).toContain('check_lvs_director')
    })

    test('ok: both', async () => {
      const output = await check([...on(site), ...direct(site)])
      expect(output.verdict).toBe('OK 0')
    })
  })
})
