import { describe, expect, test } from 'vitest'
import {
  buildRequest,
  firstStep,
  formatUrl,
  type HttpHop,
  nextStep,
} from '../../../../lib/checks/shared/requests/http/gather/hop.ts'
import { addressOf, portOf } from '../../../../lib/checks/shared/requests/http/request.ts'
import { httpGiven } from '../../../support/vip-service.ts'

const noSecrets = { headers: [], tls: {} }

/** The target and the Host header of the first request: `192.0.2.10:80 www.example.com`. */
function aim(...argv: string[]): string {
  const options = httpGiven(...argv)
  const step = firstStep(options, { host: addressOf(options), port: portOf(options) })
  const { headers, target } = buildRequest(options, step, noSecrets)
  return `${target.host}:${target.port} ${headers.find(([name]) => name === 'Host')?.[1]}`
}

describe('address, port and Host header', () => {
  test.each([
    [['-H', '192.0.2.10'], '192.0.2.10:80 192.0.2.10'],
    [['-H', 'www.example.com', '-S'], 'www.example.com:443 www.example.com'],
    [['-H', 'www.example.com:8080'], 'www.example.com:8080 www.example.com:8080'],
    [['-H', 'www.example.com:8080', '-p', '81'], 'www.example.com:81 www.example.com:8080'],
    [['-H', 'www.example.com', '-I', '192.0.2.10', '-p', '81'], '192.0.2.10:81 www.example.com:81'],
    [['-H', '[2001:db8::10]:8080'], '2001:db8::10:8080 [2001:db8::10]:8080'],
    [['-H', 'www.example.com', '-k', 'Host: other.example.com'], 'www.example.com:80 other.example.com'],
  ])('%j', (argv, expected) => {
    expect(aim(...argv)).toBe(expected)
  })
})

test.each([
  [['https://www.example.com/health?x=1#top'], 'https://www.example.com/health?x=1 at www.example.com:443'],
  [['http://192.0.2.10:8080'], 'http://192.0.2.10:8080/ at 192.0.2.10:8080'],
  [['HTTPS://[2001:db8::10]:8443/a'], 'https://[2001:db8::10]:8443/a at 2001:db8::10:8443'],
  [['-I', '192.0.2.10', 'https://www.example.com/a'], 'https://www.example.com/a at 192.0.2.10:443'],
  [
    ['-H', 'https://www.example.com/a', '-p', '81', '-u', '/b'],
    'https://www.example.com/b at www.example.com:81',
  ],
])('a URL: %j asks for %s', (argv, expected) => {
  const options = httpGiven(...argv)
  const step = firstStep(options, { host: addressOf(options), port: portOf(options) })
  expect(`${formatUrl(step)} at ${step.target.host}:${step.target.port}`).toBe(expected)
})

describe('a redirect to the port that -H names', () => {
  const options = httpGiven('-I', '192.0.2.10', '-p', '81', '-H', 'www.example.com:8080', '-f', 'sticky')
  const first = firstStep(options, { host: '192.0.2.10', port: 81 })
  test.each([
    ['/next', 81],
    ['http://www.example.com:8080/next', 81],
    ['http://www.example.com:9090/next', 9090],
    ['https://www.example.com/next', 443],
  ])('%s', (location, port) => {
    expect((nextStep(options, first, location, 302) as HttpHop).target.port).toBe(port)
  })
})

test.each([
  ['-H Shop.Example.com', ['/login'], '192.0.2.10:80 with credentials'],
  ['-H shop.example.com.', ['http://SHOP.example.com:80/'], '192.0.2.10:80 with credentials'],
  ['-H 商店.example.com', ['//xn--czrs0t.example.com/'], '192.0.2.10:80 with credentials'],
  ['-k Host:shop.example.com', ['http://shop.example.com/'], '192.0.2.10:80 with credentials'],
  ['-H shop.example.com', ['https://shop.example.com/'], '192.0.2.10:443 with credentials'],
  ['-H shop.example.com', ['https://shop.example.com:8443/'], '192.0.2.10:8443'],
  ['-H shop.example.com', ['https://shop.example.com/', 'http://shop.example.com/'], '192.0.2.10:80'],
  ['-H shop.example.com', ['//login.example.net/'], 'login.example.net:80'],
  ['-H shop.example.com', ['//login.example.net/', '//shop.example.com/'], '192.0.2.10:80'],
])('with %s, redirects to %j lead to %s', (words, locations, expected) => {
  const options = httpGiven('-I', '192.0.2.10', '-f', 'follow', ...words.split(' '))
  let hop = firstStep(options, { host: '192.0.2.10', port: 80 })
  for (const location of locations) hop = nextStep(options, hop, location, 302) as HttpHop
  expect(`${hop.target.host}:${hop.target.port}${hop.trusted ? ' with credentials' : ''}`).toBe(expected)
})

test.each(['sh\u043ep.example.com', 'ｓｈｏｐ.example.com', 'shop。example.com', 'shop\u200b.example.com'])(
  '%s is a mistake from pasting, and no international name',
  name => expect(() => httpGiven('-H', name)).toThrow(),
)

test('curl means follow', () => {
  expect(httpGiven('-H', 'x', '-f', 'curl').onredirect).toBe('follow')
})
test('an empty POST is a POST', () => {
  expect(firstStep(httpGiven('-H', 'x', '-P', ''), { host: 'x', port: 80 })).toMatchObject({
    method: 'POST',
    body: '',
  })
})

test.each([
  ['/next', '192.0.2.10:3128 http://www.example.com/next'],
  ['http://www.example.com/b?c', '192.0.2.10:3128 http://www.example.com/b?c'],
  ['https://other.example.com/b', 'other.example.com:443 /b'],
])('after a whole URL in -u, a redirect to %s', (location, expected) => {
  const options = httpGiven(
    '-H',
    '192.0.2.10',
    '-p',
    '3128',
    '-u',
    'http://www.example.com/a',
    '-f',
    'follow',
  )
  const first = firstStep(options, { host: '192.0.2.10', port: 3128 })
  const { target, path } = nextStep(options, first, location, 302) as HttpHop
  expect(`${target.host}:${target.port} ${path}`).toBe(expected)
})
