import type { Facts } from '../facts.ts'
import type { RuleHandlers } from '../handlers.ts'
import { readSentProblem } from '../normalize/findings.ts'
import type { Problem } from '../problem.ts'
import { findTrafficThresholds } from '../traffic.ts'

export const capacityHandlers: RuleHandlers = {
  // The site file may switch off the alarms about the traffic of a service.
  'listen-overflows': {
    isUsual: ({ about }, { snapshot }) =>
      findTrafficThresholds(snapshot.trafficSettings, about.services ?? []) === undefined,
  },
}

/**
 * Reports services whose real servers have reached their uthreshold.
 * A director cannot see whether servers just below it still refuse clients, so it only sends advice (`shares`).
 * That becomes a problem if the test request fails through the VIP, although a real server responds directly.
 */
export function judgeFullServices(facts: Facts): Problem[] {
  return facts.directors.flatMap(({ name: host, shares }) =>
    shares.flatMap(sent => {
      if (sent.rule !== 'real-servers-full') return []
      const advice: Problem = readSentProblem(sent, { host, check: 'check_lvs_director' }, facts)
      const refusing = [...(advice.services ?? [])].filter(
        ({ answers, servers, findDirect }) =>
          !answers.or(true) && servers.some(server => findDirect(server)?.answers),
      )
      return refusing.length === 0
        ? []
        : { ...advice, services: new Set(refusing), state: 'CRITICAL', clients: 'some fail' }
    }),
  )
}
