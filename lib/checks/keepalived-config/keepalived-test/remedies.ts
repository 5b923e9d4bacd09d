import type { Remedies, Step } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import { onEachSystem } from '../../remedy-steps.ts'
import { loadSteps, testAgain } from '../file/remedies/steps.ts'
import type { testRules } from './rules.ts'

const testFile = (text: string): Step => ({ run: 'keepalived -t -f /etc/keepalived/keepalived.conf', text })

export const testRemedies: Remedies<typeof testRules> = {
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
