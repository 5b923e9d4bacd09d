/** An administrator with sudo and a password, on hosts without a login for root. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import { usualPath } from '../support/binary.ts'
import type { Host } from '../support/hosts/host.ts'
import type { BootedHost } from '../support/hosts/systemd.ts'
import { allowKey } from '../support/sshd.ts'

/** A shell would stumble over it. */
export const password: string = `it's "$ecret" 7`

const addUser: string = `useradd -m -s /bin/bash -G sudo admin; echo ${quoteWord(`admin:${password}`)} | chpasswd -c SHA256`

/** The administrator has our package in their home, and knows each host only by its name. */
export async function addAdmin(monitor: BootedHost, hosts: readonly Host[]): Promise<void> {
  await monitor.shell(`${addUser}; rm -rf /root/.ssh; cp /root/*.deb ~admin
    runuser -u admin -- ssh-keygen -q -t ed25519 -N '' -f ~admin/.ssh/id_ed25519`)
  await Promise.all(hosts.map(host => admitAdmin(monitor, host)))
}

/** Lets the administrator of the monitoring host log in to a host. */
export async function admitAdmin(monitor: BootedHost, host: Host): Promise<void> {
  await host.shell(`${addUser}; rm -rf /root/.ssh`)
  await allowKey(host, 'admin', (await monitor.shell('cat ~admin/.ssh/id_ed25519.pub')).trim())
  const hostKey: string = (await host.shell('cat /etc/ssh/ssh_host_ed25519_key.pub')).trim()
  await monitor.shell(`echo '${host.name} ${hostKey}' | runuser -u admin -- tee -a ~admin/.ssh/known_hosts`)
}

export interface Typed {
  readonly exitCode: number | null
  /** All that the terminal has shown. */
  readonly screen: string
}

/** Each question at the end of the screen, with its answer. */
export type Answers = readonly (readonly [question: RegExp, answer: string])[]

const usualAnswers: Answers = [
  [/password for [^\n]*: $/i, password],
  [/Continue\? \[y\/N\] $/, 'y'],
  [/\(yes\/no\S*\)\? $/, 'no'],
]

/**
 * The administrator types these lines on a terminal, and answers its questions.
 * @param show gets each part of the screen as soon as it appears
 */
export async function typeAsAdmin(
  host: BootedHost,
  lines: string,
  answers: Answers = [],
  show?: (part: string) => void,
): Promise<Typed> {
  const onTerminal = `script -qec ${quoteWord(`bash -ec ${quoteWord(lines)}`)} /dev/null`
  const [program = '', ...words] = [...host.enter, 'runuser', '-l', 'admin', '-c', onTerminal]
  const child = spawn(program, words, { env: { PATH: usualPath, TERM: 'dumb' }, timeout: 900_000 })
  let [screen, answered] = ['', 0]
  for (const each of [child.stdout, child.stderr])
    each.setEncoding('utf8').on('data', (part: string) => {
      screen += part
      show?.(part)
      const [, answer] =
        [...answers, ...usualAnswers].find(([question]) => question.test(screen.slice(answered))) ?? []
      if (answer === undefined) return
      answered = screen.length
      child.stdin.write(`${answer}\n`)
    })
  const [exitCode] = await once(child, 'close')
  return { exitCode, screen: screen.replace(/\r+\n/g, '\n') }
}
