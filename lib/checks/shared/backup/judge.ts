import { describeDays } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { alerts, type Metric, state } from '@lvs/plugin'
import { describeRange, quoteWord } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { BackupFact, Backups } from './facts.ts'
import { type AgeRange, toSeconds } from './options.ts'
import { report } from './rules.ts'

/** Reports each backup that is missing or differs, and the age. `backup` is undefined without --backup. */
export function judgeBackup(
  backup: Backups | undefined,
  { backup: path = '', 'backup-age': age }: { readonly backup?: string; readonly 'backup-age'?: AgeRange },
): Finding[] {
  if (backup === undefined) return []
  if ('ok' in backup) return [judgeFailure(path, backup)]
  return [...backup.map(judgeCopy), ...judgeAge(backup, age)]
}

function judgeFailure(backup: string, { kind, text, hint }: Failure): Finding {
  const values = { backup }
  if (kind !== 'missing')
    return report('backup-unreadable', `the backup is unknown: ${text}`, { values, actions: hint })
  const actions = [inspect('Check the job that writes this backup')]
  return report('backup-missing', `backup ${backup} does not exist`, { values, actions })
}

/** `isLink`: the backup leads to the file in use. `isExtra`: it is that of a script, or of a file beside the named backup. */
function judgeCopy({ path, backup, answer, isLink, isExtra }: BackupFact): Finding {
  if (!answer.ok && answer.kind === 'missing' && (isLink || isExtra)) {
    const reason: string = isLink ? 'leads to the same file' : 'does not exist'
    const advice: string = isLink
      ? 'Let the backup job copy the content instead of a link, as cp -L and rsync -L do'
      : 'Add this file to the backup job, and give --backup the directory of all copies'
    return report('backup-missing', `${path} has no backup: ${backup} ${reason}`, {
      values: { backup },
      actions: [fix(advice)],
    })
  }
  if (!answer.ok) return judgeFailure(backup, answer)
  const { verdict, line } = answer.value
  const subject = `backup ${backup}`
  if (verdict === 'equal') return state('OK', `${subject} is identical to ${path}`)
  if (verdict === 'line ends') {
    const text = `${subject} has other line ends or a byte order mark: an editor on another system has changed it`
    return report('backup-line-ends', text, {
      values: { backup },
      actions: [fix('Copy the file again', `cp -p ${quoteWord(path)} ${quoteWord(backup)}`)],
    })
  }
  const text = `${subject} differs from the file in use, from line ${line} on`
  return report('backup-differs', text, {
    values: { backup, line },
    actions: [inspect('Compare them', `diff ${quoteWord(backup)} ${quoteWord(path)}`)],
  })
}

/** Judges the age of the oldest backup, in seconds. --backup-age does not apply to those with `isExtra`. */
function judgeAge(backups: readonly BackupFact[], expected: AgeRange | undefined): Finding[] {
  const ages = backups.flatMap(({ answer, isExtra }) => (answer.ok && !isExtra ? [answer.value.age] : []))
  if (ages.length === 0) return []
  const age = Math.max(...ages)
  const range = expected && toSeconds(expected)
  const metric: Metric = { label: 'backup_age', value: age, unit: 's', warning: range, min: 0 }
  const subject =
    age < 0 ? 'the backup has a date in the future' : `the backup is ${describeDays(age / 86_400)} old`
  if (expected === undefined || range === undefined || !alerts(range, age))
    return [report('backup-age', subject, { metric })]
  const text = `${subject}, expected ${describeRange(expected.range, expected.unit)}`
  return [report('backup-age', text, { state: 'WARNING', metrics: [metric] })]
}
