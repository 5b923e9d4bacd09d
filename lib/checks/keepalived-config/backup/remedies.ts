import type { Remedies, Step } from '../../../core/remedy.ts'
import { grantAccess } from '../../remedy-steps.ts'
import { checkJob, showAccess } from '../file/remedies/steps.ts'
import type { backupRules } from './rules.ts'

export const backupRemedies: Remedies<typeof backupRules> = explainBackups(
  '/etc/keepalived/keepalived.conf',
  'keepalived may read it, but scripts that were copied in the same way do not run.',
)

/** @param ofLineEnds what other line ends mean for this file */
export function explainBackups(file: string, ofLineEnds: string): Remedies<typeof backupRules> {
  const copyAgain: Step = {
    run: `cp -p ${file} BACKUP`,
    text: 'If the file in use is correct, make a new backup.',
  }
  return {
    'backup-missing': {
      means: 'After a failed disk or a wrong change, you cannot restore the file.',
      confirm: [{ run: 'ls -l BACKUP', text: 'BACKUP is the file or folder of --backup.' }],
      fix: [checkJob, copyAgain],
    },
    'backup-unreadable': {
      means: 'Nobody knows whether the backup is up to date.',
      confirm: [showAccess('the backup')],
      fix: [grantAccess],
    },
    'backup-differs': {
      means:
        'Either somebody has changed the file since the last backup, or the backup is from another host. If you restore it, you get an old configuration.',
      confirm: [
        {
          run: `diff BACKUP ${file}`,
          text: 'It shows the lines that differ. BACKUP is the file of --backup.',
        },
      ],
      fix: [checkJob, copyAgain],
      never: 'Do not make a new backup before you know who has changed the file, and why.',
    },
    'backup-line-ends': {
      means: `An editor on another system has changed the backup. ${ofLineEnds}`,
      confirm: [{ run: 'cat -A BACKUP', text: 'Lines end in ^M$, or the file starts with M-oM-;M-?.' }],
      fix: [copyAgain, { text: 'Copy files in binary mode, so that their line ends do not change.' }],
    },
    'backup-age': {
      means:
        'The job that makes the backup has not run, or does not write this file. If the date is in the future, a clock is wrong.',
      confirm: [
        { run: 'ls -l --time-style=full-iso BACKUP', text: 'It shows when the backup was written.' },
        { run: 'date', text: 'It shows whether the clock is right.' },
      ],
      fix: [checkJob],
      never: 'Do not use touch on the backup to make it look new.',
    },
  }
}
