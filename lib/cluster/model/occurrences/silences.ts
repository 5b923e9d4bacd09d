/** Saves the services whose clients have vanished, and those whose clients must show the end of an alarm. */

import type { Occurrence } from '#wire/occurrences.ts'
import {
  type ClientSilence,
  identifySilence,
  isExplained,
  loadClientRates,
} from '../evidence/client-rates.ts'
import { minMissing } from '../evidence/silence.ts'
import type { Facts } from '../facts.ts'
import type { Fault } from '../fault.ts'

/**
 * Returns an open alarm for each silence. An outage of a service with steady clients opens one too.
 * Only real clients end it, so test requests alone cause no RECOVERY.
 */
export function continueSilences({ evidence, snapshot }: Facts, faults: readonly Fault[]): Occurrence[] {
  const { ended: now } = snapshot
  const silences = new Map(evidence.silences.map(silence => [silence.service, silence]))
  const rates = loadClientRates(snapshot)
  const impacts = faults.flatMap(({ isPlanned, impacts }) => (isPlanned ? [] : impacts))
  for (const { target: service, problem } of impacts) {
    if (typeof service === 'string' || problem.clients !== 'all fail' || problem.about.websites) continue
    const known: ClientSilence | undefined = silences.get(service)
    // An older silence without a suspect is not one of this outage.
    const open: ClientSilence | undefined = known && (known.isNew || isExplained(known)) ? known : undefined
    const { steady: usual = 0, unit = 'request' } = rates.get(service.key) ?? {}
    if (open || 60 * usual >= minMissing)
      silences.set(service, { service, since: now, usual, remaining: 0, unit, ...open, outageEnd: now })
  }
  return [...silences.values()].map(({ service, since, isUnseen: _unseen, isNew: _new, ...silence }) => ({
    kind: 'alarm',
    subject: identifySilence(service),
    first: since,
    last: now,
    silence,
  }))
}
