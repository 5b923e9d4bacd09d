/**
 * The part of a sentence that predicts an effect on clients.
 * The cluster check removes or postpones it if the evidence contradicts it.
 */

import { partsOf, placeholder } from '@lvs/host/findings'
import { findLeadingPlace, joinPhrases, type Phrase, say } from '@lvs/plugin/text'

/**
 * Returns the end of a sentence that says what the problem means for clients.
 * `checksPass` says whether the health checks of the directors still succeed, and is undefined if that is unknown.
 */
export function forecast(effect: string, checksPass?: boolean, link = ':'): Phrase {
  const checks = checksPass ? ', but health checks pass' : ' if the directors still send them here'
  return placeholder('forecast', `${link} clients ${effect}${checksPass === undefined ? '' : checks}`)
}

/** Removes the predicted effect from a sentence. It only fits the clients and health checks of an ordinary real server. */
export function withoutForecast(text: Phrase): Phrase {
  const parts = partsOf(text).filter(part => typeof part === 'string' || part.of !== 'forecast')
  return joinPhrases([{ parts }])
}

/** The variant of a mistake whose effect has not begun. */
export const nextStart: string = 'next-start'

/**
 * Rewords a mistake as a risk for the next start or reload.
 * The sentence of an agent begins with its place in the file, which stays in front.
 */
export function describeRisk(mistake: Phrase, event: string = 'start or reload'): Phrase {
  const [first = '', ...rest] = partsOf(mistake)
  const place: string | undefined = typeof first === 'string' ? findLeadingPlace(first) : undefined
  if (typeof first !== 'string' || place === undefined) return say`risk for the next ${event}: ${mistake}`
  return say`${place}: ${describeRisk({ parts: [first.slice(place.length + 2), ...rest] }, event)}`
}
