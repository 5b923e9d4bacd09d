/** The entry point of check_lvs_cluster. lib/cluster/checks/lvs-cluster.ts defines the check. */

import { mainOf } from '@lvs/checks/runtime'
import { check } from '@lvs/cluster/lvs-cluster'

void mainOf(check)
