import type { Probes } from '../probe/probes.ts'
import { nameInCache } from './look/last-known.ts'
import { listCertificates } from './model/certificates.ts'
import type { ClusterOptions } from './site/options/options.ts'
import { certificateSchema } from './wire/certificate.ts'
import { readStoredList } from './wire/fields.ts'
import type { Snapshot } from './wire/look.ts'

/** Bytes. */
const sizeLimit: number = 16_000_000

/** Adds the certificates that earlier runs have seen, and stores those of this look for the next one. */
export async function recallCertificates(
  look: Snapshot,
  options: ClusterOptions,
  { store }: Probes,
): Promise<Snapshot> {
  const name: string = nameInCache(options, 'certificates', options.config, options.cluster)
  const stored = await store.read(name, sizeLimit)
  const lastCertificates = stored.ok ? readStoredList(certificateSchema.array(), stored.value) : []
  const whole: Snapshot = { ...look, lastCertificates }
  await store.write(name, JSON.stringify(listCertificates(whole)))
  return whole
}
