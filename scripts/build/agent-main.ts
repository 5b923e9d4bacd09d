/**
 * `lvs-checks ssh-command` and the reader behind the door run on each director in each minute. This script has only their code,
 * so it starts faster than the program.
 */
import { runSshCommand } from '../../lib/commands/ssh/command.ts'
import { guardSelf } from '../../lib/probe/programs/kill-children.ts'
import { main, ownProcess } from '../../lib/runtime/main.ts'
import { registry } from '../../plugins/index.ts'

const [command, ...words] = process.argv.slice(2)

guardSelf()
void main(async signal => {
  if (command === 'ssh-command') return runSshCommand(words, signal, ownProcess(), registry)
  const { runReader } = await import('../../lib/commands/door/reader.ts')
  return runReader(words[1] ?? '', signal, ownProcess(), registry)
})
