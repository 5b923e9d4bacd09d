/** The entry point of check_lvs_failover. lib/cluster/checks/lvs-failover.ts defines the check. */

import { mainOf } from '@lvs/checks/runtime'
import { check } from '@lvs/cluster/lvs-failover'

void mainOf(check)
