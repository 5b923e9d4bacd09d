import fc from 'fast-check'

/** Random choices that depend only on TEST_SEED. */
export class Dice {
  private readonly numbers: number[] = fc.sample(fc.noBias(fc.nat()), 50_000)

  between(least: number, max: number): number {
    const number = this.numbers.pop()
    if (number === undefined) throw new Error('the test needs more random numbers')
    return least + (number % (max - least + 1))
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.between(0, items.length - 1)] as Item
  }

  /** These lines in one of `times` cases. */
  maybe(times: number, ...lines: string[]): string[] {
    return this.between(1, times) === 1 ? lines : []
  }
}
