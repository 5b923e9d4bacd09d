import { type Case, idOf, type Peer } from './case.ts'
import { cases } from './cases.ts'
import { differences } from './differences.ts'

export const calls = cases.flatMap(each =>
  each.peers.map(peer => [`${peer} ${idOf(each)}`, peer, each] satisfies [string, Peer, Case]),
)
export const rows = differences.flatMap(each => each.cases)
