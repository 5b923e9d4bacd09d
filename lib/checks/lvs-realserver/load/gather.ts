import { countProcessors, type LoadAverages, parseLoadAverages } from '#parsers/host/load.ts'
import { failure, type Outcome, success } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'

export async function readLoad(probes: Probes): Promise<Outcome<LoadAverages>> {
  const [loadavg, online] = ['/proc/loadavg', '/sys/devices/system/cpu/online'] as const
  const content = await probes.readFile(loadavg, 4_096)
  if (!content.ok) return content
  const averages = parseLoadAverages(content.value.toString('latin1'))
  if (averages === undefined) return failure('malformed', `${loadavg} does not contain load averages`)
  const processors = await probes.readFile(online, 65_536)
  if (!processors.ok) return processors
  const cores = countProcessors(processors.value.toString('latin1'))
  return cores === undefined || cores === 0
    ? failure('malformed', `${online} does not contain processors`)
    : success({ averages, cores })
}
