/** The entry point of check_keepalived_config. lib/checks/keepalived-config/check.ts defines the check. */

import { check } from '@lvs/checks/keepalived-config'
import { mainOf } from '@lvs/checks/runtime'

void mainOf(check)
