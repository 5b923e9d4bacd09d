import { type Finding, state } from '../../../../core/finding.ts'
import { joinWords } from '../../../../core/text.ts'
import type { Ruleset } from '../../../../parsers/firewall/ruleset.ts'
import { findBlockades } from '../../../packet-filter/packet-to-follow.ts'
import { describeRule, hintToPass } from '../../../packet-filter/words.ts'
import type { DirectorView } from '../../director-view.ts'
import { listAdverts, listCopies } from '../../packet-filter/packets-to-follow.ts'

/**
 * A BACKUP that sees no adverts becomes MASTER, although the other director serves. On the usual MASTER, a dropped advert does
 * no harm: it may even be the only director.
 */
export function judgeAdverts({ instances }: DirectorView, ruleset: Ruleset): Finding[] {
  const masters = instances.flatMap(({ expected, role }) => (role === 'MASTER' ? expected : []))
  const raised = masters.filter(({ isBackup }) => isBackup)
  const adverts = [...listAdverts(raised, 'in'), ...listAdverts(masters, 'out')]
  return findBlockades(ruleset, adverts, ({ instance }) => instance).map(({ stop, journeys }) => {
    const names = joinWords(journeys.map(({ instance }) => instance))
    const whose = journeys[0].hooks.includes('input') ? 'other directors' : 'this director'
    const text = `the packet filter drops the adverts of ${whose}${describeRule(stop)}: ${names} may be MASTER on both`
    const hint = hintToPass(stop, [journeys[0].packet])
    return state('CRITICAL', text, { rule: stop.isMissing ? 'firewall' : 'firewall-refuses', hint })
  })
}

/** Missing copies do no harm until the next failover. */
export function judgeCopies({ expected }: DirectorView, ruleset: Ruleset): Finding[] {
  return findBlockades(ruleset, listCopies(expected?.syncDaemon), () => '').map(({ stop, journeys }) => {
    const way = journeys[0].hooks.includes('input') ? 'receives' : 'sends'
    const text = `the packet filter drops the connections that the sync daemon ${way}${describeRule(stop)}: clients will lose them at a failover`
    const hint = hintToPass(stop, [journeys[0].packet])
    return state('WARNING', text, { rule: stop.isMissing ? 'firewall' : 'firewall-refuses', hint })
  })
}
