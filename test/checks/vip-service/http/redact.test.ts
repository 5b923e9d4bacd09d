import { expect, test } from 'vitest'
import { startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { startVipService } from '../../../support/vip-service.ts'

const secret = 'Zqj4/xv<w+Kq9'
const bytes = Buffer.from(secret)
const echoes = [
  secret,
  secret.toLowerCase(),
  encodeURIComponent(secret),
  encodeURI(secret),
  secret.replace('/', '\\/').replace('<', '\\u003c'),
  secret.replace('<', '&lt;'),
  bytes.toString('base64url'),
  bytes.toString('hex').replace(/../g, '%$&'),
]

test.each([
  ['-a', `monitor:${secret}`],
  ['-k', `X-Api-Key: ${secret}`],
  ['-k', `Cookie: lang=en; id=${secret}`],
  ['-k', `Authorization: Basic ${btoa(`monitor:${secret}`)}`],
  ['-u', `/?k=${encodeURIComponent(secret)}`],
  ['-P', JSON.stringify({ password: secret })],
])('the secret of %s %s is hidden, however the server repeats it', async (...argv) => {
  for (const echo of echoes) {
    // The check cuts the page inside the second one.
    const page = `${echo.padEnd(994)}${secret}`
    const answer = `HTTP/1.1 302 Not ${echo}\r\nLocation: /to?${echo}\r\nX-Seen: ${echo}\r\n\r\n${page}`
    await using server = await startTcp(socket => socket.once('data', () => socket.end(answer)))
    const { stdout } = await startVipService([
      '-I',
      server.host,
      '-p',
      `${server.port}`,
      '-f',
      'follow',
      '-B',
      '-vvv',
      ...argv,
    ])
    expect(stdout).toMatch(/302 Not %?\*\*\*/)
    expect(stdout).not.toMatch(/zqj|kq9/i)
    expect(stdout).not.toContain(echo.slice(1, 9))
  }
})

test('--query-file is sent, and hiding does not change the result', async () => {
  using folder = makeDirectory()
  await using server = await startTcp(socket =>
    socket.once('data', part => socket.end(`HTTP/1.1 200 ${part.toString().split(' ')[1]}\r\n\r\n`)),
  )
  const argv = [
    '-u',
    '/a?b=1',
    '--query-file',
    folder.write('query', 'token=200\n'),
    '-e',
    '/a?b=1&token=200',
  ]
  const { stdout } = await startVipService(['-I', server.host, '-p', `${server.port}`, ...argv])
  expect(stdout).toMatch(/^VIP SERVICE OK - .*answers 200 in/)
})
