/** The certificates and chains of the servers, sound and flawed. */
import { generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { type CertificateRequest, type Identity, makeIdentity } from '../../support/certificate.ts'
import { allAddresses, type ChainName, siteNames } from './sites.ts'

type Chain = readonly [leaf: Identity, ...issuers: Identity[]]

/** Writes NAME.pem and NAME.key for each chain, and the files for --ca-cert and -J, into the current directory. */
export function writeCertificates(): void {
  const root = makeAuthority('Root')
  const issuing = makeAuthority('Issuing CA', { issuer: root })
  const stranger = makeAuthority('Another root')
  for (const [name, chain] of Object.entries(makeChains(root, issuing))) write(name, chain)
  write('root', [root])
  write('issuing', [issuing])
  write('stranger', [stranger])
  write('bundle', [stranger, root])
  write('client', [makeLeaf({ name: 'monitoring', names: ['monitoring.example.com'], issuer: root })])
}

function makeChains(root: Identity, issuer: Identity): Record<ChainName, Chain> {
  const issue = (more: Partial<CertificateRequest> = {}): Chain => [
    makeLeaf({ issuer, ...more }),
    more.issuer ?? issuer,
  ]
  const [leaf] = issue()
  const oldRoot = makeAuthority('Old root', { until: -10 })
  const crossSigned = makeAuthority(root.name, { issuer: oldRoot, keyOf: root, until: -10 })
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 1024 })
  return {
    sound: [leaf, issuer],
    rsa: issue({ isRsa: true }),
    'with-root': [leaf, issuer, root],
    unordered: [leaf, oldRoot, root, issuer],
    'expired-cross-signature': [leaf, issuer, crossSigned],
    'no-intermediate': [leaf],
    'self-signed': [makeLeaf({})],
    expiring: issue({ until: 20.5 }),
    'expiring-issuer': issue({ issuer: makeAuthority('Expiring CA', { issuer: root, until: 5 }) }),
    expired: issue({ until: -2 }),
    'not-yet-valid': issue({ from: 2 }),
    'expired-issuer': issue({ issuer: makeAuthority('Expired CA', { issuer: root, until: -2 }) }),
    'issuer-is-no-ca': issue({ issuer: makeLeaf({ name: 'No CA', issuer: root }) }),
    'wrong-signature': [makeLeaf({ issuer: makeAuthority(issuer.name) }), issuer],
    'short-key': issue({ keyOf: { ...leaf, privateKey } }),
    'wrong-name': issue({ names: ['wrong.example.org'] }),
    wildcard: issue({ names: ['*.example.com', '*.example.net'] }),
    'partial-wildcard': issue({ names: ['sh*.example.com'] }),
    'capital-name': issue({ names: ['SHOP.Example.COM'] }),
    'common-name': issue({ names: [] }),
    'only-addresses': issue({ names: allAddresses }),
  }
}

function makeAuthority(name: string, more: Partial<CertificateRequest> = {}): Identity {
  return makeIdentity({ name, from: -400, until: 900, isAuthority: true, ...more })
}

function makeLeaf(more: Partial<CertificateRequest>): Identity {
  const names = [...siteNames, ...allAddresses]
  return makeIdentity({ name: 'shop.example.com', names, from: -30, until: 365, ...more })
}

function write(name: string, chain: Chain): void {
  writeFileSync(`${name}.pem`, chain.map(({ cert }) => cert).join(''))
  writeFileSync(`${name}.key`, chain[0].key, { mode: 0o600 })
}
