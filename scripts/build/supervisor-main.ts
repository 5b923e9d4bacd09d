/** `lvs-checks door --keep USER` runs as root. This script has only its code, so root loads no parser. */
import { runSupervisor } from '../../lib/cluster/commands/door/supervisor.ts'

runSupervisor(process.argv[4] ?? '')
