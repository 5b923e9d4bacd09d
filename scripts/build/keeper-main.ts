/** `lvs-checks door --keep USER` runs as root. This script has only its code, so root loads no parser. */
import { keepDoor } from '../../lib/cluster/commands/door/keeper.ts'

keepDoor(process.argv[4] ?? '')
