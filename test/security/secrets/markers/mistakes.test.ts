import { expect, test } from 'vitest'
import { runCheck } from '../../../../lib/cluster/registry.ts'
import { objects } from '../../../cluster/commands/objects/classic/support.ts'
import { takeSample } from '../../../support/sweep.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { listLeaks, plant } from './markers.ts'

const configWith = (lines: string): string => `vrrp_instance VI_1 {
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    192.0.2.10
  }
}
virtual_server 192.0.2.10 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
  real_server 192.0.2.21 80 {
    SSL_GET {
      ${lines}
    }
  }
}
`

const inConfig: readonly string[] = [
  'url {\npath /health/@@ status_code 200\n}',
  'url { path /health/@@ }',
  'url { path /@@\nstatus_code 2000\n}',
  'url {\npath health/@@\n}',
  'url {\npath http://192.0.2.21/@@\n}',
  'url {\npath "/health/@@\n}',
  'url {\npath /health/@@#top\n}',
  'url {\npath /health/@@!\n}',
  'url {\npath /a/@@\npath /b/@@\n}',
  'url {\npath=/health/@@\n}',
  'url {\npath\u00a0/health/@@\n}',
  'url {\npath \uff0fhealth/@@\n}',
  'url {\npath/health/@@\n}',
  'url {\npath /health /@@\n}',
  'url {\npath\n/health/@@\n}',
  'url {\nPath /health/@@\n}',
  'url {\npth /health/@@\n}',
  'url /health/@@',
  'url /health/@@ {\n}',
  'path /health/@@',
  '$URL=health/@@\nurl {\npath $URL\n}',
  'url {\npath /$MISSING/@@\n}',
  'url {\npath "/ HTTP/1.0\\r\\nX-Key: @@"\n}',
  'virtualhost "shop\\r\\nX-Key: @@"\nurl {\npath /\n}',
]

test.each(takeSample(inConfig, 3))('no output has the secret of %j in keepalived.conf', async lines => {
  using directory = makeDirectory()
  const file = directory.write('lvs1.conf', plant(configWith(lines).replaceAll('@@', '@config:path@')), 0o600)
  const check = (...words: string[]) =>
    runCheck(['check_keepalived_config', '--copy', '--strict', file, ...words], new AbortController().signal)
  const results = await Promise.all([
    check('-vvv'),
    check('--output', 'json'),
    objects('nagios', file, '--anyway', '--offline'),
  ])
  expect(results[0].stdout).toMatch(/^KEEPALIVED CONFIG [OWC]/)
  expect(listLeaks(results.map(({ stdout, stderr }, at) => [`output ${at}`, stdout + stderr]))).toEqual([])
})

test('no comparison of two files shows their tokens', async () => {
  using directory = makeDirectory()
  const [one = '', other = ''] = ['one', 'other'].map(name =>
    directory.write(`${name}.conf`, plant(configWith(`url {\npath /health/@config:${name}@\n}`)), 0o600),
  )
  const texts = ['--peer', '--backup'].map(async (option): Promise<[string, string]> => {
    const words: string[] = ['check_keepalived_config', '--copy', one, option, other, '-vvv']
    return [option, (await runCheck(words, new AbortController().signal)).stdout]
  })
  for (const [, text] of await Promise.all(texts)) expect(text).toMatch(/^KEEPALIVED CONFIG [OWC]/)
  expect(listLeaks(await Promise.all(texts))).toEqual([])
})

const inOptions: readonly string[] = [
  'authorization: @@',
  'authorization: monitor: @@',
  'authorization: monitor:a #@@',
  'authorization: !@@',
  'authorization: &@@',
  'authorization: *@@',
  'authorization: %@@',
  'authorization: |@@',
  'authorization: "monitor:@@',
  'authorization: "monitor:\\q@@"',
  'authorization: \u201cmonitor:@@\u201d',
  'authorization\uff1amonitor:@@',
  'authorization:monitor:@@',
  'authorization=monitor:@@',
  'authorization: [monitor:@@, monitor:@@]',
  'authorization: { monitor: @@ }',
  'authorization: "monitor:@@"\nauthorization: "monitor:@@"',
  'authorisation: monitor:@@',
  'password: @@',
  'auth-file: monitor:@@',
  'header: X-Key: @@',
  'header: [X-Key: @@]',
  'header:\n  - X-Key: @@',
  'header: ["X-Key @@"]',
  'header: { X-Key: @@ }',
  '{ post: a=1,pin=@@ }',
  '{ header: X-Key:1,@@ }',
  'post: |\n  pin=@@',
  'post: "pin=@@ "',
  'url: health/@@',
  'url: /a b/@@',
  'url: [/a/@@, /b/@@]',
  'hostname: "https://monitor:@@@shop.example.com/"',
  'hostname: "https://shop.example.com/@@"',
  'hostname: "shop.example.com/@@"',
  'send: AUTH @@',
  'authorization: "monitor:@@"',
]

const inSite: readonly string[] = [
  ...inOptions.map(lines => `services:\n  "192.0.2.10:80":\n    options:\n${lines.replace(/^/gm, '      ')}`),
  'services:\n  "192.0.2.10:80": { authorization: "monitor:@@" }',
  'services:\n  "192.0.2.10:80": { options: "-a monitor:@@" }',
  'services:\n  "192.0.2.10:80": "-a monitor:@@"',
  'services:\n  "192.0.2.10:80": { options: ["-a", "monitor:@@"] }',
  'services:\n  "192.0.2.10:80": { check: tcp, options: { authorization: "monitor:@@" } }',
  'services:\n  "192.0.2.10:81": { options: { authorization: "monitor:@@" } }',
  'options: { check_vip_service: { authorization: "monitor:@@" } }\nservices: { "192.0.2.10:80": { options: { authorization: "a:@@" } } }',
  'options: { check_lvs_realserver: { url: /health/@@ } }',
  'options: { check_lvs_cluster: { call: "check_vip_service -a monitor:@@" } }',
  'options: { check_lvs_cluster: { call: "check_vip_service \'monitor:@@" } }',
  'websites: { shop.example.com: { url: "health/@@" } }',
  'websites: { shop.example.com: { url: "https://monitor:@@@shop.example.com/" } }',
  'websites: { shop.example.com: { url: "https://other.example.com/@@" } }',
  'websites: { shop.example.com: "/health/@@" }',
]

test.each(takeSample(inSite, 6))('no output has the secret of %j in a site file', async lines => {
  using directory = makeDirectory()
  directory.write('lvs1.conf', configWith('url {\npath /\n}'))
  const text: string = `directors: [{ name: lvs1, address: 192.0.2.2, config: lvs1.conf }]\n${lines}\n`
  const site: string = directory.write('shop.yaml', plant(text.replace(/@@(?=@?)/g, '@site:mistake@')), 0o600)
  const words: string[] = ['--site', site, '--offline']
  const results = [
    await objects('nagios', ...words),
    await objects('icinga2', ...words, '-o', directory.path),
  ]
  expect(results[1]?.stdout).toMatch(/^LVS OBJECTS/)
  expect(listLeaks(results.map(({ stdout, stderr }, at) => [`output ${at}`, stdout + stderr]))).toEqual([])
})
