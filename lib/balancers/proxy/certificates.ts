/**
 * Finds certificate files that have changed since a proxy has loaded them, which it only does at a start or a reload.
 * The agent opens none, because a file may contain the key.
 */

import type { Probes } from '@lvs/host/probes'
import { type CertificateFile, maxCertificateFiles } from '#pools/program.ts'
import { isAfterLoad } from './change.ts'
import type { ProxyConfig, RunningProxy } from './proxy.ts'

const maxExamined: number = 300
/** HAProxy takes no certificate from these files of a directory. */
const companions: RegExp = /^\.|\.(?:key|issuer|ocsp|sctl)$/
const plainPath: RegExp = /^[\w./*@+-]{1,150}$/

/** Returns the files, the changed ones first. undefined if the proxy has loaded them all. */
export async function examineCertificates(
  proxy: RunningProxy,
  { certificates = [] }: ProxyConfig,
  probes: Probes,
): Promise<CertificateFile[] | undefined> {
  // A user other than root may have chosen these paths.
  if (proxy.distrust) return undefined
  const queue: string[] = [...certificates]
  const files: CertificateFile[] = []
  for (const [at, path] of queue.entries()) {
    if (at >= maxExamined) break
    const about = await probes.describeFile(path)
    if (!about.ok || !plainPath.test(path)) continue
    const { type, modified, entered = 0 } = about.value
    // `entered` is the ctime of the path. It counts too: a copy may keep the mtime of its source, and certbot only moves a link.
    if (type === 'file') files.push({ path, isChanged: isAfterLoad(Math.max(modified, entered), proxy) })
    else if (type === 'directory' && at < certificates.length)
      queue.push(...(await listDirectory(path, probes)))
  }
  files.sort((one, other) => Number(other.isChanged) - Number(one.isChanged))
  return files[0]?.isChanged ? files.slice(0, maxCertificateFiles) : undefined
}

async function listDirectory(directory: string, probes: Probes): Promise<string[]> {
  const names = await probes.listDirectory(directory, maxExamined)
  if (!names.ok) return []
  return names.value.flatMap(name => (companions.test(name) ? [] : `${directory.replace(/\/$/, '')}/${name}`))
}
