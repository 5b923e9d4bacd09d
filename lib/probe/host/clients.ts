import { type Client, parseHalfOpen, parseTcpMetrics } from '../../parsers/host/clients.ts'
import type { Deadline } from '../deadline.ts'
import type { Probes } from '../probes.ts'

/**
 * Hosts that use the services of this host: first those that still wait for a connection, then those whose connections have
 * ended. Needs no privilege. Empty if nobody is known. The output may be cut: a part of the clients is enough.
 */
export async function readClients(
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<readonly Client[]> {
  const ask = async (
    program: string,
    argv: readonly string[],
    parse: (text: string) => readonly Client[],
  ) => {
    const answer = await probes.command(program, argv, deadline)
    return answer.ok ? parse(answer.value.stdout) : []
  }
  const [waiting, earlier] = await Promise.all([
    ask('ss', ['-Hton', 'state', 'syn-recv'], parseHalfOpen),
    ask('ip', ['tcp_metrics', 'show'], parseTcpMetrics),
  ])
  return [...waiting, ...earlier]
}
