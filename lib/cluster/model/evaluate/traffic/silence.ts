/**
 * Reports the clients of a service that have vanished (a silence) together with a failover, a change or an outage.
 * Its `suspect` is that failover or change, and `outageEnd` is the last run that has seen the outage.
 */

import { describeAge, groupAlike, keysOf } from '@lvs/host/data'
import { type Action, elsewhere, inspect } from '@lvs/host/findings'
import { count, joinWords } from '@lvs/plugin/text'
import { minSecondsForNotification } from '#rules/traffic-thresholds.ts'
import { type ClientSilence, isSteady } from '../../evidence/client-rates.ts'
import type { Facts } from '../../facts.ts'
import type { RuleHandlers } from '../../handlers.ts'
import { listVipsOf, type Problem } from '../../problem.ts'
import { listTargets } from '../../target-names.ts'
import { adviseConfirmation } from './actions.ts'

export const silenceHandlers: RuleHandlers = { 'clients-vanished': { isDuplicate: areRequestsFailing } }

/** The seconds that the clients of a service with little traffic get to come back after a repair. */
const quietSeconds: number = 600

export function judgeSilences(facts: Facts): Problem[] {
  const { ended: now } = facts.snapshot
  // A silence only alarms while the test request works: with a suspect at once, and after an outage once clients had time.
  const isAlarm = ({ service, suspect, outageEnd, usual }: ClientSilence): boolean => {
    const waitMs: number = 1000 * (isSteady(usual) ? minSecondsForNotification : quietSeconds)
    return service.answers.or(true) && (outageEnd === undefined ? !!suspect : now - outageEnd >= waitMs)
  }
  const confirmation: Action = adviseConfirmation('the clients have left on purpose', facts.snapshot)
  // `usual` is the rate per second before the silence. `isUnseen`: no source of this run shows whether the clients are back.
  return groupAlike(
    facts.evidence.silences.filter(isAlarm),
    ({ suspect, isUnseen }) => `${suspect?.change ?? suspect?.text} ${isUnseen}`,
  ).map(same => {
    const [{ suspect, since, isUnseen, usual, unit }] = same
    const services = same.map(({ service }) => service)
    const vips: string[] = listVipsOf(services)
    const step: string =
      suspect && !suspect.change
        ? `On the router, check that the ARP entry or the route of ${joinWords(vips, 2)} leads to the new MASTER`
        : 'Test the service from the network of your clients'
    return {
      rule: 'clients-vanished',
      state: isUnseen ? 'UNKNOWN' : 'CRITICAL',
      text: describeSilences(same, now),
      clients: isUnseen ? 'unknown' : 'some fail',
      values: {
        change: suspect?.change,
        numbers: `The service had ${isSteady(usual) ? `${count(Math.round(60 * usual), unit)} a minute` : 'regular clients'} before`,
        lasted: Math.round((now - since) / 1000),
        symptom: isUnseen
          ? describeSilences(same, now)
          : `That began with ${suspect?.text ?? 'the outage before it'}`,
      },
      actions: [elsewhere(inspect(step)), confirmation],
      hasOwnFix: true,
      host: vips[0] ?? '',
      check: 'check_lvs_cluster',
      place: 'service',
      about: { vips, services: keysOf(services) },
      vips: new Set(vips),
      services: new Set(services),
      shows: 'service',
      breaks: [],
    }
  })
}

/**
 * True if a silence without a change is only the result of failing client requests, and these still have their own problem.
 * Failures whose source has no history (`hasPast`) open a silence, because only returning clients can prove their repair.
 */
function areRequestsFailing({ services = new Set(), values }: Problem, all: readonly Problem[]): boolean {
  const failing = new Set(
    all.flatMap(({ traffic, services = [] }) => (traffic?.hasPast === false ? [...services] : [])),
  )
  return values.change === undefined && services.isSubsetOf(failing)
}

/** Describes vanished clients: `the clients of 192.0.2.10:80 stopped coming 2 min ago`. */
export function describeSilences(all: readonly ClientSilence[], now: number): string {
  const { usual, remaining, since, isUnseen, isAfterPause } = all.reduce((one, other) =>
    other.usual > one.usual ? other : one,
  )
  const names: string = listTargets(all.map(({ service }) => service))
  if (isUnseen) return `no log or counter shows whether the clients of ${names} are back`
  if (isAfterPause) return `no client of ${names} has been seen since the checks work again`
  const who: string = remaining > Math.min(1, usual / 10) ? 'most clients' : 'the clients'
  return `${who} of ${names} stopped coming ${describeAge((now - since) / 1000)} ago`
}
