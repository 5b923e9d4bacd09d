import { quote } from '@lvs/plugin/text'
import { readTextFile } from '#files/text-file.ts'
import { firewallGap } from '#findings/firewall-gap.ts'
import { noteGap } from '#probes/gaps.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import type { InterfaceSetting } from '../parse/arp-settings.ts'

/**
 * Returns a numeric sysctl of this network namespace. Every user may read it.
 * The failure is `missing` if the kernel does not have this setting.
 * `words` are the parts of its name, such as `net`, `ipv4`, `conf`, `eth0.5`, `arp_ignore`.
 * They are separate because names of interfaces may contain dots.
 */
export async function readSysctl(
  words: readonly string[],
  probes: Pick<Probes, 'readFile' | 'noteGap'>,
): Promise<Outcome<number>> {
  const path = `/proc/sys/${words.join('/')}`
  const content = await readTextFile(path, 4_096, probes)
  const name = words.map(word => word.replaceAll('.', '/')).join('.')
  // rp_filter, and the settings of netfilter.
  const topic = name.includes('filter') ? firewallGap(name) : name
  if (!content.ok) return content.kind === 'missing' ? content : noteGap(topic, content, probes)
  if (/^-?\d{1,20}\n$/.test(content.value)) return success(Number(content.value))
  const text = `${path} is ${quote(content.value.trim(), 40)}, expected a line with a number`
  return noteGap(topic, failure('malformed', text), probes)
}

/** Returns an IPv4 sysctl that has a value for all interfaces and one for each, such as rp_filter. */
export async function readSetting(
  link: string,
  setting: string,
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<InterfaceSetting>> {
  const read = (place: string) => readSysctl(['net', 'ipv4', 'conf', place, setting], probes)
  const [all, own] = await Promise.all([read('all'), read(link)])
  if (!all.ok) return all
  return own.ok ? success({ all: all.value, own: own.value }) : own
}
