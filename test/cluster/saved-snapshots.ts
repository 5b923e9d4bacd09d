import { parts } from '../../lib/checks/registry.ts'
import { runStatus } from '../../lib/cluster/commands/status/command.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { type Director, probesOf, siteFile } from './lvs-failover/cluster.ts'

/** The look of a live run of `status`, whose agents answer without a packet. */
export async function lookAt(
  directors: readonly Director[],
  site = '',
  ...words: readonly string[]
): Promise<Snapshot> {
  const program = { checks: parts, probes: probesOf(directors, site), siteDirectory: '/none', colour: false }
  const argv = ['--site', siteFile, '--output', 'json', ...words]
  const { outlook: _, ...look } = JSON.parse(
    (await runStatus(argv, new AbortController().signal, program)).stdout,
  ).facts
  return look
}
