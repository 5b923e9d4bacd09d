/** The entry point of lvs-checks, which has all checks and all commands. */

import { main } from '@lvs/checks/runtime'
import { start } from '@lvs/cluster/program'

void main(start)
