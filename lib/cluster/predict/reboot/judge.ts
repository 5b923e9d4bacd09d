import { fix } from '../../../core/action.ts'
import type { Gap } from '../../../core/gap.ts'
import { count } from '../../../core/text.ts'
import type { Outcome } from '../../../probe/outcome.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import type { BootFact, HeardBoot } from '../../wire/boot.ts'
import { type Change, sortConcerns } from '../prediction.ts'
import { judgeConfiguration } from './configuration.ts'
import {
  adviseOnLinks,
  isNeededForStart,
  judgeLosses,
  mayWaitForInterfaces,
  type Rebooted,
} from './losses.ts'
import { judgeTable } from './table.ts'
import { explainFate, nameFact } from './words.ts'

/** Whether a host comes back as it is. The text of each concern follows "if you reboot HOST,". */
export interface Return {
  readonly concerns: Problem[]
  readonly changes: Change[]
  readonly unseen: Gap[]
  /** Only false if keepalived certainly does not start. */
  readonly startsKeepalived: boolean
}

/** @param host its name in the layout */
export function judgeReturn(cluster: Cluster, host: string, heard: Outcome<HeardBoot>): Return {
  const answer = heard.ok ? heard.value : undefined
  const facts: BootFact[] = (answer?.facts ?? []).filter(each => isRelevant(each, cluster, host))
  const [file, table] = [judgeConfiguration(cluster, host, answer?.strict), judgeTable(cluster, host)]
  const model = cluster.findDirector(host)?.model
  const rebooted: Rebooted = { cluster, host, model }
  const isVital = (fact: BootFact): boolean =>
    fact.kind === 'keepalived' || (isNeededForStart(fact, model) && !mayWaitForInterfaces(model))
  const startsKeepalived: boolean =
    !file.isFatal && !facts.some(each => each.effect === 'lost' && isVital(each))
  return {
    concerns: sortConcerns([
      ...file.concerns,
      ...(answer === undefined ? [] : judgeLosses({ ...answer, facts }, rebooted, startsKeepalived)),
      ...table.concerns,
      ...adviseOnLinks(facts, rebooted),
      ...judgeSilence(heard, host),
    ]),
    changes: [...file.changes, ...facts.map(toChange), ...table.changes],
    unseen: (answer?.gaps ?? []).map(gap => ({ ...gap, subject: `${gap.subject} on ${host}` })),
    startsKeepalived,
  }
}

/** A real server does not know which of its addresses the directors use. */
function isRelevant({ kind, name }: BootFact, { findDirector, realServers }: Cluster, host: string): boolean {
  if (kind !== 'address' || findDirector(host) !== undefined) return true
  return realServers.some(each => each.name === host && each.addresses.includes(name))
}

function toChange(fact: BootFact): Change {
  const detail = fact.effect === 'restored' ? fact.place && `by ${fact.place}` : explainFate(fact)
  return { effect: fact.effect, subject: nameFact(fact), ...(detail && { detail }) }
}

function judgeSilence(heard: Outcome<HeardBoot>, host: string): Problem[] {
  const text = 'nothing shows whether it comes back as it is'
  const concern = { rule: 'boot-unknown', state: 'UNKNOWN', text, about: { host } } as const
  if (!heard.ok) {
    const because = `its agent does not describe its boot: ${heard.text}`
    return [{ ...concern, because, actions: heard.hint ?? [] }]
  }
  if (heard.value.unknown === 0) return []
  const because = `this version does not understand ${count(heard.value.unknown, 'part')} of the answer of its agent`
  return [{ ...concern, because, actions: [fix('Upgrade nagios-plugins-lvs on the monitoring host')] }]
}
