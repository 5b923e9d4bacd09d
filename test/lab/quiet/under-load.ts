import { count } from '../../../lib/core/text.ts'
import { settle } from '../cluster.ts'
import type { Day } from '../day.ts'
import { addressOf, directors } from '../network.ts'
import { endClients, startClients } from '../operations/clients.ts'
import { isMissing } from '../transients.ts'

/** Rejects only health checks: clients use the VIP, and not the addresses of the directors. */
const refuse = (action: '-I' | '-D') =>
  directors
    .map(
      name =>
        `iptables ${action} INPUT -s ${addressOf(name)} -p tcp --dport 80 -j REJECT --reject-with tcp-reset\n`,
    )
    .join('')

export function underLoad(minutes: number): Day {
  return {
    title: `clients use all services for ${count(minutes, 'minute')}, and the health checks of one real server fail for five seconds`,
    plan: async (cluster, during) => {
      const { r4 } = cluster.hosts
      await startClients(cluster)
      const half = (minutes * 60 - 5) / 2
      await during.wait(half)
      await r4.shell(refuse('-I'))
      await during.wait(5)
      await r4.shell(refuse('-D'))
      await during.wait(half)
      await settle(cluster)
      for (const { url, failure } of await endClients(cluster))
        if (failure !== undefined) during.problem(`a request failed: ${url}: ${failure}`)
    },
    // The clients need the processor of the guest, too.
    pace: 5,
    transients: isMissing(
      20,
      'its health checks have failed, and the directors have removed it until they pass again',
    ),
  }
}

/** `npm run lab -- soak` runs it for 30 minutes. */
export const day = underLoad(1)
