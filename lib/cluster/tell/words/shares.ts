import { spell } from '../../../core/phrase.ts'
import type { Cluster } from '../../model/cluster.ts'

const mostRemarks = 3

/** Explains uneven shares in the picture. A standby has only copies of the connections, and maintenance needs no remark. */
export function describeShares({ directors, planned, index }: Cluster): string[] {
  const advice = directors.flatMap(({ isActive, shares }) => (isActive ? shares : []))
  const texts = advice
    .filter(({ about }) => !about?.realServers?.every(address => planned.includes(index.nameOf(address))))
    .map(({ text, phrase = text }) =>
      spell(phrase, ({ text, address = '' }) =>
        index.nameOf(address) === address ? text : `${index.nameOf(address)} at ${text}`,
      ),
    )
  return [...new Set(texts)].toSorted().slice(0, mostRemarks)
}
