import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import { listDeclared } from '../../../lib/balancers/proxy/declared.ts'
import { findLogErrors, redactLogLine } from '../../../lib/host/log/parse/errors.ts'
import { followTracking } from '../../../lib/host/log/parse/tracking.ts'
import { nameError } from '../../../lib/host/secrets/errors.ts'
import { redactKeepalivedMessage } from '../../../lib/host/secrets/keepalived.ts'
import { phrases, splitList } from '../../../lib/host/secrets/known.ts'
import {
  redactCommandLine,
  redactForeignUrl,
  redactHttpStatus,
  redactText,
  redactToolMessage,
} from '../../../lib/host/secrets/redact.ts'
import { errors, expectNoLeak, keepalivedLines, plant, secrets } from '../../security/secrets/plant.ts'

test.each([
  [
    "[ALERT] (1) : config : parsing [/etc/haproxy/haproxy.cfg:31] : unknown keyword 'maxcon' in 'global' section; did you mean 'maxconn' maybe ?",
    "/etc/haproxy/haproxy.cfg:31: unknown keyword … in 'global' section; did you mean 'maxconn'",
  ],
  [
    'nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)',
    'bind() to 0.0.0.0:80 … (98: Address already in use)',
  ],
  [
    'nginx: [emerg] unknown directive "sesame" in /etc/nginx/sites-enabled/default:12',
    'unknown directive … /etc/nginx/sites-enabled/default:12',
  ],
  [
    'ERROR cannot write /var/lib/shop/sesame: No space left on device',
    'cannot write /var/lib/shop … No space left on device',
  ],
  ['cannot reach http://app:sesame@[2001:db8::1]:80/x', 'cannot reach … [2001:db8::1]:80'],
  ['open sesame failed', 'an unknown error'],
])('the error %j', (line, shown) => {
  expect(nameError(line)).toBe(shown)
})

const nginx: string = `http { client_body_temp_path /srv/uploads; server { listen 80; server_name shop.example.com;
  root /var/www/shop/; access_log /srv/logs/shop.log; location /a { alias /srv/X9fA/; } } }`

test.each([
  [
    '*7 open() "/srv/uploads/01" failed (13: Permission denied)',
    'open() /srv/uploads … (13: Permission denied)',
  ],
  ['*7 open() "/var/www/shop/sesame.conf" failed', 'open() /var/www/shop'],
  ['*7 open() "/var/www/shop-sesame/a" failed', 'open()'],
  ['*7 open() "/srv/X9fA/a" failed', 'open()'],
  ['open() "/srv/logs/shop.log" failed (2: No such file)', 'open() … /srv/logs … No such file'],
  [
    '*7 upstream SSL certificate does not match "shop.example.com"',
    'upstream SSL certificate does not match shop.example.com',
  ],
  [
    '*7 upstream SSL certificate does not match "sesame.example.com"',
    'upstream SSL certificate does not match',
  ],
  ['shop.example.com sesame', 'an unknown error'],
])('the error %j only shows the names that nginx.conf declares', (message, shown) => {
  const declared: Set<string> = listDeclared(readNginxConfig(parseNginxFile(nginx) ?? []))
  expect(nameError(`2027/01/01 03:00:00 [crit] 5#5: ${message}`, declared)).toBe(shown)
})

test.each([
  ["Unknown keyword 'priorité'", "Unknown keyword 'priorité'"],
  ["Unknown keyword 'sésame'", 'Unknown keyword …'],
  ["Unknown keyword 'real_sever'", "Unknown keyword 'real_sever'"],
  ["Unknown keyword 'sesame'", 'Unknown keyword …'],
  ["(VI_1) unknown authentication type 'master'", '(VI_1) unknown authentication type …'],
  ["number '1111' outside range [1, 255]", 'number … outside range [1, 255]'],
  ['Disabling misc script /bin/x master due to insecure', 'Disabling misc script /bin/x …'],
])('the message %j of keepalived', (line, shown) => {
  expect(redactKeepalivedMessage(line)).toBe(shown)
})

test('messages of tools, commands, URLs and statuses', () => {
  expect(redactToolMessage('sudo: unable to open sesame')).toBe("'sudo: unable to open …'")
  expect(['/bin/x', '/bin/x -p a', 'PW=a /bin/x'].map(redactCommandLine)).toEqual(['/bin/x', '/bin/x …', '…'])
  expect(['https://a:b@shop:8443/login?to=a', '/reset/X9fA/now', '/a/'].map(redactForeignUrl)).toEqual([
    'https://shop:8443/login?…',
    '/reset/…',
    '/a/',
  ])
  expect(['404 Not Found', '500 sesame'].map(redactHttpStatus)).toEqual(['404 Not Found', '500'])
})

const known = fc.constantFrom(...splitList(phrases), '192.0.2.1:80', '/etc/a/b.conf:3', '/var/lib/app/x')
const glue = fc.constantFrom(' ', ': ', " '", "' ", ' (', ') ', '=', ' in ', '\n')

test('no secret passes between known words, and a second pass changes nothing', () => {
  const property = fc.property(
    secrets,
    fc.array(fc.tuple(fc.option(known, { freq: 3 }), glue)),
    (secret, pieces) => {
      const text: string = pieces.map(([piece, after]) => (piece ?? secret) + after).join('')
      expectNoLeak(secret, [redactText(text), redactToolMessage(text), redactKeepalivedMessage(text)])
    },
  )
  fc.assert(property, { numRuns: 500 })
  for (const error of errors) expect(nameError(nameError(error))).toBe(nameError(error))
})

test.each(keepalivedLines)('the stored form of %j shows the same trouble', template => {
  const line = {
    source: 'keepalived',
    text: plant(template, 'sesame'),
    time: 1,
    pid: 1,
    priority: 6,
  } as const
  const stored = { ...line, text: redactLogLine(line) }
  expect(stored.text).not.toContain('sesame')
  expect(findLogErrors([stored])).toEqual(findLogErrors([line]))
  expect(followTracking([stored], 0).refused).toEqual(followTracking([line], 0).refused)
})

test('each phrase is known in any case, but not as a part of a word', () => {
  const all = splitList(phrases).flatMap(each => [
    each,
    each.toLowerCase(),
    each.replace(/^./, first => first.toUpperCase()),
  ])
  expect(all.filter(each => !redactText(each).includes(each))).toEqual([])
  expect(['xBroken pipe', 'Broken pipe2', 'Broken pipe_'].map(each => redactText(each))).toEqual([
    '…',
    '…',
    '…',
  ])
})
