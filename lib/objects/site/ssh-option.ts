import type { OptionValueType } from '@lvs/plugin'

/** Matches an ssh option: `NAME=VALUE` or `NAME VALUE`, in one line. */
export const sshOption = /^ *[A-Za-z][A-Za-z0-9]*[ =][^\x00-\x1f\x7f]+$/

/** The value of an option that passes a setting to ssh. */
export const sshSetting: OptionValueType<string> = {
  placeholder: 'NAME=VALUE',
  expected: 'an option of ssh without -o, such as ConnectTimeout=5',
  example: 'User=monitor',
  parse: value => (sshOption.test(value) ? value : undefined),
}
