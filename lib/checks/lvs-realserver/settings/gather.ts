import type { InterfaceSetting } from '../../../parsers/host/arp-settings.ts'
import { readSysctl } from '../../../probe/host/sysctl.ts'
import { type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'

/** A setting of IPv4 with a value for all interfaces and one for each. */
export async function readSetting(
  name: string,
  setting: string,
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<InterfaceSetting>> {
  const read = (place: string) => readSysctl(['net', 'ipv4', 'conf', place, setting], probes)
  const [all, own] = await Promise.all([read('all'), read(name)])
  if (!all.ok) return all
  return own.ok ? success({ all: all.value, own: own.value }) : own
}
