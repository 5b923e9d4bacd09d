import { quoteWord } from '../../core/shell-word.ts'
import { newerOptionsVariable, sshVariable } from '../../core/ssh-call.ts'
import type { Probes } from '../../probe/probes.ts'
import { joinCall } from '../site/agent-commands.ts'
import type { Site } from '../site/site.ts'
import { acceptsSetup, findSshUser, locateHostKeys, setupKey, setupUser } from '../site/ssh-login.ts'

/** How this user logs in to one host. */
export interface Login {
  /** It uses the files of `lvs-checks ssh-setup`. */
  readonly isSetUp: boolean
  /** The key of the site file, if this user cannot read it. */
  readonly unreadKey: string | undefined
  /** Options for ssh, each as after its -o. */
  readonly settings: readonly string[]
}

/** Uses the restricted key if this host has it, and this user can read it. Otherwise ssh uses the keys of the user. */
export async function chooseLogin(address: string, site: Site, probes: Probes): Promise<Login> {
  const hostKeys: string = locateHostKeys(address)
  const isSetUp =
    acceptsSetup(site) &&
    (await probes.describeFile(hostKeys)).ok &&
    (await probes.readFileStart(setupKey, 1)).ok
  const user = isSetUp ? setupUser : findSshUser(site)
  const key = isSetUp ? setupKey : site.ssh.key
  const knownHosts = site.ssh['known-hosts'] ?? (isSetUp ? hostKeys : undefined)
  const keyAgent = probes.environment('SSH_AUTH_SOCK')
  // ssh uses the first value of each option.
  const settings = [
    ...site.ssh.options,
    user !== undefined && `User=${user}`,
    site.ssh.port !== undefined && `Port=${site.ssh.port}`,
    ...(key === undefined
      ? [keyAgent.ok && `IdentityAgent=${keyAgent.value}`]
      : [`IdentityFile="${key}"`, 'IdentitiesOnly=yes']),
    ...(knownHosts === undefined ? [] : [`UserKnownHostsFile="${knownHosts}"`]),
    ...(isSetUp ? ['StrictHostKeyChecking=yes', 'UpdateHostKeys=no', 'CheckHostIP=no'] : []),
    ...['BatchMode=yes', 'LogLevel=ERROR'],
    ...['ForwardAgent=no', 'ForwardX11=no', 'ClearAllForwardings=yes', 'RemoteCommand=none'],
  ]
  const unreadKey = key === undefined || (await probes.readFileStart(key, 1)).ok ? undefined : key
  return { isSetUp, unreadKey, settings: settings.filter(each => each !== false) }
}

/**
 * The command for the shell of the other host. `lvs-checks ssh-command` reads it too.
 * @param words the name of a check and its options
 * @param newer options that an older agent must ignore
 */
export function writeRemoteCommand(
  words: readonly string[],
  folders: readonly string[],
  { ssh }: Site,
  newer: readonly string[] = [],
): string {
  const variables = `PATH=${quoteWord(folders.join(':'))}:"$PATH" ${sshVariable}=${ssh.sudo ? 'sudo' : 'user'}`
  const more = newer.length === 0 ? '' : ` ${newerOptionsVariable}=${quoteWord(joinCall(newer))}`
  return `env ${variables}${more} ${joinCall(words)}`
}
