/**
 * `lvs-checks ssh-command` runs on each director in each minute. This script has only its code, so it starts faster than the program.
 */
import { runSshCommand } from '../../lib/commands/ssh/command.ts'
import { guardSelf } from '../../lib/probe/programs/kill-children.ts'
import { main, ownProcess } from '../../lib/runtime/main.ts'
import { registry } from '../../plugins/index.ts'

guardSelf()
void main(signal => runSshCommand(process.argv.slice(3), signal, { ...ownProcess(), checks: registry }))
