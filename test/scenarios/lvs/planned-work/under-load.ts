import { count } from '../../../../lib/plugin/text/text.ts'
import { endClients, startClients } from '../../../lab/operations/clients.ts'
import { settle } from '../../../lab/topologies/lvs/cluster.ts'
import { addressOf, directors } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { isMissing } from '../../../lab/topologies/lvs/transients.ts'
import { watchNames } from '../../../lab/topologies/lvs/watches.ts'

/** Rejects only health checks: clients use the VIP, and not the addresses of the directors. */
const refuse = (action: '-I' | '-D') =>
  directors
    .map(
      name =>
        `iptables ${action} INPUT -s ${addressOf(name)} -p tcp --dport 80 -j REJECT --reject-with tcp-reset\n`,
    )
    .join('')

function underLoad(minutes: number): LvsScenario {
  return {
    title: `clients use all services for ${count(minutes, 'minute')}, and the health checks of one real server fail for five seconds`,
    topology: lvs({
      // The clients need the processor of the guest, too.
      pace: 5,
    }),
    cause: async (cluster, during) => {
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
    clients: 'are served',
    expect: {
      state: 'OK',
      quiet: watchNames,
      transients: isMissing(
        20,
        'its health checks have failed, and the directors have removed it until they pass again',
      ),
    },
  }
}

/** LAB_MINUTES=30 makes it longer. */
export const scenario = underLoad(Number(process.env.LAB_MINUTES ?? 1))
