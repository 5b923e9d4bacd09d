/** The part of a sentence that predicts an effect. The cluster removes or postpones it if the evidence contradicts it. */

import { findLeadingPlace, joinPhrases, type Phrase, say } from '@lvs/plugin/text'
import { partsOf, placeholder } from '#core/phrase.ts'

/**
 * The end of a sentence: what the problem means for clients.
 * @param checksPass whether health checks of the directors still succeed; undefined if that is unknown
 */
export function forecast(effect: string, checksPass?: boolean, link = ':'): Phrase {
  const checks = checksPass ? ', but health checks pass' : ' until the directors stop sending them here'
  return placeholder('forecast', `${link} clients ${effect}${checksPass === undefined ? '' : checks}`)
}

/** A forecast is about the clients and health checks of an ordinary real server. */
export function withoutForecast(text: Phrase): Phrase {
  const parts = partsOf(text).filter(part => typeof part === 'string' || part.of !== 'forecast')
  return joinPhrases([{ parts }])
}

/** The variant of a mistake whose effect has not begun. */
export const nextStart: string = 'next-start'

/** @param mistake the sentence of an agent begins with its place, which must stay in front */
export function describeRisk(mistake: Phrase, event: string = 'start or reload'): Phrase {
  const [first = '', ...rest] = partsOf(mistake)
  const place: string | undefined = typeof first === 'string' ? findLeadingPlace(first) : undefined
  if (typeof first !== 'string' || place === undefined) return say`risk for the next ${event}: ${mistake}`
  return say`${place}: ${describeRisk({ parts: [first.slice(place.length + 2), ...rest] }, event)}`
}
