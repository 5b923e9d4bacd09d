import { afterAll, describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/vip-service/check.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { splitWords } from '../../integration/other-plugins/case.ts'
import { makeCertificates } from '../../support/certificates.ts'
import { startSite } from '../../support/http-server.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { startVipService } from '../../support/vip-service.ts'

const certificates = makeCertificates()
const [plain, secure, echo] = await Promise.all([
  startSite(),
  startSite({ tls: { identity: certificates.valid } }),
  startTcp(socket => socket.pipe(socket)),
])
afterAll(async () => {
  await Promise.all([plain.close(), secure.close(), echo[Symbol.asyncDispose]()])
  certificates.remove()
})

/** The reason why the check refuses a call. */
function findRefusal(words: string): string | undefined {
  const call = readCall(check, splitWords(words))
  return 'exitCode' in call ? call.stdout : undefined
}

describe('a call whose options suggest TLS, but do not turn it on', () => {
  const ofHttp: readonly string[] = [
    'x -J a -K b -f follow',
    'x:9200 -J a -K b',
    'x:8443 --ca-cert a',
    'http://x/ --ca-cert a',
    'x:8080 --server-name y',
    'x -D',
  ]
  const credentials: readonly string[] = [
    ...['-a u:p', '-b u:p', '--auth-file f', '--auth-env E', '--bearer-file f', '--bearer-env E'],
    ...['--query-file f', "-k 'Authorization: a'", "-k 'Cookie: a=1'", "-k 'X-Shop: k7f3a9c2'"],
    ...['-u /?token=a', '-u /k7f3a9c2', '-P password=a', `-P '{"token": "a"}'`],
  ]

  test.each(ofHttp)('%s is refused with credentials', call => {
    for (const words of credentials) {
      expect.soft(findRefusal(`${call} ${words}`), words).toMatch(/in clear: use -S/)
      expect.soft(findRefusal(`${call} ${words} -S`), words).toBeUndefined()
    }
  })

  test.each(ofHttp)('%s works without them', call => {
    expect(findRefusal(`${call} -u /login?full=1 -k 'X-Monitor: nagios' -P a=1`)).toBeUndefined()
  })

  test.each([
    'http://x/?token=a --ca-cert a',
    'x -u https://y/ -a u:p',
    "--tcp x:6379 --ca-cert a -s 'AUTH a'",
    "--tcp x:143 -J a -K b -E -q 'a LOGIN u p\\r\\n'",
    '--tcp x:5432 --ca-cert a --protocol postgresql --auth-file f',
    '--tcp x:6379 -J a -K b --protocol redis --auth-file f --cleartext-password',
  ])('%s is refused', words => expect(findRefusal(words)).toMatch(/in clear: use -S/))

  test.each(["--tcp x:25 --ca-cert a -E -s 'EHLO x\\r\\nQUIT\\r\\n'", 'x --no-verify --sni -a u:p'])(
    '%s works',
    words => expect(findRefusal(words)).toBeUndefined(),
  )
})

test.each([
  ['a secret query', `-u /redirect/to/http://127.0.0.1:${plain.port}/k7f3a9c2?token=k7f3a9c2`, 2],
  ['another query', `-u /redirect/to/http://127.0.0.1:${plain.port}/echo?page=echo`, 0],
])('a redirect from HTTPS to HTTP with %s', async (_, words, exitCode) => {
  const call: string = `127.0.0.1:${secure.port} -S --no-verify -f follow -t 25 ${words}`
  expect(await startVipService(splitWords(call))).toMatchObject({ exitCode })
})

test.each([
  ['password=k7f3a9c2', /^VIP SERVICE CRITICAL .*must not get the secret/],
  ['a=1', /^VIP SERVICE OK /],
])('a redirect with 307 to another port, of the body %s', async (body, expected) => {
  const answer: string = `HTTP/1.1 307 Moved\r\nLocation: http://127.0.0.1:${plain.port}/\r\nContent-Length: 0\r\n\r\n`
  await using server = await startTcp(socket => socket.once('data', () => socket.end(answer)))
  const { stdout } = await startVipService([`127.0.0.1:${server.port}`, '-f', 'follow', '-P', body])
  expect(stdout).toMatch(expected)
})

describe.each(['k7f3a9c2e41b8d6', 'eyJhbGc.eyJzdWIi.SflKxw', 'Tr0ub4dor'])('the secret %s', secret => {
  const http: string = `check_vip_service -I 127.0.0.1 -p ${plain.port}`
  const tcp: string = `check_vip_service --tcp -p ${echo.port}`

  test.each([
    ...[
      ...['-k Authorization: @', '-k Authorization: Bearer @', "-k 'Authorization: Bearer' @", '-k X-Key @'],
      ...['--header=X-Key: @', '-k X-Key: -s@', '-k X-Key: --@', "-k X-Key: '' @", '-k X-Key=@'],
      ...['-a user @', '-a user: @', '-a user:my @', '-a user:my --@', '-b user @', '-a user -p @'],
      ...['-P password= @', '-P user=a @', '-u /?token= @', '-u /?token=a @', "-u '/a @'"],
      ...["-H 'Authorization: Bearer @'", '-H X-Key: @', '-A X-Key: @', '-u user:@', '-H user:@', '-S@'],
      ...['-d password=@', '-w -a user:@', '--no-verify=@', '--auth-file user:@', '--auth-env user:@'],
      ...['--bearer-file @', '--bearer-env @', '--query-file token=@'],
      ...["-a '' @", '-u /api/ @', '--authorization@', '-k Authorization:Bearer @.abc'],
    ].map(words => `${http} ${words}`),
    ...['-s AUTH @', '-q AUTH @', "-s 'AUTH @' -e OK -m 20", '-s a -s @'].map(words => `${tcp} ${words}`),
    'check_vip_service --udp -p 7 -s login @',
    'check_lvs_realserver -u /?token= @',
    'check_lvs_realserver -H 127.0.0.1 -u user:@',
    'check_vip_ping user:@',
    'check_vip_conflict -H user:@',
  ])('is in no output of %s', async call => {
    for (const format of [['-vvv'], ['--output', 'json']]) {
      const words: string[] = [...splitWords(call.replace('@', secret)), ...format]
      const { stdout } = await runCheck(words, new AbortController().signal)
      expect(stdout.toLowerCase()).not.toContain(secret.toLowerCase().slice(0, 7))
    }
  })
})

test.each([
  '-a user:secret 192.0.2.10',
  '-a user:secret [2001:db8::10]:8080',
  "-k 'X-Key: k7f3a9c2' www.example.com",
  '-P password=a https://www.example.com/',
  "-k 'Accept: text/html' web1",
  '-u /login web1',
  "-a '' web1",
  "-k 'Accept:' -w5 -H web1",
  '--tcp -s PING web1:6379',
])('the host in %s is no part of a secret', words => expect(findRefusal(words)).toBeUndefined())
