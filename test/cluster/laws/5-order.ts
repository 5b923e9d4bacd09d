/** The order of hosts, services and rules changes no state and no cause. */

import { isDeepStrictEqual } from 'node:util'
import { evaluate, rules } from '../../../lib/cluster/model/evaluate/rules.ts'
import { normalize } from '../../../lib/cluster/model/normalize/normalize.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { compareDecisions } from './support/decisions.ts'
import type { Dice } from './support/dice.ts'
import type { Law, Trial } from './support/law.ts'
import { Output } from './support/output.ts'

export const order: Law = {
  title: '5: the order changes no state and no cause',
  needs: [],
  minTrials: { hosts: [3, 500], services: [3, 500], reports: [3, 500], problems: [3, 500], rules: [3, 500] },
  *tryOn(before, { dice }) {
    if (before.status.state !== 'OK') yield shuffleRules(before.snapshot, dice)
    // A healthy cluster has few decisions that an order could change.
    for (const [kind, shuffle] of dice.choose(Object.entries(shuffles), before.status.state === 'OK' ? 1 : 3))
      yield compareDecisions(
        `${kind} in another order`,
        before,
        new Output({ ...before.snapshot, ...shuffle(before.snapshot, dice) }),
      )
  },
}

const shuffles: Readonly<Record<string, (snapshot: Snapshot, dice: Dice) => Partial<Snapshot>>> = {
  // The site file gives three lists of directors the same order. A shuffle would leave half of all pairs as they are.
  hosts: ({ layout, sources, origins }, dice) => ({
    layout: {
      ...layout,
      directors: layout.directors.toReversed(),
      realServers: dice.shuffle(layout.realServers),
    },
    sources: sources?.toReversed(),
    origins: origins?.toReversed(),
  }),
  services: ({ layout, websites }, dice) => ({
    layout: {
      ...layout,
      vips: dice.shuffle(layout.vips),
      services: dice.shuffle(layout.services).map(each => ({ ...each, servers: dice.shuffle(each.servers) })),
    },
    websites: websites && { ...websites, visits: dice.shuffle(websites.visits) },
  }),
  reports: ({ reports, views, direct, collectionErrors }, dice) => ({
    reports: dice.shuffle(reports),
    views: dice.shuffle(views),
    direct: direct && dice.shuffle(direct),
    collectionErrors: collectionErrors && dice.shuffle(collectionErrors),
  }),
  problems: ({ reports }, dice) => ({
    reports: reports.map(each => ({ ...each, problems: dice.shuffle(each.problems) })),
  }),
}

/** The later stages only get these problems. */
function shuffleRules(snapshot: Snapshot, dice: Dice): Trial {
  const facts = normalize(snapshot)
  const isSame: boolean = isDeepStrictEqual(evaluate(facts), evaluate(facts, dice.shuffle(rules)))
  return { kind: 'rules in another order', subject: '', demands: { 'the problems stay': isSame } }
}
