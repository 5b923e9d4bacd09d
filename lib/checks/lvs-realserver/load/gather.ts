import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import { countProcessors, type LoadAverages, parseLoadAverages } from '@lvs/host/system'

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
