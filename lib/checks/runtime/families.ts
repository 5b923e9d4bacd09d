import type { IneffectiveOptions } from '@lvs/plugin'
import { type CommonValues, families } from '@lvs/plugin/runner'

/** Declares that -4 and -6 have no effect, for a check that reads only this host. */
export const familyIdle: IneffectiveOptions<CommonValues> = {
  options: families,
  when: 'here: the check always looks at both families',
  applies: () => true,
}
