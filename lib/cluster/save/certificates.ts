import type { Probes } from '@lvs/host/probes'
import { openOfCluster } from '#collect/cluster-keys.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import { listCertificates } from '#model/certificates.ts'
import { type Certificate, certificateSchema } from '#wire/certificate.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'

/** Adds the certificates that earlier runs have seen, and saves those of this snapshot for the next run. */
export async function addSavedCertificates(
  snapshot: Snapshot,
  options: ClusterOptions,
  probes: Probes,
): Promise<Snapshot> {
  const file = openOfCluster<readonly Certificate[]>(
    clusterFiles.certificates,
    [options, options.config, options.cluster],
    probes,
    certificateSchema.array(),
  )
  const whole: Snapshot = { ...snapshot, lastCertificates: (await file.load()) ?? [] }
  await file.save(listCertificates(whole))
  return whole
}
