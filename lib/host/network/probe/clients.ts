import type { Deadline } from '@lvs/plugin'
import { formats } from '#probes/formats.ts'
import type { Probes } from '#probes/probes.ts'
import { readProgramOutput } from '#probes/sources.ts'
import { type Client, parseHalfOpen, parseTcpMetrics } from '../parse/clients.ts'

/**
 * Returns clients of this host's services: first those that still wait for a connection, then those whose connections have
 * ended. Needs no privilege. Empty if none is known.
 */
export async function readClients(
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<readonly Client[]> {
  const [waiting, earlier] = await Promise.all([
    readProgramOutput(['ss', '-Hton', 'state', 'syn-recv'], formats.halfOpen, probes, deadline),
    readProgramOutput(['ip', 'tcp_metrics', 'show'], formats.earlierClients, probes, deadline),
  ])
  return [
    ...(waiting.ok ? parseHalfOpen(waiting.value) : []),
    ...(earlier.ok ? parseTcpMetrics(earlier.value) : []),
  ]
}
