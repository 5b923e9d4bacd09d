import { placeholder } from '../../../core/phrase.ts'

/** How sentences name the two directors. */
export const directors = {
  own: placeholder('host', 'this director'),
  peer: placeholder('peer', 'the other director'),
  other: placeholder('peer', 'the other'),
  both: placeholder('pair', 'both directors'),
  theTwo: placeholder('pair', 'the two directors'),
} as const

export type Side = 'own' | 'peer'

export function opposite(side: Side): Side {
  return side === 'own' ? 'peer' : 'own'
}
