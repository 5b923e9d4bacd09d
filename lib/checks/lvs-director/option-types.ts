import type { Kind } from '../../runtime/cli/option.ts'

export interface ExpectedRole {
  /** undefined for all instances. */
  readonly instance: string | undefined
  readonly role: 'MASTER' | 'BACKUP'
}

export const expectedRole: Kind<ExpectedRole> = {
  placeholder: '[INSTANCE=]ROLE',
  expected: 'master, backup or INSTANCE=ROLE such as VI_1=master',
  example: 'VI_1=master',
  parse: words => {
    // A list: the option table splits it.
    if (/=(?:master|backup),/i.test(words)) return undefined
    const at = words.lastIndexOf('=')
    const [instance, role] = at < 0 ? [undefined, words] : [words.slice(0, at), words.slice(at + 1)]
    const upper = role.toUpperCase()
    if (instance === '' || (upper !== 'MASTER' && upper !== 'BACKUP')) return undefined
    return { instance, role: upper }
  },
}
