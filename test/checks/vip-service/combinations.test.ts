import { afterAll, expect, test } from 'vitest'
import { portOf, usesTls } from '../../../lib/checks/shared/requests/http/request.ts'
import { check } from '../../../lib/checks/vip-service/check.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { makeCertificates } from '../../support/certificates.ts'
import { startSite } from '../../support/http-server.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { httpGiven, startVipService, tcpGiven } from '../../support/vip-service.ts'

const certificates = makeCertificates()
const [plain, secure] = await Promise.all([startSite(), startSite({ tls: { identity: certificates.valid } })])
afterAll(async () => {
  await Promise.all([plain.close(), secure.close()])
  certificates.remove()
})

const ask = ({ port }: typeof plain, words: string) =>
  startVipService([`127.0.0.1:${port}`, ...words.split(' ')])

test.each([
  ['-u /status/500', 2, /answers 500/],
  ['-s absent', 2, /'absent' is missing/],
  ['-w 0', 1, /answers in .* certificate_days=.* time=/],
  ['-w 20', 0, /OK - .* certificate .* time=/],
  [
    '-A probe -E',
    0,
    /OK - .* certificate .*\nnote: -A and -E have no effect on the certificate: use --continue/,
  ],
])('-C with %s', async (words, exitCode, stdout) => {
  expect(await ask(secure, `-C 3 -t 25 --no-verify ${words}`)).toEqual({
    exitCode,
    stdout: expect.stringMatching(stdout),
  })
})

test.each([
  ['-B', /\n.* page: .*Welcome to the shop/],
  ['-B -E --connections 3', / time_firstbyte=.*\n.* page: .*Welcome to the shop/],
  ['-L -u /echo?key=1', /OK - http:\/\/127\.0\.0\.1:\d+\/echo at 127/],
  ['-r Welc.me -R WELCOME', /^VIP SERVICE OK/],
  ['-r Welc.me -R absent', /does not match 'absent'/],
  ['--no-verify', /^VIP SERVICE OK .*\nnote: --no-verify has no effect without TLS: use -S\n$/],
  ['--no-verify --output=json', /"notes":\["--no-verify has no effect/],
  ['--ereg welcome', /^VIP SERVICE CRITICAL .*does not match/],
  ['-e HTTP -f warning -u /redirect/ok', /^VIP SERVICE WARNING .*expected no redirect/],
])('%s', async (words, stdout) => {
  expect((await ask(plain, words)).stdout).toMatch(stdout)
})

test.each([
  ['x -J a -K b', 443, true],
  ['x -J a -K b -p 8443', 8443, true],
  ['x -J a -K b -p 8080', 8080, false],
  ['x --ca-cert a -p 8443', 8443, false],
  ['x --ca-cert a -p 443', 443, true],
  ['x --server-name y', 443, true],
  ['x --ca-cert a -p 80', 80, false],
  ['http://x/ --ca-cert a', 80, false],
  ['x --ca-cert a -f follow', 80, false],
  ['x --ca-cert a -f follow -p 443', 443, true],
])('%s asks port %i, with TLS: %s', (words, port, isSecure) => {
  const options = httpGiven(...words.split(' '))
  expect([portOf(options), usesTls(options)]).toEqual([port, isSecure])
})

test.each([
  ['-s a --invert-regex', /use --not-string TEXT/],
  ['-e 200,301 -f critical', /use -f ok/],
  ['--tcp --auth-file login', /requires --protocol postgresql, mysql or redis/],
  ['--tcp --protocol smtp --auth-file login', /requires --protocol postgresql, mysql or redis/],
  ['--tcp --protocol postgresql --auth-file login --user a', /remove --user/],
  ['--tcp --protocol mysql --auth-file login --database a', /--database requires --protocol postgresql/],
])('%s is refused, because its OK would mislead', (words, advice) => {
  expect(readCall(check, ['x:80', ...words.split(' ')])).toMatchObject({
    exitCode: 3,
    reason: expect.stringMatching(advice),
  })
})

test('-D verifies the certificate despite --no-verify', async () => {
  expect((await ask(secure, '-S --no-verify -D -t 25')).stdout).toMatch(/^VIP SERVICE CRITICAL .*trust/)
})

test.each([
  ['-c 9', 10],
  ['-c 20.5', 21],
  ['-c 600', 50],
  ['-c 20:', 10],
  ['-c 20 -t 10', 10],
  ['-c 20 -to 5', 5],
  ['-c 20 --tcp', 10],
])('%s has a timeout of %d s', (words, timeout) => {
  expect(readCall(check, ['x:80', ...words.split(' ')])).toMatchObject({ values: { timeout } })
})

test.each([
  ['-q QUIT', 'QUIT\r\n'],
  ['-q QUIT\n', 'QUIT\n'],
  ['-E -q QUIT', 'QUIT'],
])('%j sends %j', async (words, expected) => {
  const { promise: received, resolve } = Promise.withResolvers<string>()
  await using server = await startTcp(socket => socket.once('data', part => resolve(`${part}`)).end())
  await startVipService(['--tcp', `127.0.0.1:${server.port}`, ...words.split(' ')])
  expect(await received).toBe(expected)
})

test('--sni turns on TLS, as in check_tcp', () => {
  expect(usesTls(tcpGiven('x:993', '--sni', 'y'))).toBe(true)
})
