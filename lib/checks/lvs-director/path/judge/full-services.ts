import { joinWords } from '@lvs/plugin/text'
import { daemon, inspect, runAfter } from '#core/action.ts'
import { aboutAll } from '#core/finding.ts'
import { shortenKey } from '#core/service.ts'
import type { Finding } from '#findings.ts'
import { aboutLogError } from '#parsers/log/errors.ts'
import { type DirectorView, holdsVips, ifServing } from '../../director-view.ts'
import type { FullService } from '../facts.ts'
import { report } from '../rules.ts'

/** Milliseconds for which a rejection in the kernel's log describes the present. */
const maxRejectionAge: number = 60_000

const certainties = {
  full: { verb: 'refuses', case: undefined },
  'full earlier': { verb: 'may still refuse', case: 'if only an earlier run has seen that' },
  unknown: { verb: 'may refuse', case: 'if they are only close to it' },
} as const

/** Reports the virtual servers whose real servers are at their uthreshold, or may still be full after they have reached it. */
export function judgeFullServices(view: DirectorView): Finding[] {
  const { path, now } = view.facts
  const rejected = new Set(
    view.log?.troubles
      .filter(({ id, time = 0 }) => id === 'no-destination' && now - time < maxRejectionAge)
      .flatMap(each => aboutLogError(each).services ?? []),
  )
  // A standby only has copies of the connections, so a doubt about them helps nobody.
  const full = (path?.full ?? []).filter(({ state }) => state === 'full' || holdsVips(view))
  const groups = Map.groupBy(full, ({ key, state }) => (rejected.has(key) ? 'full' : state))
  return [...groups].map(([state, same]) => {
    const services: string[] = same.map(({ key }) => key)
    const { verb, case: softer } = certainties[state]
    const cause: string = describeCause(same[0] as FullService, state)
    return report(
      'real-servers-full',
      `IPVS ${verb} new clients of ${joinWords(services.map(shortenKey), 3)}: ${cause}`,
      {
        case: softer,
        about: aboutAll(same.map(({ key, vip }) => ({ services: [key], vips: vip ? [vip] : [] }))),
        clients: ifServing(view, 'some fail'),
        values: { virtualServers: same.length },
        actions: [
          inspect('See the limits', 'ipvsadm -Ln --thresholds'),
          runAfter('Raise uthreshold in keepalived.conf. If somebody set them with ipvsadm,', daemon.restart),
        ],
      },
    )
  })
}

/** @param concluded the state with the evidence of the log */
function describeCause(
  { name, connections, upper, lower, state, isHashed }: FullService,
  concluded: FullService['state'],
): string {
  if (state === 'full')
    return `${isHashed ? `${name} has reached its` : 'all real servers have reached their'} limit of connections (uthreshold ${upper})`
  const reached: string = `${name} has reached uthreshold ${upper},`
  return `${concluded === 'unknown' ? `if ${reached} it` : `${reached} and`} stays full until its ${connections} connections fall below ${lower}`
}
