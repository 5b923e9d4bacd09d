import type { Remedies, Step } from '../../../core/remedy.ts'
import { grantAccess } from '../../remedy-steps.ts'
import { checkJob, showAccess } from '../file/remedies/steps.ts'
import type { backupRules } from './rules.ts'

const copyAgain: Step = {
  run: 'cp -p FILE BACKUP',
  text: 'If the file in use is correct, make a new backup. FILE is keepalived.conf, or the VIP script.',
}

export const backupRemedies: Remedies<typeof backupRules> = {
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
        run: 'diff BACKUP FILE',
        text: 'It shows the lines that differ. BACKUP is the file of --backup.',
      },
    ],
    fix: [checkJob, copyAgain],
    never: 'Do not make a new backup before you know who has changed the file, and why.',
  },
  'backup-line-ends': {
    means:
      'An editor on another system has changed the backup. keepalived may still read such a file, but such a script does not run.',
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
