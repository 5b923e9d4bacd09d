import { elsewhere, fix, look } from '../../../core/action.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import { findRule } from '../../rules/rule-index.ts'
import type { BootAnswer } from '../../wire/boot.ts'
import type { Description, Mistake } from '../../wire/description/description.ts'
import type { Change } from '../prediction.ts'

const subject = 'the loaded configuration'

interface Judged {
  readonly concerns: Problem[]
  readonly changes: Change[]
  /** keepalived does not start with this file. */
  readonly isFatal?: true
}

/**
 * keepalived starts with the file on the disk, not with the one that it has loaded.
 */
export function judgeConfiguration(
  { directors }: Cluster,
  host: string,
  strict: BootAnswer['strict'],
): Judged {
  const description = directors.find(({ name }) => name === host)?.description
  if (description === undefined) return { concerns: [], changes: [] }
  const onDisk: Description = description.edited ?? description
  const { file, loaded, mistakes = [] } = onDisk
  const about = { host }
  // The interface of use_vmac only exists while keepalived runs, so a reload does not notice this mistake.
  const ending = mistakes.find(({ isFatal, rule }) => isFatal || rule === 'interface-made-later')
  const fatal = ending ?? (strict && findTestFailure(onDisk, strict))
  if (fatal !== undefined) {
    const { text, actions, place = file } = fatal
    const because: string = ending
      ? text
      : `${text}. With reload_check_config, each mistake prevents the start`
    const concern = {
      rule: 'file-prevents-start',
      state: 'WARNING',
      text: 'keepalived does not start',
    } as const
    return {
      concerns: [{ ...concern, because, actions, location: `${host}:${place}`, about }],
      changes: [{ effect: 'lost', subject, detail: text }],
      isFatal: true,
    }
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

function findTestFailure(
  { file, mistakes = [], refusedFor }: Description,
  strict: BootAnswer['strict'],
): Omit<Mistake, 'rule'> | undefined {
  const reported = mistakes.find(({ rule }) => {
    const known = findRule('check_keepalived_config', rule)
    // A rule explains its silence if `keepalived -t` does not report it.
    return known !== undefined && known.silence === undefined
  })
  if (reported !== undefined) return reported
  if (strict === 'insecure')
    return {
      text: 'the file has scripts, but no enable_script_security',
      actions: [fix('Add enable_script_security to global_defs')],
    }
  if (refusedFor !== 'test') return undefined
  const test = look('Test the file', `check_keepalived_config --keepalived-test ${quoteWord(file)}`)
  return { text: 'the file has failed the test of keepalived', actions: [test] }
}
