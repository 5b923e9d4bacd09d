/** The entry point of check_ipvs_drift. lib/checks/ipvs-drift/check.ts defines the check. */

import { check } from '@lvs/checks/ipvs-drift'
import { mainOf } from '@lvs/checks/runtime'

void mainOf(check)
