import type { Step } from '../../../../core/remedy.ts'
import { syntaxRules } from '../../../../parsers/keepalived/rules/syntax.ts'
import { grantAccess } from '../../../remedy-steps.ts'
import { addresses, completeRemedies, keepalivedRuns, log, neverLoad, showCpuTime, table } from './steps.ts'

const lost = [
  table('If keepalived has already loaded the file, a virtual server is missing.'),
  addresses('If keepalived has already loaded the file, a VIP is missing.'),
]
const showFile: Step = { run: 'ls -l FILE', text: 'It shows whether the file exists, its type and its mode.' }
const showIncludes: Step = {
  run: "grep -rn '^[[:space:]]*include' /etc/keepalived",
  text: 'It shows all includes. A path is relative to the folder of the including file.',
}
const lookUpKeyword: Step = {
  run: 'man keepalived.conf',
  text: 'It shows whether the keyword exists, and in which block.',
}
const neverTry =
  'Do not reload or restart keepalived to see whether it works: it starts, but gives up everything that it no longer finds.'

export const syntaxRemedies = completeRemedies(syntaxRules, {
  'missing-brace': {
    means:
      'The block does not end where it should, and swallows the blocks after it. keepalived starts, but it does not bind their VIPs and does not balance their services.',
    confirm: lost,
    fix: 'Put } on its own line, before the line that the alarm names.',
    never: neverTry,
  },
  'missing-open-brace': {
    means:
      'The block is empty. keepalived reads its lines as part of the enclosing block, and ignores most of them.',
    confirm: lost,
    fix: 'Put { after the keyword and its name: vrrp_instance INSTANCE {.',
    never: neverTry,
  },
  'extra-brace': {
    means: 'The brace ends the enclosing block too early, so the lines after it are lost.',
    fix: 'Remove the brace, or add the { that is missing above.',
  },
  'unexpected-brace': {
    means:
      'keepalived ignores the opening brace, but its } closes the enclosing block. What follows is outside of that block.',
    fix: [
      'Put the keyword before the brace, on the same line. A block starts on its own line: TCP_CHECK { cannot follow weight 1.',
      'If this should not be a block, remove the brace and its }.',
    ],
  },
  'unknown-block': {
    means:
      'keepalived ignores this line, and reads the content of the block as part of the enclosing one. The } of the block then ends the enclosing block too early.',
    confirm: lost,
    fix: 'Correct the keyword as the alarm suggests: upper and lower case matter. If this version does not know it, remove the whole block.',
    never: 'Do not remove the line alone: the closing brace does the harm.',
  },
  'unknown-keyword': {
    means: 'keepalived ignores this line: the default applies, or nothing happens at all.',
    confirm: [lookUpKeyword],
    fix: 'Correct the keyword as the alarm suggests, move the line to its block, or remove it.',
  },
  'keyword-not-checked': {
    means: 'The checks skip this line, and its block if it has one. They cannot tell whether it is correct.',
    confirm: [lookUpKeyword],
    fix: 'Upgrade these checks. Until then, add --keepalived-test to check_keepalived_config.',
    load: 'nothing',
  },
  'unmatched-quote': {
    means: 'The last quote on this line starts a text that never ends. keepalived ignores what follows it.',
    fix: 'Add the missing quote, or remove the extra one.',
  },
  'missing-parameter': {
    means:
      'keepalived does not start with this line. If it already runs and loads the line, it ends and may leave its VIPs bound. Both directors then answer for them.',
    confirm: [keepalivedRuns, addresses('If keepalived does not run, VIPs that are still here do harm.')],
    fix: 'Write the value after the keyword, or remove the line.',
    load: 'restart',
    never: neverLoad,
  },
  'value-before-brace': {
    means: 'keepalived ignores this word. If it should be the first entry of the list, the entry is missing.',
    fix: 'Move the word into the list, on its own line, or remove it.',
  },
  'missing-value-brace': {
    means:
      'Without its brace, the list takes the next lines as entries, up to the next }. These lines are missing from their own blocks.',
    confirm: [log('It contains messages about the lines that follow.'), ...lost],
    fix: 'Put { after the keyword: virtual_ipaddress {.',
    never: neverTry,
  },
  'bad-sequence': {
    means:
      'keepalived ignores this line, and everything that it should repeat, such as real servers or VIPs.',
    confirm: lost,
    fix: 'Write ~SEQ(NAME,START,END) or ~LST(NAME,a,b), and the line to repeat after it. The step must lead from start to end, and must not be 0.',
  },
  'undefined-definition': {
    means:
      'keepalived uses the name itself instead of its value: as a password, a path or an address. It takes the braces of ${NAME} for those of a block.',
    confirm: [
      {
        run: "grep -rn '\\$NAME=' /etc/keepalived",
        text: 'NAME is the one in the alarm. Its definition must be above its first use.',
      },
    ],
    fix: [
      'Define the name above its first use, on its own line and without a space before the equals sign: $NAME=VALUE.',
      'If anything but a space, a comma or ) follows the name, write ${NAME}: ${NAME}/24.',
    ],
  },
  'definition-loop': {
    means:
      'keepalived never finishes reading this line, and does not start. If it already runs, it keeps its old configuration and ignores every further reload.',
    confirm: [showCpuTime('The CPU time of the first process grows: it is in the loop.')],
    fix: [
      'Make sure that no definition uses its own name, directly or through another one.',
      'If keepalived is already in the loop, systemd kills it after 90 s. Its child processes remove the VIPs before that.',
    ],
    load: 'restart',
    never: 'Do not reload keepalived with this mistake: from then on it hangs.',
  },
  'substitution-too-long': {
    means: 'keepalived leaves the name in this line, instead of its value.',
    confirm: [log('It contains a message that the line would be too long.')],
    fix: 'Shorten the value, or split the line: it may have 1024 characters.',
  },
  'too-much': {
    means:
      'This check stopped reading, and does not know the rest of the configuration. keepalived may need minutes to read it, or never finish.',
    confirm: [
      showIncludes,
      { run: "grep -rn '~SEQ' /etc/keepalived", text: 'It shows all sequences. Look for nested ones.' },
    ],
    fix: 'Remove the circle of includes, or make the sequences shorter.',
  },
  'include-missing': {
    means: 'Everything in the included file is missing: VRRP instances, VIPs, virtual servers.',
    confirm: [showFile, showIncludes],
    fix: 'Restore the file, or correct the path. Write one path for each include, without quotes.',
    never: neverTry,
  },
  'include-no-match': {
    means: 'This pattern includes nothing. That is fine for a folder that may be empty.',
    confirm: [showIncludes],
    fix: 'Correct the pattern, or restore the files. A star does not match names that start with a dot.',
  },
  'include-skipped': {
    means: 'keepalived ignores this file, and everything in it is missing.',
    confirm: [showFile, log('It contains: is not a regular non-executable file - skipping.')],
    fix: [
      { run: 'chmod a-x FILE', text: 'This is for an executable file. For a folder, write FOLDER/*.conf.' },
    ],
    never: neverTry,
  },
  'include-unreadable': {
    means:
      'keepalived itself is not affected. But this check knows only a part of the configuration, and may miss mistakes.',
    confirm: [showFile],
    fix: [grantAccess],
    load: 'nothing',
    never: 'Do not make the file readable for everybody if it contains passwords.',
  },
  'include-cycle': {
    means:
      'keepalived opens this file again and again, until the system refuses to open more files. It reads every block many times, and fills its log with messages.',
    confirm: [showIncludes, log('It contains the same message hundreds of times.')],
    fix: 'Remove the include that leads back.',
  },
})
