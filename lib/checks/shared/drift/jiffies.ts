/** The persistence timeout of a virtual server: configured in seconds, in the kernel's table in jiffies. */
export interface TimeoutPair {
  readonly seconds: number
  readonly jiffies: number
}

/** The jiffies per second of usual server kernels (kernel/Kconfig.hz). */
const usualRates: readonly number[] = [100, 250, 300, 1000]

/**
 * Deduces how many jiffies make a second: the number at which most timeouts are as configured.
 * Users cannot query the kernel for it (`getconf CLK_TCK` is another number).
 * Returns undefined if the timeouts do not show it.
 */
export function deduceRate(pairs: readonly TimeoutPair[]): number | undefined {
  const votes = new Map<number, number>()
  for (const { seconds, jiffies } of pairs) {
    const rate = jiffies / seconds
    if (Number.isInteger(rate)) votes.set(rate, (votes.get(rate) ?? 0) + 1)
  }
  // An unusual number counts only if it makes all timeouts right, and they are different ones.
  const areDifferent = new Set(pairs.map(({ seconds }) => seconds)).size > 1
  const [best, second] = [...votes]
    .filter(([rate, count]) => usualRates.includes(rate) || (areDifferent && count === pairs.length))
    .toSorted(([, a], [, b]) => b - a)
  return best?.[1] === second?.[1] ? undefined : best?.[0]
}

/** True if the timeouts are equal on a usual kernel. */
export function fitsUsualRate({ seconds, jiffies }: TimeoutPair): boolean {
  return usualRates.some(rate => seconds * rate === jiffies)
}
