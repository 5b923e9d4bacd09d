import type { Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

/** The rules for a configuration that the check cannot read. The parser has the rules for the mistakes in it. */
export const readingRules = {
  'config-missing': {
    ...unknownRuleDefaults,
    traits: ['hides configuration'],
    when: 'keepalived.conf does not exist on this host',
  },
  'config-unreadable': {
    ...unknownRuleDefaults,
    traits: ['hides configuration'],
    when: 'this user may not read keepalived.conf, or it is not a regular file, or it is too long',
  },
  'include-not-copied': {
    ...unknownRuleDefaults,
    when: 'a copy of another host includes a file that was not copied',
  },
  'include-not-seen': {
    state: 'OK',
    basis: 'lint',
    when: 'no file matches the pattern of an include in a copy of another host, which may have such files',
  },
  'config-id': {
    ...unknownRuleDefaults,
    when: 'no @ line has the id of --config-id or --peer-id, or several ids could be that of the other director',
  },
} as const satisfies Rules
