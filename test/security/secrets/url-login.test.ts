import { expect, test } from 'vitest'
import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import { listNginxSettings } from '../../../lib/balancers/nginx/settings.ts'
import { hidePassword } from '../../../lib/core/typed-host.ts'
import { replaceLogin } from '../../../lib/core/url-login.ts'
import { admitUrl } from '../../../lib/parsers/foreign/admit.ts'
import { maskSecrets } from '../../../lib/parsers/keepalived/file/secrets.ts'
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
    expect(admitUrl(url)).toBe('http://shop.example.com/in')
  },
)

test.each([
  'http://shop/@vite',
  'http://shop:8080/@vite',
  'http://shop:$port/@vite',
  'http://[2001:db8::1]/@vite',
  'http://unix:/run/app@1.sock:/',
  'unix:/run/app@1.sock',
  '/users/@me',
])('%s has no login', url => expect(replaceLogin(url)).toBe(url))
