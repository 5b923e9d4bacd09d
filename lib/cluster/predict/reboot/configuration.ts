import { elsewhere, look } from '../../../core/action.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { findLinks, findRule, isMisreading } from '../../diagnose/rule-index.ts'
import type { Problem } from '../../facts.ts'
import type { Cluster } from '../cluster.ts'
import type { Change, Concern } from '../prediction.ts'

const check = 'check_keepalived_config'

interface Judged {
  readonly concerns: Concern[]
  readonly changes: Change[]
  /** keepalived does not start with this file. */
  readonly isFatal: boolean
}

/**
 * keepalived starts with the file on the disk, not with the one that it has loaded.
 * @param isStrict the file has reload_check_config
 */
export function judgeConfiguration({ directors, facts }: Cluster, host: string, isStrict: boolean): Judged {
  const description = directors.find(({ name }) => name === host)?.description
  if (description === undefined) return { concerns: [], changes: [], isFatal: false }
  const { file, loaded } = description
  const problems = facts.reports.flatMap(each =>
    each.host === host && each.check === check && each.peer === undefined ? each.problems : [],
  )
  const ending = problems.find(endsKeepalived)
  const fatal = ending ?? (isStrict ? problems.find(failsTest) : undefined)
  const about = { host }
  if (fatal !== undefined || (isStrict && description.refusedFor === 'test')) {
    const reason: string = fatal?.text ?? `${file} fails the test of keepalived`
    const because: string =
      ending === undefined ? `${reason}. With reload_check_config, each mistake prevents the start` : reason
    const actions = fatal?.actions?.length
      ? fatal.actions
      : [look('Test the file there', `check_keepalived_config --keepalived-test ${quoteWord(file)}`)]
    const concern: Concern = {
      id: 'file-prevents-start',
      state: 'WARNING',
      text: 'keepalived does not start',
      because,
      actions,
      about,
    }
    return {
      concerns: [concern],
      changes: [{ effect: 'lost', subject: 'the loaded configuration', detail: reason }],
      isFatal: true,
    }
  }
  if (loaded === 'stopped') return { concerns: [], changes: [], isFatal: false }
  const subject = 'the loaded configuration'
  if (loaded === 'yes')
    return { concerns: [], changes: [{ effect: 'restored', subject, detail: `by ${file}` }], isFatal: false }
  const isKnown: boolean = loaded === 'no'
  const because: string = isKnown
    ? `${file} has changed since keepalived loaded it`
    : `${file} is newer than keepalived, and no log shows a reload`
  const concern: Concern = {
    id: isKnown ? 'file-not-loaded' : 'boot-unknown',
    state: isKnown ? 'WARNING' : 'UNKNOWN',
    text: `keepalived ${isKnown ? 'starts' : 'may start'} with a different configuration`,
    because,
    actions: [elsewhere(look(`Ask what this file does: use --reload ${host} instead of --reboot ${host}`))],
    place: `${host}:${file}`,
    about,
  }
  return {
    concerns: [concern],
    changes: [{ effect: isKnown ? 'lost' : 'not found', subject, detail: because }],
    isFatal: false,
  }
}

function endsKeepalived(problem: Problem): boolean {
  return (
    problem.rule === 'interface-made-later' ||
    findLinks(check, problem).breaks?.includes('keepalived') === true
  )
}

/** A rule explains its silence if `keepalived -t` does not report it. */
function failsTest({ rule }: Problem): boolean {
  return isMisreading(check, rule) && findRule(check, rule)?.silence === undefined
}
