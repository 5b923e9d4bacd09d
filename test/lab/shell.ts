/** npm run lab -- --shell */
import { spawnSync } from 'node:child_process'
import { bootGuest } from './machine/guest.ts'
import { startCluster } from './topologies/lvs/cluster.ts'
import { hostNames } from './topologies/lvs/network.ts'

export async function openShell(host: string | undefined, say: (text: string) => void): Promise<void> {
  const known = hostNames.find(name => name === host)
  if (host !== undefined && known === undefined) {
    throw new Error(`unknown host ${host}, expected one of ${hostNames.join(', ')}`)
  }
  if (!process.stdin.isTTY) throw new Error('a shell requires a terminal')
  const before = spawnSync('stty', ['-g'], { stdio: ['inherit', 'pipe', 'inherit'] })
    .stdout.toString()
    .trim()
  try {
    await using guest = await bootGuest({ terminal: true })
    await startCluster(guest)
    say(
      known === undefined
        ? 'Type "on d1" for a shell on a host, "on r1 COMMAND" to run a command there, and exit to end the lab.'
        : 'Type exit to end the lab.',
    )
    const shell = `${known === undefined ? '' : `on ${known} `}bash --norc -i`
    const prompt = `PS1='\\h:\\w\\$ ' setsid -c ${shell} </dev/tty2 >/dev/tty2 2>&1`
    await guest.run('lab', `stty sane </dev/tty2\n${prompt} || true\n`, 86_400)
  } finally {
    spawnSync('stty', [before], { stdio: 'inherit' })
  }
}
