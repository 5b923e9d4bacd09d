/** The entry point of check_lvs_director. lib/checks/lvs-director/check.ts defines the check. */

import { check } from '@lvs/checks/lvs-director'
import { mainOf } from '@lvs/checks/runtime'

void mainOf(check)
