/** What a bind line of haproxy.cfg expects from a client (configuration.txt of HAProxy, chapter 5.1). */

import type { WebsiteAccess } from '#pools/tree.ts'
import { type ListedWebsite, readHostName } from '#proxy/proxy.ts'
import { type HaproxyLine, type HaproxySection, inherit, listFollowing, select } from './sections.ts'

/** One line of a crt-list. */
export interface ListedCertificate {
  readonly names: readonly string[]
  readonly demandsCertificate: boolean
}

export function listCertificateFiles(options: HaproxyLine): string[] {
  return listFollowing(options, 'crt-list')
}

/** Parses a crt-list. Its lines look like `/etc/ssl/shop.pem [verify required] shop.example.com !old.example.com`. */
export function readCertificateList(text: string): ListedCertificate[] {
  return text.split('\n').flatMap(row => {
    const [, settings = '', filters] =
      /^\s*[^\s#]\S*\s*(?:\[([^\]]*)\])?([^#]*)/.exec(row.slice(0, 4_000)) ?? []
    if (filters === undefined) return []
    const names: string[] = filters.split(/\s+/).flatMap(word => readHostName(word) ?? [])
    return { names, demandsCertificate: /\bverify\s+required\b/.test(settings) }
  })
}

/**
 * Completes `access` of each website from the `options` of a bind line. It is absent unless the port speaks HTTP or TLS.
 * Its `obstacle` is why a test request would fail. A website is split if only some of its names demand a client certificate.
 */
export function addAccess(
  websites: readonly ListedWebsite[],
  section: HaproxySection,
  options: HaproxyLine,
  certificates: readonly ListedCertificate[],
): ListedWebsite[] {
  const protocol: WebsiteAccess['protocol'] | undefined = findProtocol(section, options.includes('ssl'))
  if (protocol === undefined) return websites.map(({ access: _, ...each }) => each)
  const demanding: ListedCertificate[] = certificates.filter(certificate => certificate.demandsCertificate)
  const guarded = new Set(demanding.flatMap(({ names }) => names))
  // A crt-list line without names applies to those in its certificate, which are unknown here. So it may guard any name.
  const isAnyGuarded: boolean = demanding.some(({ names }) => names.length === 0)
  const common = isAnyGuarded ? 'client certificate' : findObstacle(section, options)
  const isGuarded = (name: string): boolean => guarded.has(name) || guarded.has(name.replace(/^[^.]*/, '*'))
  return websites.flatMap(({ names, access, ...website }) => {
    const groups = names.length === 0 ? [[false, names] as const] : [...Map.groupBy(names, isGuarded)]
    return groups.map(([demandsCertificate, own]) => ({
      ...website,
      names: own,
      access: {
        protocol,
        usesProxyHeader: options.includes('accept-proxy') || undefined,
        obstacle: demandsCertificate ? 'client certificate' : (common ?? access?.obstacle),
        pages: protocol === 'tls' ? [] : (access?.pages ?? []),
      },
    }))
  })
}

function findProtocol(section: HaproxySection, usesTls: boolean): WebsiteAccess['protocol'] | undefined {
  if (select(inherit(section), 'mode').at(-1)?.[0] === 'http') return usesTls ? 'https' : 'http'
  const readsSni: boolean = section.lines.some(line => line.some(word => /req[._]ssl_sni/.test(word)))
  return usesTls || readsSni ? 'tls' : undefined
}

function findObstacle({ lines }: HaproxySection, options: HaproxyLine): WebsiteAccess['obstacle'] {
  const has = (key: string, value: string): boolean => options[options.lastIndexOf(key) + 1] === value
  if (has('verify', 'required')) return 'client certificate'
  if (has('proto', 'h2')) return 'HTTP/2'
  // Such a rule only expects the header from some addresses.
  return lines.some(line => line.includes('expect-proxy')) ? 'PROXY protocol' : undefined
}
