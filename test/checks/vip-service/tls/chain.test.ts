import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { type Identity, makeIdentity } from '../../../support/certificate.ts'
import { makeCertificates } from '../../../support/certificates.ts'
import { behaviours, startTcp } from '../../../support/tcp-server.ts'
import { startVipService } from '../../../support/vip-service.ts'

const { folder, remove } = makeCertificates()
afterAll(remove)

const makeAuthority = (name: string, until: number, issuer?: Identity, keyOf?: Identity) =>
  makeIdentity({ name, from: -100, until, issuer, keyOf, isAuthority: true })
const root = makeAuthority('Root', 900)
const middle = makeAuthority('Middle', 500, root)
const oldRoot = makeAuthority('Old root', -3.5)
const crossSigned = makeAuthority('Root', -3.5, oldRoot, root)
const renew = (until: number) => makeAuthority('Middle', until, root, middle)
const own = makeIdentity({ name: 'www', names: ['127.0.0.1'], from: -1, until: 200.5, issuer: middle })

test.each<[string, Identity[], Identity[], RegExp]>([
  ['a long chain', [middle], [root], /OK.*'www' expires in 200 days/],
  [
    'an intermediate',
    [renew(5.5)],
    [root],
    /CRITICAL.*intermediate certificate 'Middle' expires in 5 days.*certificate_days=5;/,
  ],
  ['an expired intermediate', [renew(-2.5)], [root], /CRITICAL.*'Middle' expired 2 days ago[^(]*\|/],
  ['a root', [middle], [makeAuthority('Root', 20.5, undefined, root)], /WARNING.*root certificate 'Root'/],
  ['a superfluous cross-signed root', [middle, crossSigned], [root, oldRoot], /OK.*'www' expires/],
  ['the same without its issuer', [middle, crossSigned], [root], /OK.*'www' expires/],
  ['an old and a new intermediate', [renew(5.5), middle], [root], /OK.*'www' expires/],
  ['a stranger', [makeAuthority('Other', 2, root), renew(20.5)], [root], /WARNING.*'Middle'/],
])('-C with %s', async (_, sent, trusted, expected) => {
  const file = join(folder, 'trusted.pem')
  writeFileSync(file, trusted.map(({ cert }) => cert).join(''))
  const cert = [own, ...sent].map(each => each.cert).join('')
  await using server = await startTcp(behaviours.silent, { tls: { identity: { ...own, cert } } })
  const { stdout } = await startVipService([server.endpoint, '--ca-cert', file, '-C', '30,14', '-t', '25'])
  expect(stdout).toMatch(expected)
})
