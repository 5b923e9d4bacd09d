import { placeholder } from '@lvs/host/findings'
import { thisDirector } from '#core/phrase.ts'

/** How sentences name the two directors. */
export const directors = {
  own: thisDirector,
  peer: placeholder('peer', 'the other director'),
  other: placeholder('peer', 'the other'),
  both: placeholder('pair', 'both directors'),
  theTwo: placeholder('pair', 'the two directors'),
} as const

export type Side = 'own' | 'peer'

export function opposite(side: Side): Side {
  return side === 'own' ? 'peer' : 'own'
}
