import { elsewhere, look } from '../../../core/action.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import type { BootAnswer } from '../../wire/boot.ts'
import type { Mistake } from '../../wire/description/description.ts'
import type { Change } from '../prediction.ts'
import { findTestFailure } from '../reload/pending.ts'

const subject = 'the loaded configuration'

export interface Judged {
  readonly concerns: Problem[]
  readonly changes: Change[]
  /** keepalived does not start with this file. */
  readonly isFatal?: true
}

/** keepalived starts with the file on the disk, not with the one that it has loaded. */
export function judgeConfiguration(cluster: Cluster, host: string, strict: BootAnswer['strict']): Judged {
  const description = cluster.findDirector(host)?.description
  if (description === undefined) return { concerns: [], changes: [] }
  const { file, loaded, mistakes = [], refusedFor } = description.edited ?? description
  const about = { host }
  // The interface of use_vmac only exists while keepalived runs, so a reload does not notice this mistake.
  const ending = mistakes.find(({ isFatal, rule }) => isFatal || rule === 'interface-made-later')
  const test = look('Test the file', `check_keepalived_config --keepalived-test ${quoteWord(file)}`)
  const refusal =
    refusedFor === 'test'
      ? { text: 'the file has failed the test of keepalived', actions: [test] }
      : undefined
  const fatal: Omit<Mistake, 'rule'> | undefined =
    ending ?? (strict && (findTestFailure(mistakes, strict === 'insecure') ?? refusal))
  if (fatal !== undefined) {
    const { text, actions, place = file } = fatal
    const concern: Problem = {
      rule: 'file-prevents-start',
      state: 'WARNING',
      text: 'keepalived does not start',
      because: ending ? text : `${text}. With reload_check_config, each mistake prevents the start`,
      actions,
      location: `${host}:${place}`,
      about,
    }
    return { concerns: [concern], changes: [{ effect: 'lost', subject, detail: text }], isFatal: true }
  }
  if (loaded === 'stopped') return { concerns: [], changes: [] }
  if (loaded === 'yes')
    return { concerns: [], changes: [{ effect: 'restored', subject, detail: `by ${file}` }] }
  const isKnown: boolean = loaded === 'no'
  const because: string = isKnown
    ? `${file} has changed since keepalived loaded it`
    : `${file} is newer than keepalived, and no log shows a reload`
  const concern: Problem = {
    rule: isKnown ? 'file-not-loaded' : 'boot-unknown',
    state: isKnown ? 'WARNING' : 'UNKNOWN',
    text: `keepalived ${isKnown ? 'starts' : 'may start'} with a different configuration`,
    because,
    actions: [elsewhere(look(`Ask what this file does: use --reload ${host} instead of --reboot ${host}`))],
    about,
  }
  return {
    concerns: [concern],
    changes: [{ effect: isKnown ? 'lost' : 'not found', subject, detail: because }],
  }
}
