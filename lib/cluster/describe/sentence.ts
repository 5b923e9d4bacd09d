import { formatEndpoint } from '../../core/endpoint.ts'
import { count, joinWords } from '../../core/text.ts'
import type { Incident } from '../diagnose/incidents.ts'
import type { Scene } from '../diagnose/link-causes.ts'
import type { Statement } from '../diagnose/statements.ts'

/** Short forms of the most frequent causes. They fit any number of hosts. */
const shortForms: Readonly<Record<string, (hosts: string, texts: readonly string[]) => string>> = {
  'vip-bound-without-keepalived': hosts => `keepalived on ${hosts} has ended and left its VIPs behind`,
  'keepalived-not-running': (hosts, texts) => `keepalived on ${hosts} ${describeEnd(texts)}`,
  'agent-silent': (hosts, [text = '']) => text.replace('this host', () => hosts),
}

function describeEnd(texts: readonly string[]): string {
  const ages = texts.map(text => /it was stopped (.+?) ago/.exec(text)?.[1])
  if (!ages.includes(undefined)) return ages.length === 1 ? `was stopped ${ages[0]} ago` : 'was stopped'
  return texts.every(text => text.includes('not shut down cleanly'))
    ? 'was killed or has crashed'
    : 'is not running'
}

/** The cause of an incident, with the hosts that it is on. */
export function describeCause({ cause, alike }: Incident, scene: Scene): string {
  const hosts = hostsOf(alike)
  const isSame = alike.every(({ text }) => withoutAges(text) === withoutAges(cause.text))
  const short = Object.hasOwn(shortForms, cause.rule) ? shortForms[cause.rule] : undefined
  if (short !== undefined)
    return short(
      joinWords(hosts, 3),
      alike.map(({ text }) => text),
    )
  if (cause.place === 'service' || cause.place === 'VIP') {
    const others =
      cause.check === 'check_vip_conflict' ? 0 : alike.filter(({ place }) => place === cause.place).length - 1
    const more = others === 0 ? '' : ` (and the same for ${count(others, `more ${cause.place}`)})`
    return describeStatement(cause, scene) + more
  }
  if (hosts.length === 1) return describeStatement(cause, scene)
  if (isSame && !thisHost.test(cause.text)) return `on ${joinWords(hosts, 3)}, ${nameServers(cause, scene)}`
  return `${describeStatement(cause, scene)} (and the same on ${joinWords(hosts.slice(1), 3)})`
}

export function hostsOf(statements: readonly Statement[]): string[] {
  return [...new Set(statements.map(({ host }) => host))]
}

function withoutAges(text: string): string {
  return text.replace(/\d+ (?:s|min|h)\b/g, '')
}

const thisHost = /\bthis (?:host|real server|backup director|director)\b/

/** The sentence of a check, for a reader who does not know where it ran. */
export function describeStatement(statement: Statement, scene: Scene): string {
  const { host, peer, place } = statement
  const text = nameServers(statement, scene)
  const replaceHost = (name: string) =>
    text.replace(new RegExp(`${thisHost.source}(?: \\([\\w.-]+\\))?`, 'g'), () => name)
  if (peer !== undefined)
    return replaceHost(host)
      .replace(/the two directors|both directors/g, () => `${host} and ${peer}`)
      .replace(/the other(?: director)?/g, () => peer)
  if (scene.atlas.isVip(host) || place === 'monitoring host') return replaceHost('the monitoring host')
  const hosts = [...scene.layout.directors, ...scene.layout.realServers]
  const address = hosts.find(({ name }) => name === host)?.addresses.find(each => beginsWith(text, each))
  // A host check begins with the address. There, this host is the monitoring host.
  if (address !== undefined)
    return `${address === host ? '' : `${host} at `}${replaceHost('the monitoring host')}`
  if (thisHost.test(text)) return replaceHost(host)
  return place === 'VIP' || scene.layout.isOneHost ? text : `on ${host}, ${text}`
}

function beginsWith(text: string, address: string): boolean {
  return text.startsWith(`${address} `) || text.startsWith(`${formatEndpoint(address, 0).slice(0, -1)}`)
}

/** `web1 at 192.0.2.21:80`, where a check names a real server for the first time. */
function nameServers({ text, place, check }: Statement, { atlas }: Scene): string {
  if (place === 'real server' || check === 'check_keepalived_config') return text
  const named = new Set<string>()
  return text.replace(
    /(?<![\w.:])(?:\d{1,3}(?:\.\d{1,3}){3}|\[?(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4})/g,
    written => {
      const address = written.replace('[', '')
      const name = atlas.nameOf(address)
      if (name === address || named.has(name)) return written
      named.add(name)
      return `${name} at ${written}`
    },
  )
}
