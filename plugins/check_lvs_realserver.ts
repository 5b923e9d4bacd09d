/** The entry point of check_lvs_realserver. lib/checks/lvs-realserver/check.ts defines the check. */

import { check } from '@lvs/checks/lvs-realserver'
import { mainOf } from '@lvs/checks/runtime'

void mainOf(check)
