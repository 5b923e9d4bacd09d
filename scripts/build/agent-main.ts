/**
 * `lvs-checks ssh-command` runs on each director in each minute. This script has only its code, so it starts faster than the program.
 */
import { setFlagsFromString } from 'node:v8'
import { runSshCommand } from '../../lib/commands/ssh/command.ts'
import { main, ownProcess } from '../../lib/runtime/main.ts'
import { registry } from '../../plugins/index.ts'

// After a change of its flags, V8 discards the code cache of each further module. So the usual ones come first.
for (const name of ['child_process', 'os', 'perf_hooks', 'zlib']) process.getBuiltinModule(name)
// Most runs end before optimized code would pay for its compiler. Long ones reach these counts within milliseconds.
setFlagsFromString('--invocation-count-for-maglev=20000 --invocation-count-for-turbofan=60000')

void main(signal => runSshCommand(process.argv.slice(3), signal, { ...ownProcess(), checks: registry }))
