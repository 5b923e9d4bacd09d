import type { Finding } from '../../../../core/finding.ts'
import { placeholder, say } from '../../../../core/phrase.ts'
import { joinWords } from '../../../../core/text.ts'
import type { Ruleset } from '../../../../parsers/firewall/ruleset.ts'
import { findBlockades } from '../../../packet-filter/packet-to-follow.ts'
import { describeRule, hintToPass, ruleOfStop, valuesOfStop } from '../../../packet-filter/words.ts'
import type { DirectorView } from '../../director-view.ts'
import { listAdverts, listCopies } from '../packets-to-follow.ts'
import { report } from '../rules.ts'

/**
 * A BACKUP that sees no adverts becomes MASTER, although the other director serves. On the usual MASTER, a dropped advert does
 * no harm: it may even be the only director.
 */
export function judgeAdverts({ instances }: DirectorView, ruleset: Ruleset): Finding[] {
  const masters = instances.flatMap(({ expected, role }) => (role === 'MASTER' ? expected : []))
  const raised = masters.filter(({ isBackup }) => isBackup)
  const adverts = [...listAdverts(raised, 'in'), ...listAdverts(masters, 'out')]
  return findBlockades(ruleset, adverts, ({ instance }) => instance).map(({ stop, journeys }) => {
    const names = journeys.map(({ instance }) => instance)
    const direction = journeys[0].hooks.includes('input') ? 'in' : 'out'
    const whose = direction === 'in' ? 'other directors' : placeholder('host', 'this director')
    const text = say`the packet filter drops the adverts of ${whose}${describeRule(stop)}: ${joinWords(names)} may be MASTER on both`
    return report(ruleOfStop(stop), text, {
      variant: 'adverts',
      about: { instances: names },
      clients: 'nothing yet',
      values: { ...valuesOfStop(stop), direction },
      actions: hintToPass(stop, [journeys[0].packet]),
    })
  })
}

/** Missing copies do no harm until the next failover. */
export function judgeCopies({ expected }: DirectorView, ruleset: Ruleset): Finding[] {
  return findBlockades(ruleset, listCopies(expected?.syncDaemon), () => '').map(({ stop, journeys }) => {
    const direction = journeys[0].hooks.includes('input') ? 'in' : 'out'
    const forecast = placeholder('forecast', ': clients will lose them at a failover')
    const text = say`the packet filter drops the connections that the sync daemon ${direction === 'in' ? 'receives' : 'sends'}${describeRule(stop)}${forecast}`
    return report(ruleOfStop(stop), text, {
      variant: 'sync-daemon',
      case: 'for the sync daemon',
      clients: 'nothing yet',
      values: { ...valuesOfStop(stop), direction },
      actions: hintToPass(stop, [journeys[0].packet]),
    })
  })
}
