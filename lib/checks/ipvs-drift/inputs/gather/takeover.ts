import type { VrrpInstance } from '@lvs/host/keepalived-conf'
import { readInterfaces } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Process } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { nameScript } from '#core/phrase.ts'
import type { TakeoverEvidence } from '#shared/takeover/facts.ts'
import { isStandbyOfAll, trackTakeover } from '#shared/takeover/gather.ts'
import type { DriftFacts } from '../../facts.ts'

/** Tracks whether a notify script fills the IPVS table. Returns the evidence if this director is a standby with an empty table. */
export async function gatherTakeover(
  { config, expected, table }: DriftFacts,
  instances: readonly VrrpInstance[],
  keepalived: Process,
  probes: Probes,
  deadline: Deadline,
): Promise<TakeoverEvidence | undefined> {
  const by: string | undefined = nameScript(instances)
  // `enter` is not empty if the table is in another network namespace, whose interfaces this check does not see.
  if (by === undefined || !expected.ok || !table.ok || table.value.enter?.length) return undefined
  const interfaces = await readInterfaces(probes, deadline)
  if (!interfaces.ok) return undefined
  const isStandby: boolean = isStandbyOfAll(instances, interfaces.value)
  const works: boolean = table.value.services.length > 0
  // A script may remove the virtual servers from the file of a standby. Then its earlier table is not expected any more.
  const under: Process | undefined = expected.value.virtualServers.length > 0 ? keepalived : undefined
  const parts = [{ name: 'table', by, isStandby, works, keepalived: under }]
  const evidence = await trackTakeover(`drift ${config}`, parts, deadline.today(), probes)
  return isStandby && !works ? evidence.table : undefined
}
