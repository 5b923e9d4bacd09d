import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { TlsRequest } from '@lvs/host/requests'
import { decodeSavedText, quote } from '@lvs/plugin/text'
import { addPastedCause } from '../http/gather/secret-line.ts'
import { normalizeName, type ServiceOptions } from '../options.ts'

/** The PEM texts of a TLS connection. */
export type TlsFiles = Pick<TlsRequest, 'ca' | 'certificate' | 'key'>

const pemLimit = 4_194_304

export async function readTlsFiles(options: ServiceOptions, probes: Probes): Promise<Outcome<TlsFiles>> {
  const names = [
    ['ca', options['ca-cert']],
    ['certificate', options['client-cert']],
    ['key', options['private-key']],
  ] as const
  const texts: Record<string, string> = {}
  for (const [name, path] of names) {
    if (path === undefined) continue
    const bytes = await probes.readFile(path, pemLimit)
    if (!bytes.ok) return bytes
    const text = tidyPem(decodeSavedText(bytes.value))
    if (!text.includes('-----BEGIN '))
      return failure('malformed', `${quote(path)} is not a PEM file${addPastedCause(text, /-BEGIN /)}`)
    texts[name] = text
  }
  return success(texts)
}

/**
 * Repairs the layout of a PEM text.
 * OpenSSL skips an indented block, and one that `cat` has joined to the last line of another. It stops at an empty line.
 */
function tidyPem(text: string): string {
  const lines = text.replaceAll('----------BEGIN ', '-----\n-----BEGIN ').split('\n')
  // An encrypted key needs the empty line after its headers.
  const kept = lines
    .map(line => line.trim())
    .filter((line, at) => line !== '' || lines[at - 1]?.startsWith('DEK-Info:'))
  return `${kept.join('\n')}\n`
}

export function buildTlsRequest(options: ServiceOptions, serverName: string, files: TlsFiles): TlsRequest {
  const version = typeof options.ssl === 'object' ? options.ssl : undefined
  const verify = !options['no-verify'] || ('verify-cert' in options && options['verify-cert'] === true)
  const acceptsAnyName = verify && options['any-name']
  return {
    // SNI has no last dot (RFC 6066, 3), and some proxies compare it only in lower case.
    serverName: normalizeName(serverName),
    verify,
    ...(acceptsAnyName && { acceptsAnyName }),
    ...(acceptsAnyName && files.ca === undefined && { acceptsUnknownIssuer: true, usesAllRoots: true }),
    minVersion: version?.min,
    maxVersion: version?.max,
    // At a higher level, OpenSSL refuses these versions.
    ciphers: version?.min === 'TLSv1' || version?.min === 'TLSv1.1' ? 'DEFAULT@SECLEVEL=0' : undefined,
    ...files,
  }
}
