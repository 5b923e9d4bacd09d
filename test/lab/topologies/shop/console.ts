/** A user who follows the printed steps in the shop. */
import { describeClients } from '../../runner/answers.ts'
import type { Console } from '../../runner/follow.ts'
import type { Clients } from '../../runner/recordings.ts'
import { openSnapshot } from '../../runner/snapshot-files.ts'
import { monitor } from '../booted/shape.ts'
import { standIns } from '../lvs/console.ts'
import { router, type ShapeName } from './changes.ts'
import { askStatus, isInGuest, measureClients, type Shop } from './cluster.ts'
import { threeServers } from './hosts.ts'
import { listDirectors } from './testbed.ts'

const maxSamples: number = 8

export function makeConsole(shop: Shop, shape: ShapeName): Console {
  const directors: readonly string[] = listDirectors(shape)
  return {
    names: { all: [...directors, ...threeServers, router, monitor], directors, monitor },
    standIns: isInGuest(shape) ? standIns : '',
    lacks: isInGuest(shape) ? undefined : /^tcpdump\b/,
    run: shop.run,
    async askClient() {
      for (let sample = 1; ; sample++) {
        const clients: Clients = await measureClients(shop, 6)
        if (clients.result === 'are served') return undefined
        if (sample === maxSamples) return describeClients(clients).trim()
      }
    },
    askStatus: async () => openSnapshot((await askStatus(shop)).look),
    // An alarm about traffic stays open until enough good requests prove the repair.
    maxRuns: 10,
  }
}
