import { makeIdentity } from '../../../support/certificate.ts'

/** The name of the TLS service. */
export const siteName = 'www.example.com'

const authority = makeIdentity({ name: 'CA of the lab', isAuthority: true, from: -365, until: 365 })

/** The certificate authority that the monitoring host trusts, in PEM. */
export const trusted = authority.cert

/** Key and certificate of the service, in PEM. `until` is the number of days until the certificate expires. */
export function certificate(until: number, name: string = siteName): string {
  const { key, cert } = makeIdentity({ name, names: [name], from: -300, until, issuer: authority })
  return key + cert
}
