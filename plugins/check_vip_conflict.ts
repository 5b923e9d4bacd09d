/** The entry point of check_vip_conflict. lib/checks/vip-conflict/check.ts defines the check. */

import { mainOf } from '@lvs/checks/runtime'
import { check } from '@lvs/checks/vip-conflict'

void mainOf(check)
