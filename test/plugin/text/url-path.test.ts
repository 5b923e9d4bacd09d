import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { hideTokens } from '../../../lib/plugin/text/password.ts'
import { hidePath, hideUrl, isPlainPath } from '../../../lib/plugin/text/url-path.ts'

test.each(
  `/ /web1.html /HealthCheck /healthz /health_check.php /api/v1.0/ping /_cluster/health /-/ready /.well-known/health
  /actuator/health/liveness /Microsoft-Server-ActiveSync/healthcheck.htm /OAB/healthcheck.htm /LBStatus /isUp /k8s/readyz
  /auth/health /oauth/token /status/200 /keepalivedcheck /jiankang/xintiao /var/www/shop.example.com/html`.split(
    /\s+/,
  ),
)('%s is plain', path => {
  expect(isPlainPath(path)).toBe(true)
})

test.each([
  ['/health/9f8e7d6c5b4a39281706f5e4d3c2b1a0', '/health/…'],
  ['/hc/k7f3a9c2/status', '/hc/…'],
  ['/s3cret.html', '/…'],
  ['/check/Summer2026', '/check/…'],
  ['/check/73912345', '/check/…'],
  ['/ping/ab12-cd34-ef56', '/ping/…'],
  ['/token/sesame', '/token/…'],
  ['/health/key-sesame', '/health/…'],
  ['/health/correcthorsebatterystaple', '/health/…'],
  ['/health/…', '/health/…'],
  ['/health?full=1', '/health'],
  ['/health;jsessionid=1', '/health'],
  ['/health\uff1fkey=1', '/health'],
  ['/ HTTP/1.0\\r\\nX-Key: 1', '/'],
])('%s is shown as %s', (path, shown) => {
  expect([hidePath(path), isPlainPath(path)]).toEqual([shown, false])
})

test.each([
  ['hex', 16],
  ['base64url', 16],
] as const)('of 10,000 tokens in %s with %i characters, at most 10 pass', (encoding, length) => {
  const make = (at: number) => createHash('sha256').update(`${at}`).digest(encoding).slice(0, length)
  const tokens: string[] = Array.from({ length: 10_000 }, (_, at) => make(at))
  expect(tokens.filter(token => isPlainPath(`/health/${token}`)).length).toBeLessThanOrEqual(10)
})

test('a URL keeps its host, without the login', () => {
  expect(hideUrl('https://a:b/c@web01a.example.com:8443/in/k7f3a9c2?x')).toBe(
    'https://web01a.example.com:8443/in/…',
  )
})

test('a message keeps its names and numbers', () => {
  expect(hideTokens('web-prod-01a: 268435456, not k7f3a9c2e41b8d6')).toBe('web-prod-01a: 268435456, not …')
})
