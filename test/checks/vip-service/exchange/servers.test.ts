import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { TLSSocket } from 'node:tls'
import { afterAll, expect, test } from 'vitest'
import { makeCertificates } from '../../../support/certificates.ts'
import { redisInfos, writeInfo } from '../../../support/databases.ts'
import { pgAnswers, pgError, pgMessage, redisAnswers } from '../../../support/exchanges.ts'
import { greetings, mysqlAnswers } from '../../../support/greetings.ts'
import { type Behaviour, behaviours, startTcp } from '../../../support/tcp-server.ts'
import { startVipService } from '../../../support/vip-service.ts'

// test/integration/keepalived/harmless has the real servers. These give the answers that are hard to get from them.

const folder: string = mkdtempSync(`${tmpdir()}/exchange-`)
const login: string[] = ['--auth-file', `${folder}/login`]
writeFileSync(`${folder}/login`, 'monitor:s3cret-word\n')
const certificates = makeCertificates()
afterAll(() => {
  rmSync(folder, { recursive: true })
  certificates.remove()
})

/** Sends the first text at once, and each further one after a request. Then it closes. */
function play(first: string, ...answers: readonly string[]): Behaviour {
  return socket => {
    const left: string[] = [...answers]
    socket.write(first, 'latin1')
    socket.on('data', () => (left.length > 0 ? socket.write(left.shift() ?? '', 'latin1') : socket.end()))
  }
}

async function ask(protocol: string, behaviour: Behaviour, ...argv: readonly string[]): Promise<string> {
  await using server = await startTcp(behaviour)
  const words = ['--tcp', `127.0.0.1:${server.port}`, '--protocol', protocol, '-t', '60', ...argv]
  return (await startVipService(words)).stdout
}

const pg = (...answers: readonly string[]): Behaviour => play('', 'N', ...answers)
const { pong } = redisAnswers
const challenge: string = pgMessage('R', '\0\0\0\x0br=a,s=YQ==,i=100000')

/** The check asks for six sections at once. */
const info = (fields: string): string => writeInfo(fields) + writeInfo('').repeat(5)
const { primary } = redisAnswers
const lacking = (count: number): string =>
  info(`${redisInfos.primary} min_slaves_good_slaves:1 errorstat_NOREPLICAS:count=${count}`)

type Row = [string, string, Behaviour, RegExp, string[]?]

test.each<Row>([
  ['postgresql', 'asks for a password', pg(pgAnswers.password), /OK .* answers as PostgreSQL in/],
  ['postgresql', 'is full', pg(pgAnswers.full), /CRITICAL .*too many clients/],
  ['postgresql', 'is full, with a login', pg(pgAnswers.full), /CRITICAL .*too many clients/, login],
  ...(
    [
      [
        '53300',
        'remaining connection slots are reserved for roles with the SUPERUSER attribute',
        /CRITICAL .*slots/,
      ],
      ['53300', 'too many connections for role "monitor"', /UNKNOWN .*for role/],
      [
        '08P01',
        'server login has been failing, try again later (server_login_retry)',
        /CRITICAL .*been failing/,
      ],
      ['08P01', 'pooler is shutting down', /CRITICAL .*shutting down/],
      ['08P01', 'client_login_timeout (server down)', /CRITICAL .*server down/],
      ['08P01', 'database "shop" is disabled', /CRITICAL /],
      ['08P01', 'SASL authentication failed', /UNKNOWN /],
    ] as const
  ).map(
    ([code, text, result]): Row => ['postgresql', `answers ${text}`, pg(pgError(code, text)), result, login],
  ),
  ['postgresql', 'is starting', pg(pgAnswers.starting), /CRITICAL .*starting up/],
  ['postgresql', 'cannot fork', play('', pgAnswers.noProcess), /CRITICAL .*could not fork/],
  ['postgresql', 'does not know us', pg(pgAnswers.noEntry), /OK .*no pg_hba/s],
  ['postgresql', 'does not know our login', pg(pgAnswers.noEntry), /UNKNOWN .*no pg_hba/, login],
  ['postgresql', 'trusts a missing role', pg(pgAnswers.noRole), /OK .*does not exist/s],
  ['postgresql', 'is a standby', pg(pgAnswers.standby), /CRITICAL .*read-only/],
  ['postgresql', 'lacks TLS', pg(), /CRITICAL .*does not offer TLS/, ['-S', ...login]],
  ['postgresql', 'is a web server', play('', 'HTTP/1.1 400 Bad\r\n'), /CRITICAL .*not PostgreSQL/],
  [
    'postgresql',
    'repeats its challenge',
    pg(pgAnswers.password, challenge.repeat(99)),
    /second challenge/,
    login,
  ],
  ['postgresql', 'sends a damaged row', pg(pgMessage('D', '\x7f\xff')), /CRITICAL .*invalid/, login],
  ['postgresql', 'never ends', pg(`S\x7f\0\0\0${'x'.repeat(99_999)}`), /UNKNOWN .*16 KiB/, login],
  ['mysql', 'greets', play(greetings.mysql), /OK .* answers as MySQL/],
  ['mysql', 'has blocked a proxy', play(greetings.mysqlBlocked), /CRITICAL .*is blocked/],
  [
    'mysql',
    'has blocked us',
    play(greetings.mysqlBlocked.replace('192.0.2.3', '127.0.0.1')),
    /OK .*is blocked/s,
  ],
  [
    'mysql',
    'refuses our login',
    play(greetings.mysql, mysqlAnswers.denied),
    /UNKNOWN .*Access denied/,
    login,
  ],
  [
    'mysql',
    'never ends',
    play(greetings.mysql, `\xff\xff\x7f\x02${'x'.repeat(99_999)}`),
    /UNKNOWN .*16 KiB/,
    login,
  ],
  [
    'smtp',
    'has a long greeting',
    play(`${'220-welcome\r\n'.repeat(2_000)}220 ready\r\n`),
    /UNKNOWN .*16 KiB/,
  ],
  ['smtp', 'sends much of another protocol', play('x'.repeat(99_999)), /CRITICAL .*is not/],
  ['redis', 'is the primary', play('', pong, redisAnswers.primary), /OK .*writable/],
  ['redis', 'is a replica', play('', pong, redisAnswers.replica), /CRITICAL .*read-only/],
  ['redis', 'is full', play('', pong, primary, info(redisInfos.full)), /CRITICAL .*maxmemory/],
  [
    'redis',
    'lacks a second replica',
    play('', pong, primary, lacking(25), lacking(30)),
    /CRITICAL .*fewer replicas/,
  ],
  [
    'redis',
    'has lacked one earlier',
    play('', pong, primary, lacking(25), lacking(25)),
    /OK .*writable\) in \S+ s \|/,
  ],
  ['redis', 'ends after its role', play('', pong, primary), /OK .*not checked: the limits/],
  ['redis', 'is loading', play('', redisAnswers.loading), /CRITICAL .*LOADING/],
  ['redis', 'needs a password', play('', redisAnswers.password), /OK .* answers as Redis in/],
  ['redis', 'does not know INFO', play('', pong), /OK .* answers as Redis in/],
  [
    'redis',
    'repeats the password',
    play('', "-ERR unknown 's3cret-word'\r\n"),
    /UNKNOWN .*refuses the check: '…'/,
    [...login, '--cleartext-password'],
  ],
  ['smtp', 'greets slowly', behaviours.slowBanner, /OK .* answers as SMTP/],
  ['smtp', 'changes its mind', play('220-mx\r\n421 4.3.2 All server ports are busy\r\n'), /CRITICAL .*421/],
  ['smtp', 'limits us', play('421 4.7.0 too many connections from 127.0.0.1\r\n'), /OK .*421/s],
])('%s %s', async (protocol, _, behaviour, expected, argv = []) => {
  expect(await ask(protocol, behaviour, ...argv)).toMatch(expected)
})

test.each(['postgresql', 'mysql', 'redis', 'smtp'])('%s behind a proxy without a backend', async protocol => {
  const output: string = await ask(protocol, behaviours.closesAtOnce, '--output', 'json')
  expect(output).toMatch(/"rule": ?"broken-off"/)
})

test.each([
  ['is sent over TLS', [], /UNKNOWN .*Access denied/, true],
  ['is not sent to an untrusted server, but the handshake ends', ['-S'], /CRITICAL .*self-signed/, false],
])('a login to MySQL %s', async (_, argv, expected, isSent) => {
  let heard = ''
  const secure: Behaviour = socket => {
    socket.write(greetings.mysql.replace('\xfe\xf7', '\xfe\xff'), 'latin1')
    socket.once('readable', () => {
      socket.read(36)
      const secured = new TLSSocket(socket, { isServer: true, ...certificates.selfSigned })
      secured.on('error', () => undefined)
      secured.once('data', part => {
        heard += part
        secured.end(mysqlAnswers.denied.replace('\0\0\x02', '\0\0\x03'), 'latin1')
      })
    })
  }
  expect(await ask('mysql', secure, ...login, ...argv)).toMatch(expected)
  expect([heard.includes('mysql_native_password'), heard.includes('monitor')]).toEqual([true, isSent])
})
