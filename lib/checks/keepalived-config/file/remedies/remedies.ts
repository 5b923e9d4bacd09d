import type { Remedies, Step } from '../../../../core/remedy.ts'
import { harmlessRules } from '../../../../parsers/keepalived/rules/harmless.ts'
import type { parserRules } from '../../../../parsers/keepalived/rules.ts'
import { grantAccess } from '../../../remedy-steps.ts'
import type { readingRules } from '../rules.ts'
import { fileRemedies } from './file.ts'
import { bfdRemedies, globalRemedies } from './global.ts'
import { meaningRemedies } from './meaning.ts'
import { completeRemedies, loadSteps, showAccess, testAgain } from './steps.ts'
import { syntaxRemedies } from './syntax.ts'
import { virtualServerRemedies } from './virtual-server.ts'
import { vrrpRemedies } from './vrrp.ts'

const showArguments: Step = {
  run: 'ps -C keepalived -o args=',
  text: 'It shows the file (-f) and the id (-i) of keepalived. Without -f, the file is /etc/keepalived/keepalived.conf.',
}
const showIncluded: Step = {
  run: "grep -rn '^[[:space:]]*include' /etc/keepalived",
  text: 'Run this on the director. It shows the included files.',
}
const copyFolder: Step = {
  text: 'Copy the whole folder /etc/keepalived of the director. The check then finds all files below it next to the copy.',
}

const harmlessRemedies = completeRemedies(harmlessRules, {
  'no-effect': {
    means: 'keepalived does the same with and without this line.',
    fix: 'Remove the line when you next change the file. It is not urgent.',
    load: 'nothing',
  },
  'foreign-comment': {
    means:
      'Nothing is wrong yet. But keepalived reads this text, so a brace or a keyword in it has an effect.',
    fix: 'Begin the comment with # when you next change the file.',
    load: 'nothing',
  },
  'unused-words': {
    means: 'Nothing is wrong: keepalived works as this line says, but does not need all of it.',
    fix: 'Remove the words if they confuse you. It is not urgent.',
    load: 'nothing',
  },
})

export const configRemedies: Remedies<typeof readingRules & typeof parserRules> = {
  'config-missing': {
    means:
      'Either the check looks at the wrong place, or the file is gone. Then keepalived does not start, and at the next reload it gives up all VIPs and services.',
    confirm: [showArguments, { run: 'ls -l /etc/keepalived', text: 'It shows which files exist.' }],
    fix: [
      { text: 'If keepalived uses another file, remove --config, or name that file with it.' },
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
  ...fileRemedies,
  ...syntaxRemedies,
  ...harmlessRemedies,
  ...globalRemedies,
  ...vrrpRemedies,
  ...virtualServerRemedies,
  ...bfdRemedies,
  ...meaningRemedies,
}
