/** Saves the services whose clients have vanished, and those whose clients must show the end of an alarm. */

import type { ClientRate, Occurrence } from '#wire/occurrences.ts'
import {
  type ClientSilence,
  hasRegularClients,
  identifySilence,
  isExplained,
  loadClientRates,
} from '../evidence/client-rates.ts'
import type { Facts } from '../facts.ts'
import type { Fault } from '../fault.ts'
import { isBrief, type Problem } from '../problem.ts'

/**
 * Returns an open alarm for each silence: a service whose clients have vanished.
 * An outage of a service with regular clients opens one too. Only real clients end it, so test requests alone cause no RECOVERY.
 * `usual` and `remaining` are the rates before and during the silence, and `outageEnd` is the last run that has seen the outage.
 */
export function continueSilences({ evidence, snapshot }: Facts, faults: readonly Fault[]): Occurrence[] {
  const { ended: now } = snapshot
  const silences = new Map(evidence.silences.map(silence => [silence.service, silence]))
  // The saved rates override those of this run, which the outage has lowered.
  const rates = new Map([
    ...evidence.rates.map(rate => [rate.service, rate] as const),
    ...loadClientRates(snapshot),
  ])
  const impacts = faults.flatMap(({ isPlanned, impacts }) => (isPlanned ? [] : impacts))
  for (const { target: service, problem } of impacts) {
    if (typeof service === 'string' || !needsClients(problem)) continue
    const known: ClientSilence | undefined = silences.get(service)
    // Continue a silence that this run has found, or that has a known cause.
    // An older unexplained one has nothing to do with this outage.
    const open: ClientSilence | undefined = known && (known.isNew || isExplained(known)) ? known : undefined
    const rate: ClientRate | undefined = rates.get(service.key)
    const { steady: usual = 0, unit = 'request' } = rate ?? {}
    const hadClients: boolean =
      !!problem.traffic && problem.traffic.source !== 'own requests' && !isBrief(problem)
    if (open || hadClients || (rate && hasRegularClients(rate)))
      silences.set(service, {
        service,
        since: now,
        usual,
        remaining: 0,
        unit,
        ...open,
        outageEnd: now,
        isAfterPause: undefined,
      })
  }
  return [...silences.values()].map(({ service, since, isUnseen: _unseen, isNew: _new, ...silence }) => ({
    kind: 'alarm',
    subject: identifySilence(service),
    first: since,
    last: now,
    silence,
  }))
}

/**
 * True if only real clients can show the end of this problem: an outage of a whole service, or failures in a source without a
 * history (`hasPast`), which vanish once the clients give up. A failed test request that only reaches one real server counts too,
 * because at the start of an outage the last minute still shows served clients.
 */
function needsClients({ clients, about, traffic, isOfOneServer }: Problem): boolean {
  return traffic ? !traffic.hasPast : (clients === 'all fail' || isOfOneServer === true) && !about.websites
}
