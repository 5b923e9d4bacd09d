import { check } from '../../../lib/cluster/checks/lvs-cluster.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { examine } from '../../../lib/plugin/run/run.ts'
import { type Director, probesOf, siteFile } from './cluster.ts'

/** One run of check_lvs_cluster. */
export async function gather(
  directors: readonly Director[],
  { site = '', words = [] as string[], asked = [] as string[] } = {},
) {
  const call = readCall(check, ['--site', siteFile, '-t', '600', ...words])
  if ('exitCode' in call) throw new Error(call.stdout)
  const probes = probesOf(directors, site, asked)
  const { facts } = await examine(call, new AbortController().signal, { probes, colour: false })
  return (facts as { snapshot: Snapshot }).snapshot
}
