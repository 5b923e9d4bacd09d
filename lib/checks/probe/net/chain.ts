import type { X509Certificate } from 'node:crypto'

/** A path from the certificate of a server towards a root. */
interface Path {
  readonly last: X509Certificate
  /** Its certificate that expires first. */
  readonly end: X509Certificate
}

/**
 * The certificate whose expiry makes clients reject the server. They need only one valid path to a root that they trust.
 * So a superfluous or cross-signed certificate has no effect, as long as another path lasts longer.
 * @param sent the other certificates that the server has sent
 * @param trusted the certificates of this host
 */
export function findChainEnd(
  own: X509Certificate,
  sent: readonly X509Certificate[],
  trusted: readonly X509Certificate[],
): X509Certificate {
  const unused = new Set([...trusted, ...sent])
  const paths: Path[] = [{ last: own, end: own }]
  let untrusted: X509Certificate | undefined
  // The path that lasts longest comes first.
  for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
    const { last, end } = path
    const isRoot = last.subject === last.issuer && last.checkIssued(last)
    if (isRoot && trusted.includes(last)) return end
    const issuers = [...unused].filter(each => last.checkIssued(each) && last.verify(each.publicKey))
    if (issuers.length === 0) untrusted ??= end
    for (const issuer of issuers) {
      unused.delete(issuer)
      paths.push({ last: issuer, end: expiresBefore(issuer, end) ? issuer : end })
    }
    paths.sort((one, other) => Date.parse(one.end.validTo) - Date.parse(other.end.validTo))
  }
  return untrusted ?? own
}

export function expiresBefore(one: X509Certificate, other: X509Certificate): boolean {
  return Date.parse(one.validTo) < Date.parse(other.validTo)
}
