import { expect, test } from 'vitest'
import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import { listNginxSettings } from '../../../lib/balancers/nginx/settings.ts'
import { maskSecrets } from '../../../lib/host/keepalived-conf/file/secrets.ts'
import { redactForeignUrl } from '../../../lib/host/secrets/redact.ts'
import { removeLogin } from '../../../lib/host/secrets/url-login.ts'
import { hidePassword } from '../../../lib/plugin/text/password.ts'
import { expectNoLeak } from './plant.ts'

test.each(['zqj/zqx', '/zqj', '//zqj', 'zqj@zqx', 'zqj@zqx/zqj', 'zqj$zqx', 'zqj#zqx', 'zqj?zqx', 'zqj:zqx'])(
  'no part of the password %s in a URL is shown',
  secret => {
    const url = `http://app:${secret}@shop.example.com/in`
    const file = parseNginxFile(`http { server { listen 80; location / { proxy_pass "${url}"; } } }`) ?? []
    const { entrances, pools } = readNginxConfig(file)
    const config = JSON.stringify([entrances, [...pools]])
    const others = [JSON.stringify(listNginxSettings(file)), hidePassword(url), maskSecrets(`path ${url}`)]
    expectNoLeak(secret, [config, ...others])
    expect(config).toContain('shop.example.com')
    expect(redactForeignUrl(url)).toBe('http://shop.example.com/in')
  },
)

test.each([
  'app:48151/zqj@shop',
  'jane.doe:48151/zqj@shop:8080/in',
  'app:48151/@shop.example.com',
  'app:48151/zqj@zqx/zqj@[2001:db8::1]',
  'app:$zqx/zqj@shop',
  'jane@corp:48151/zqj@shop',
])('a password that begins like a port is hidden: %s', login => {
  const url = `http://${login}`
  const file = parseNginxFile(`http { server { listen 80; location / { proxy_pass "${url}"; } } }`) ?? []
  const { entrances, pools } = readNginxConfig(file)
  const shown = [
    entrances,
    [...pools],
    listNginxSettings(file),
    redactForeignUrl(url),
    redactForeignUrl(`//${login}`),
  ]
  const typed = [hidePassword(url), hidePassword(login), maskSecrets(`path ${url}`)]
  expect(JSON.stringify([shown, typed])).not.toMatch(/48151|zq[jx]/)
})

test.each([
  'http://192.0.2.11:8080/logo@2x.png',
  'http://shop/logo@2x.png',
  'http://shop/@vite',
  'http://shop:8080/@vite',
  'http://shop:$port/@vite',
  'http://[2001:db8::1]/@vite',
  'http://unix:/run/app@1.sock:/',
  'unix:/run/app@1.sock',
  '/users/@me',
])('%s has no login', url => expect(removeLogin(url)).toBe(url))
