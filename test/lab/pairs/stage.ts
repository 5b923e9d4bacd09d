import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { type Followed, follow, type Stage } from '../follow.ts'
import { type Director, directors } from './configs.ts'
import type { Pair } from './pair.ts'
import type { Scene } from './scene.ts'
import { firewallCmd, reloadZone } from './surroundings.ts'

/** Follows the printed steps. The fix must survive a reload and a reboot of each director that it has changed. */
export function followInPair(pair: Pair, scene: Scene, look: Snapshot): Promise<Followed> {
  const { byHand, cannotPlay, ...reader } = scene.reader ?? {}
  const onDirectors =
    (happen: (director: Director) => Promise<unknown>) => async (hosts: readonly string[]) => {
      const changed = directors.filter(each => hosts.includes(each))
      for (const director of changed.length === 0 ? directors : changed) await happen(director)
    }
  const reload = onDirectors(async director => {
    await reloadZone(pair, director)
    await pair.hosts[director].run(['systemctl', 'reload', 'keepalived', pair.design.proxy])
  })
  const reboot = onDirectors(async director => {
    await pair.reboot(director)
    await reloadZone(pair, director)
  })
  const events = Object.entries({ 'a reload': reload, 'a reboot': reboot })
  const stage: Stage = {
    standIns: firewallCmd,
    lacks: /^(tcpdump|kubectl)\b/,
    run: (host, script) =>
      pair.network.find(host as Director).run(['bash', '-c', script], { env: { HOME: '/root' } }),
    askClient: () => pair.findFailure(),
    askStatus: async () => (await pair.askStatus(scene.argv ?? [])).look,
    events: events.filter(([name]) => name !== cannotPlay),
  }
  return follow(look, stage, { ...reader, byHand: byHand && (() => byHand(pair)) })
}
