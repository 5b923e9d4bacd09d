/** The entry point of check_vip_service. lib/checks/vip-service/check.ts defines the check. */

import { mainOf } from '@lvs/checks/runtime'
import { check } from '@lvs/checks/vip-service'

void mainOf(check)
