import { expect, test } from 'vitest'
import { type Behaviour, behaviours, say, startTcp } from '../../../support/tcp-server.ts'
import { runVipService } from '../../../support/vip-service.ts'

const alert = say(Buffer.from([0x15, 3, 1, 0, 2, 2, 70]))

/** Answers a request without TLS as nginx does on a port with TLS. */
const nginx: Behaviour = socket => {
  const body = '<center>The plain HTTP request was sent to HTTPS port</center>'
  const head = `HTTP/1.1 400 Bad Request\r\nContent-Length: ${body.length}\r\nConnection: close`
  socket.once('data', () => socket.end(`${head}\r\n\r\n${body}`))
}

test.each<[string, Behaviour, string[], RegExp]>([
  ['a TLS alert', alert, [], /add -S/],
  ['a TLS alert, to --tcp', alert, ['--tcp', '-e', '220', '-t', '1'], /add -S/],
  ['the page of nginx', nginx, [], /add -S/],
  ['the page of nginx, to --tcp', nginx, ['--tcp', '-s', 'GET /', '-e', '200'], /add -S/],
  ['no TLS, with -S', nginx, ['-S'], /remove -S/],
  ['a closed connection on an unusual port', behaviours.closesAtOnce, [], /add --realserver/i],
])('%s', async (_, behaviour, argv, expected) => {
  // A port that ends in 443 counts as a port of TLS.
  await using first = await startTcp(behaviour)
  await using second = await startTcp(behaviour)
  const server = first.port % 1000 === 443 ? second : first
  const { more } = await runVipService([server.endpoint, ...argv])
  const hint = more.find(line => line.startsWith('hint: '))
  expect(hint).toMatch(expected)
})
