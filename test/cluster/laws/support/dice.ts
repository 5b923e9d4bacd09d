import { crc32 } from 'node:zlib'
import { makeRandom, type Random } from '../../../oracle/predictions/random.ts'

/** Dice make random choices that depend only on a text. */
export class Dice {
  readonly shuffle: Random['shuffle']

  constructor(seed: string) {
    this.shuffle = makeRandom(crc32(seed)).shuffle
  }

  choose<Item>(items: readonly Item[], max: number): Item[] {
    return this.shuffle(items).slice(0, max)
  }
}
