/** The entry point of check_vip_ping. lib/checks/vip-ping/check.ts defines the check. */

import { mainOf } from '@lvs/checks/runtime'
import { check } from '@lvs/checks/vip-ping'

void mainOf(check)
