import { quote } from '../../../core/text.ts'
import type { TlsRequest } from '../../../probe/net/tls.ts'
import { failure, type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import type { ServiceOptions } from '../options.ts'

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
    const text = bytes.value.toString('latin1')
    if (!text.includes('-----BEGIN ')) return failure('malformed', `${quote(path)} is not a PEM file`)
    texts[name] = text
  }
  return success(texts)
}

export function buildTlsRequest(options: ServiceOptions, serverName: string, files: TlsFiles): TlsRequest {
  const version = typeof options.ssl === 'object' ? options.ssl : undefined
  return {
    serverName,
    verify: !options['no-verify'],
    minVersion: version?.min,
    maxVersion: version?.max,
    ...files,
  }
}
