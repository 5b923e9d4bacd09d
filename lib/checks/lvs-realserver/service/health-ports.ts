/** Reports a service that runs, but does not listen where the health checks of the directors connect. */

import { familyOf, formatEndpoint } from '@lvs/host/addresses'
import { fix, type ProblemSubjects } from '@lvs/host/findings'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { OwnEndpoint } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import type { LocalServerFacts } from '../facts.ts'
import { aboutTargets } from '../sentences.ts'
import type { ServicePortState } from './listening.ts'
import { report } from './rules.ts'

export function judgeHealthPorts(
  ports: readonly ServicePortState[],
  { closed = [] }: LocalServerFacts,
): Finding[] {
  const found = ports.flatMap(({ isOpen, target }) => {
    const { healthPorts = [], rip, vip = '' } = target
    const isOwn = (address: string): boolean => (rip ? address === rip : familyOf(address) === familyOf(vip))
    const own = closed.filter(({ address, port }) => isOwn(address) && healthPorts.includes(port))
    return isOpen && own.length > 0 ? { target, own } : []
  })
  if (found.length === 0) return []
  return [
    reportHealthPorts(
      found.flatMap(({ own }) => own),
      aboutTargets(found.map(({ target }) => target)),
    ),
  ]
}

/** Makes the finding for these closed endpoints. The monitoring host calls this too, if only it knows the health checks. */
export function reportHealthPorts(closed: readonly OwnEndpoint[], about: ProblemSubjects): Finding {
  const names: string = joinWords(uniq(closed.map(({ address, port }) => formatEndpoint(address, port))), 3)
  const text = `nothing listens on ${names}, where the health checks connect, so the directors send no clients`
  return report('health-port-closed', text, {
    about,
    clients: 'nothing yet',
    actions: [fix(`Let the service listen on ${names} too, then restart it`)],
  })
}
