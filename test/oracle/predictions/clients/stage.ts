/** Two directors with keepalived, and a monitoring host that is their switch and their client too. */
import { spawn } from 'node:child_process'
import { dirname } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Run, runProgram } from '../../../support/binary.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { copyEtc } from '../../../support/permissions.ts'
import { until } from '../../../support/until.ts'
import { urgently } from '../testbed.ts'
import { addresses, directors, type Name } from './design.ts'

const dist = process.env.LAB_PROGRAM
  ? dirname(process.env.LAB_PROGRAM)
  : fileURLToPath(new URL('../../../../dist', import.meta.url))
export const file = '/etc/keepalived/keepalived.conf'

interface Answer {
  readonly isServed: boolean
  readonly time: number
}

export interface Pair extends AsyncDisposable {
  /** For each target of the client: the requests that have ended. */
  readonly answers: ReadonlyMap<string, readonly Answer[]>
  /** Asks the built program about the event. */
  predict(): Promise<Run>
  /** What `status` says before the event, but is not true. */
  listFalseClaims?(): Promise<string[]>
  happen(): Promise<void>
  /** The VIPs that two directors have. */
  listShared(): Promise<string[]>
}

export const start = `setsid ${urgently(20).join(' ')} keepalived -nP </dev/null >/dev/null 2>&1 &
until [ -s /run/vrrp.pid ]; do sleep 0.1; done`
export const die = 'ip link set eth0 down; ip -4 address flush dev eth0'

/** Runs `lvs-checks` on the monitoring host. The folder has shop.yaml, and the result of imitateSsh() as ssh. */
export function runOnMonitor(m: Host, folder: string, words: readonly string[]): Promise<Run> {
  // The stand-in for ssh needs pids of this machine.
  const inNetwork = ['nsenter', '--target', String(m.pid), '--net', '--']
  const replace = '[ ! -e /usr/bin/ssh ] || mount --bind ssh /usr/bin/ssh; exec "$@"'
  const inside = [...inNetwork, 'unshare', '--mount', 'sh', '-ec', replace, 'sh']
  const env = { PATH: `${folder}:/usr/sbin:/usr/bin`, LVS_CHECKS_CACHE: '/dev/null' }
  const all = [`${dist}/lvs-checks`, ...words, '--site', 'shop.yaml', '-t', '200']
  return runProgram(all, { inside, env, cwd: folder, seconds: 220 })
}

/** Waits until the roles are final. Returns the search for the VIPs that both directors have. */
export async function settle(hosts: Readonly<Record<Name, Host>>): Promise<Pair['listShared']> {
  const listVips = (name: Name) =>
    act(hosts[name], 'ip -4 -oneline address show dev eth0 up').then(
      text => text.match(/(?<=inet )[\d.]+\.\d\d(?=\/)/g) ?? ([] as string[]),
    )
  const listAll = () => Promise.all(directors.map(listVips))
  await waitUntilCalm(async () => JSON.stringify(await listAll()))
  return async () => {
    const [own = [], other = []] = await listAll()
    return own.filter(vip => other.includes(vip))
  }
}

export async function act(host: Host, script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await host.run([...urgently(5), 'sh', '-ec', script], { seconds: 120 })
  if (exitCode !== 0) throw new Error(`${host.name}: ${script}\n${stderr}`)
  return stdout
}

/** A failover needs less than 4 s, so the roles are final if the VIPs have not moved for longer. */
async function waitUntilCalm(read: () => Promise<string>): Promise<void> {
  await sleep(5_000)
  let last = await read()
  await until(
    'calm roles',
    async () => {
      const earlier = last
      await sleep(5_000)
      last = await read()
      return last === earlier || undefined
    },
    120,
  )
}

export function startClient(
  m: Host,
  targets: readonly string[],
  stack: AsyncDisposableStack,
): Pair['answers'] {
  const answers = new Map(targets.map(each => [each, [] as Answer[]]))
  const [program = '', ...words] = [
    ...m.enter,
    ...urgently(4),
    process.execPath,
    `${import.meta.dirname}/client.ts`,
    ...targets,
  ]
  const client = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] })
  createInterface({ input: client.stdout }).on('line', line => {
    const [target = '', isServed, time] = line.split(' ')
    answers.get(target)?.push({ isServed: isServed === 'true', time: Number(time) })
  })
  stack.defer(() => void client.stdin.on('error', () => undefined).end())
  return answers
}

/** The agent is the user nobody, with the door. */
export async function openDoors(hosts: Readonly<Record<Name, Host>>): Promise<void> {
  const open = async (host: Host): Promise<void> => {
    await copyEtc(host)
    await host.shell(`${dist}/lvs-checks door --open --user nobody`, 120)
  }
  await Promise.all(directors.map(name => open(hosts[name])))
}

const restrictedKey = 'setpriv --reuid=nobody --regid=nogroup --clear-groups lvs-checks ssh-command'

/** Like the restricted key. A real login would double the cost of an event. */
export function imitateSsh(hosts: Readonly<Record<Name, Host>>, refused: readonly Name[]): string {
  const cases = directors.map(name => {
    const isRefused = refused.includes(name)
    const enter = `shift; [ "$1" != -- ] || shift; PATH=${dist}:/usr/sbin:/usr/bin SSH_ORIGINAL_COMMAND="$*" exec ${hosts[name].enter.join(' ')} ${restrictedKey}`
    return `  ${addresses[name]} | *@${addresses[name]}) ${isRefused ? 'echo "Permission denied (publickey)." >&2; exit 255' : enter} ;;`
  })
  return `#!/bin/sh\nwhile [ $# -gt 0 ]; do\n  case $1 in\n${cases.join('\n')}\n  esac\n  shift\ndone\nexit 255\n`
}
