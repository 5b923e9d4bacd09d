import type { Remedies, Remedy, Step } from '../../core/remedy.ts'
import { install } from '../../core/systems.ts'
import { grantAccess, onEachSystem } from '../remedy-steps.ts'
import { fileRemedies } from './file/remedies/file.ts'
import { bfdRemedies, globalRemedies } from './file/remedies/global.ts'
import { harmlessRemedies } from './file/remedies/harmless.ts'
import { meaningRemedies } from './file/remedies/meaning.ts'
import { loadSteps, testAgain } from './file/remedies/steps.ts'
import { syntaxRemedies } from './file/remedies/syntax.ts'
import { virtualServerRemedies } from './file/remedies/virtual-server.ts'
import { vrrpRemedies } from './file/remedies/vrrp.ts'
import { hostRemedies } from './host/remedies.ts'
import { pairRemedies } from './pair/remedies.ts'
import type { checkRules } from './rules.ts'

const showArguments: Step = {
  run: 'ps -C keepalived -o args=',
  text: 'It shows the file (-f) and the id (-i) of keepalived. Without -f, the file is /etc/keepalived/keepalived.conf.',
}
const showAccess = (file: string): Step => ({
  run: 'namei -l FILE',
  text: `FILE is ${file}. Look for a folder that the user of the check may not enter, or a file that it may not read.`,
})
const checkJob: Step = {
  text: 'Check whether the job that makes the copy still runs, and where it writes its errors.',
}
const copyAgain: Step = {
  run: 'cp -p /etc/keepalived/keepalived.conf BACKUP',
  text: 'If the file in use is correct, make a new backup.',
}
const showIncluded: Step = {
  run: "grep -rn '^[[:space:]]*include' /etc/keepalived",
  text: 'Run this on the director. It shows the included files.',
}
const copyFolder: Step = {
  text: 'Copy the whole folder /etc/keepalived of the director. The check then finds all files below it next to the copy.',
}
const testFile = (text: string): Step => ({ run: 'keepalived -t -f /etc/keepalived/keepalived.conf', text })

const checkRemedies: Remedies<typeof checkRules> = {
  'config-missing': {
    means:
      'Either the check looks at the wrong place, or the file is gone. Then keepalived does not start, and at the next reload it gives up all VIPs and services.',
    confirm: [showArguments, { run: 'ls -l /etc/keepalived', text: 'It shows which files exist.' }],
    fix: [
      { text: 'If keepalived uses another file, name it: --config FILE.' },
      {
        run: 'cp BACKUP /etc/keepalived/keepalived.conf',
        text: 'If the file is gone, restore the last backup.',
      },
      testAgain,
      ...loadSteps.reload,
    ],
    never: 'Do not reload or restart keepalived before the file exists.',
  },
  'config-unreadable': {
    means: 'keepalived runs as root and may work. But this check knows nothing about its configuration.',
    confirm: [showAccess('the file in the alarm')],
    fix: [grantAccess],
    never: 'Do not make the file readable for everybody if it contains passwords.',
  },
  'include-not-copied': {
    means:
      'The copy is not complete, so the check does not know a part of the configuration. It ignores everything that may be defined there.',
    confirm: [showIncluded],
    fix: [copyFolder],
  },
  'include-not-seen': {
    means:
      'Perhaps the folder is empty on the director, or its files were not copied. The check cannot know.',
    confirm: [showIncluded],
    fix: [copyFolder],
  },
  'config-id': {
    means:
      'Each line with @ is for one director. With a wrong id, the check reads another configuration than keepalived.',
    confirm: [
      showArguments,
      { run: "grep -rn '^[[:space:]]*@' /etc/keepalived", text: 'It shows the ids in the file.' },
    ],
    fix: [
      {
        text: 'Use --config-id with the id of this director, and --peer-id with that of the other one. Without -i, the id is the name of the host up to its first dot.',
      },
    ],
  },
  'peer-unreadable': {
    means: 'The check cannot compare the two directors. You would notice a difference at the next failover.',
    confirm: [showAccess('the file of --peer')],
    fix: [checkJob, grantAccess],
  },
  'peer-same': {
    means: 'The check compares the file with itself, and never finds a difference.',
    confirm: [
      {
        run: 'ls -li FILE /etc/keepalived/keepalived.conf',
        text: 'FILE is the file of --peer. The first number is the same if both are one file.',
      },
    ],
    fix: [
      {
        text: 'Use a copy of the file of the other director. If both directors share one file with @ lines, use --config-id and --peer-id.',
      },
    ],
  },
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
        run: 'diff BACKUP /etc/keepalived/keepalived.conf',
        text: 'It shows the lines that differ. BACKUP is the file of --backup.',
      },
    ],
    fix: [checkJob, copyAgain],
    never: 'Do not make a new backup before you know who has changed the file, and why.',
  },
  'backup-line-ends': {
    means:
      'An editor on another system has changed the backup. keepalived may read it, but scripts that were copied in the same way do not run.',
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
  'keepalived-says': {
    means:
      'keepalived reports something that this check does not know. It may be harmless, or a keyword of another version.',
    confirm: [
      testFile('It shows everything that keepalived reports.'),
      { run: 'keepalived --version', text: 'It shows the version.' },
    ],
    fix: [{ text: 'Correct what the message names.' }, testAgain, ...loadSteps.reload],
  },
  'keepalived-test-failed': {
    means: 'keepalived did not test the file. The other results of this check are still valid.',
    confirm: [testFile('It shows whether keepalived runs, and how it ends.')],
    fix: [
      ...onEachSystem(
        install('keepalived'),
        'do this only on a director. On other hosts, remove --keepalived-test.',
      ),
      {
        text: 'If keepalived hangs or crashes, fix the other problems of this check first: a definition that leads back to itself, or a health check without a url.',
      },
    ],
  },
}

/** How to fix each problem that check_keepalived_config reports, by rule. */
export const configRemedies: Readonly<Record<string, Remedy>> = {
  ...checkRemedies,
  ...fileRemedies,
  ...syntaxRemedies,
  ...harmlessRemedies,
  ...globalRemedies,
  ...vrrpRemedies,
  ...virtualServerRemedies,
  ...bfdRemedies,
  ...meaningRemedies,
  ...hostRemedies,
  ...pairRemedies,
}
