/**
 * Replaces ProxyJump with a ProxyCommand, so that keys and options also apply to the jump hosts, and an error shows which
 * host has failed.
 */

import type { Probes } from '@lvs/host/probes'
import { parseTypedHost, type Site } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { quoteWords } from '@lvs/plugin/text'

/** One host of ProxyJump. */
export interface Jump {
  /** As the user has written it. */
  readonly name: string
  /** The arguments of ssh that select this host. */
  readonly destination: readonly string[]
}

/** What this run adds to the keys that ssh would use for a jump host. */
interface Credentials {
  readonly keys: readonly string[]
  readonly knownHosts: string | undefined
  readonly keyAgent: string | undefined
}

const maxJumps = 4
const failureMark = 'lvs-checks: no way through '
/**
 * Runs ssh to a jump host. On a failure, it prints the messages with the host's name (`$0`), which they often lack.
 * On success, it drops them: they would only mislead.
 */
const script = `{ said=$(ssh "$@" 2>&1 >&3) || printf "%s\\n" "$said" "${failureMark}$0" >&2; } 3>&1`

/** The jump hosts of the site, the nearest first. A value that only ssh understands, such as one with `%h`, is left to ssh. */
export function listJumps({ ssh }: Site): Jump[] {
  // ssh uses the first of these two options.
  const option: string = ssh.options.find(option => /^\s*Proxy(?:Jump|Command)[\s=]/i.test(option)) ?? ''
  const [, value = 'none'] = /^\s*ProxyJump[\s=]+(\S+)\s*$/i.exec(option) ?? []
  const names: string[] = value.toLowerCase() === 'none' ? [] : value.split(',')
  const jumps: Jump[] = names.flatMap(name => {
    const { user, host, port } = parseTypedHost(name) ?? {}
    if (host === undefined) return []
    return { name, destination: [...(user ? ['-l', user] : []), ...(port ? ['-p', `${port}`] : []), host] }
  })
  // An empty list leaves the whole option to ssh: if one name cannot be parsed, or if there are too many.
  return jumps.length === names.length && jumps.length <= maxJumps ? jumps : []
}

/**
 * Returns the ssh options that add these credentials for a jump host.
 * Such an option replaces the defaults of ssh, which may have worked. So the defaults, from `ssh -G`, are listed first.
 */
export async function addCredentials(
  { destination }: Jump,
  { keys, knownHosts, keyAgent }: Credentials,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const run = await probes.command('ssh', ['-G', ...destination], deadline)
  const lines: string[] = run.ok ? run.value.stdout.split('\n') : []
  const defaultsOf = (name: string): string[] =>
    lines.flatMap(line => (line.startsWith(`${name} `) ? line.slice(name.length + 1) : []))
  const files: string[] = defaultsOf('userknownhostsfile').filter(each => each !== 'none')
  return [
    ...(keys.length === 0
      ? []
      : [...defaultsOf('identityfile'), ...keys].map(each => `IdentityFile="${each}"`)),
    ...(knownHosts === undefined ? [] : [`UserKnownHostsFile=${[...files, `"${knownHosts}"`].join(' ')}`]),
    ...(keyAgent === undefined || defaultsOf('identityagent').length > 0
      ? []
      : [`IdentityAgent=${keyAgent}`]),
  ]
}

/**
 * Returns the ProxyCommand option that does the work of ProxyJump, with which no other option would apply to the jump hosts.
 * The command for the last jump host contains that for the earlier ones. ssh expands `%` at each level, so it is doubled.
 */
export function writeProxyCommand(jumps: readonly (Jump & { settings: readonly string[] })[]): string[] {
  const last = jumps.at(-1)
  if (last === undefined) return []
  const settings: string[] = [...writeProxyCommand(jumps.slice(0, -1)), ...last.settings]
  const words: string[] = ['sh', '-c', script, last.name, ...settings.flatMap(setting => ['-o', setting])]
  const command: string = quoteWords([...words, ...last.destination]).replaceAll('%', '%%')
  return [`ProxyCommand=${command} -W '[%h]:%p'`]
}

/**
 * Finds the host at which a login has failed, and what ssh has printed about it.
 * Without `jump` in the result, it is the host of the agent.
 */
export function locateFailure(stderr: string, jumps: readonly Jump[]): { jump?: Jump; message: string } {
  const [before = '', after] = stderr.split(failureMark, 2)
  const at: number = jumps.findIndex(({ name }) => after?.startsWith(`${name}\n`))
  if (at < 0) return { message: stderr }
  // The jump host works, but cannot connect to the next host. After the last jump host, that is the host of the agent.
  const isForwarding: boolean =
    /stdio forwarding failed/.test(before) && !/administratively prohibited/.test(before)
  return { jump: jumps[isForwarding ? at + 1 : at], message: before }
}
