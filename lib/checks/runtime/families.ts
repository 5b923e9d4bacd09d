import type { Idle } from '@lvs/plugin'
import { type CommonValues, families } from '@lvs/plugin/runner'

/** For a check that reads only this host. */
export const familyIdle: Idle<CommonValues> = {
  options: families,
  when: 'here: the check always looks at both families',
  applies: () => true,
}
