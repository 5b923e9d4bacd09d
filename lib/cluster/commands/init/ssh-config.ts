import type { Probes } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'

/** The settings of ssh for one host, by their names in lower case. */
export type SshConfig = ReadonlyMap<string, string>

/** What ssh would use for a host, also from ~/.ssh/config. */
export async function readSshConfig(host: string, probes: Probes, deadline: Deadline): Promise<SshConfig> {
  const run = await probes.command('ssh', ['-G', '--', host], withinSeconds(5, deadline))
  const lines = (run.ok ? run.value.stdout : '').matchAll(/^(\w+) (.+)$/gm)
  return new Map([...lines].map(([, name = '', value = '']) => [name, value]))
}
