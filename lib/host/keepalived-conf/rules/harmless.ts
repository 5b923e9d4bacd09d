import { type ConfigRules, notReported } from '../config-rule.ts'

/** Rules for lines of any block that keepalived does not use as written, although the result is the same. */
export const harmlessRules = {
  'no-effect': {
    state: 'advice',
    when: 'keepalived ignores a line, a word or a value, and works without it: nat_mask, a 0 that means the default, the same line twice, a line in the wrong block that the right block has too, a spare closing brace',
  },
  'foreign-comment': {
    state: 'advice',
    when: 'a comment begins with //, -- or ; instead of #, or is a line in another script, such as Chinese',
  },
  'unused-words': {
    state: 'advice',
    when: 'keepalived does not use some words of a line, and nothing depends on them: /32 behind the address of a virtual server, a VIP that its instance has twice, a $ in a password',
    silence: notReported,
  },
} as const satisfies ConfigRules
