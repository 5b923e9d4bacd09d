/** The directors on a command line. */

import { fix } from '../../core/action.ts'
import { formatEndpoint } from '../../core/endpoint.ts'
import { quote } from '../../core/text.ts'
import { guessHost, hidePassword, parseTypedHost, type TypedHost } from '../../core/typed-host.ts'
import type { Probes } from '../../probe/probes.ts'
import { objectName } from './directors.ts'
import { Refusal } from './refusal.ts'
import type { Site, SiteDirector } from './site.ts'
import { isFile, isSiteFile, locateCopy } from './typed-words.ts'

export interface Word {
  readonly director: SiteDirector
  readonly typed?: TypedHost
}

const fileEnding: RegExp = /\.(?:conf|cfg|ya?ml)$/

/**
 * A host, `FILE` or `NAME=FILE`. A word that could be both is a file if it exists.
 * @throws Refusal
 */
export async function readWord(word: string, probes: Probes): Promise<Word> {
  if (await isSiteFile(word, probes))
    throw new Refusal(`${quote(word)} is a second site file`, [fix('Use one site file in each call')])
  const copy = locateCopy(word)
  if (await isFile(copy.config, probes)) return { director: copy }
  const typed: TypedHost | undefined = fileEnding.test(word) ? undefined : parseTypedHost(word)
  if (typed !== undefined) {
    const { host } = typed
    return { director: /^[A-Za-z0-9][^%]{0,63}$/.test(host) ? { name: host } : { address: host }, typed }
  }
  const advice: string | undefined = adviseWord(word)
  const about = await probes.describeFile(copy.config)
  if (advice === undefined || about.ok || about.kind !== 'missing') return { director: copy }
  throw new Refusal(`${quote(hidePassword(word))} is neither a host nor a file`, [fix(advice)])
}

/** undefined if the word is probably meant as a path. */
function adviseWord(word: string): string | undefined {
  const { name, config } = locateCopy(word)
  if (name !== undefined)
    return /^[\d.]+$|:/.test(config) && parseTypedHost(config) ? `Use ${config} without a name` : undefined
  if (!/^(?:[\d.]+(?:\/\d+)?$|[^/]*[:@[\s;])/.test(word)) return undefined
  if (hidePassword(word) !== word && /:[^/]*@/.test(word))
    return 'Remove the password: ssh must log in with a key'
  const found = guessHost(word)
  if (found !== undefined && !/@|\s/.test(word)) return `Use ${formatEndpoint(found.host, found.port)}`
  return 'Write each director as HOST, USER@HOST or HOST:PORT, with a port from 1 to 65535'
}

/**
 * Adds the user and the ports. If all directors have the same port, the real servers get it too.
 * @throws Refusal
 */
export function addLogins(site: Site, words: readonly Word[]): Site {
  const hosts: TypedHost[] = words.flatMap(({ typed }) => typed ?? [])
  const [user = site.ssh.user, other] = new Set(hosts.flatMap(each => each.user ?? []))
  if (other !== undefined)
    throw new Refusal(`all directors need the same user for ssh, not ${user} and ${other}`, [
      fix('Remove the users, and give each host its User in ~/.ssh/config'),
    ])
  const twice = hosts.find(one => hosts.some(({ host, port }) => host === one.host && port !== one.port))
  if (twice !== undefined)
    throw new Refusal(`each director needs an address of its own, but several have ${twice.host}`, [
      fix('Give each director a name in ~/.ssh/config, with HostName and Port, and use these names'),
    ])
  const agent = site[site.transport]
  const [first, second] = new Set(hosts.map(({ port }) => port))
  const isCommon: boolean = second === undefined && hosts.every(({ port }) => port !== undefined)
  const own = hosts.flatMap(({ host, port }) => (port === undefined ? [] : [[objectName(host), port]]))
  const ports = { ...agent.ports, ...Object.fromEntries(own) }
  const withPorts: Site =
    own.length === 0
      ? site
      : { ...site, [site.transport]: { ...agent, ports, ...(isCommon && { port: first }) } }
  return { ...withPorts, ssh: { ...withPorts.ssh, user } }
}
