import { cpSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type HeardBoot, readBootAnswer } from '../../../lib/cluster/boot/read.ts'
import { quoteWord } from '../../../lib/core/shell-word.ts'
import { type BootedHost, bootHost } from '../../support/booted-host.ts'
import { until } from '../../support/host.ts'
import { makeNamespace } from '../../support/netns.ts'

const project: string = fileURLToPath(new URL('../../..', import.meta.url))
const isSource: boolean = process.env.SCENES === 'source'
const agent: string = isSource
  ? '/srv/lvs/node /srv/lvs/plugins/check_lvs_cluster.ts'
  : '/srv/lvs/check_lvs_cluster'

export function installAgent(root: string): void {
  const copy = (from: string, to: string) => cpSync(from, join(root, 'srv/lvs', to), { recursive: true })
  mkdirSync(join(root, 'srv/lvs'), { recursive: true })
  if (!isSource) {
    copy(join(project, 'dist/lvs-checks'), 'check_lvs_cluster')
    return
  }
  copy(process.execPath, 'node')
  const packages: string[] = ['minimist', 'node-netstat', 'is-wsl', 'yaml', 'zod'].map(
    name => `node_modules/${name}`,
  )
  for (const each of ['lib', 'plugins', 'package.json', ...packages]) copy(join(project, each), each)
}

/** Boots a root with a new network, in which eth0 leads nowhere. */
export async function boot(root: string, stack: AsyncDisposableStack): Promise<BootedHost> {
  const network = stack.use(makeNamespace())
  network.ip('link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'switch')
  network.ip('address', 'add', '192.0.2.2/24', 'dev', 'eth0')
  for (const device of ['lo', 'eth0', 'switch']) network.ip('link', 'set', device, 'up')
  // The settings of its own network are read-only otherwise.
  process.env.SYSTEMD_NSPAWN_API_VFS_WRITABLE = 'network'
  const host = stack.use(await bootHost('host', root, network))
  const isIdle = () => host.type('test -z "$(systemctl list-jobs --no-legend)"').catch(() => undefined)
  await until('the boot to end', isIdle, 60)
  return host
}

/** Asks the agent as the user nobody. */
export async function askAgent(host: BootedHost, ...calls: readonly string[]): Promise<HeardBoot> {
  const words: string = calls.map(call => `--call ${quoteWord(call)}`).join(' ')
  const asNobody = 'setpriv --reuid 65534 --regid 65534 --clear-groups'
  const output: string = await host.type(`cd /; ${asNobody} ${agent} --agent --boot -t 80 ${words}`, 90)
  const answer = readBootAnswer(output)
  if (!answer?.ok) throw new Error(output)
  return answer.value
}
