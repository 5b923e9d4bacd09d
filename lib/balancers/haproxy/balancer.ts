/** Describes HAProxy as a balancer: the commands that drain or disable a server, and how to recognize its process and files. */
import { fix } from '@lvs/host/findings'
import { joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Balancer, ServerAdminState, SwitchRequest } from '#pools/balancer.ts'

const switches: Readonly<Record<ServerAdminState, { state: string; purpose: string; edit: string }>> = {
  drain: { state: 'drain', purpose: 'drain', edit: 'add weight 0 to' },
  maintenance: { state: 'maint', purpose: 'switch off', edit: 'add disabled to' },
  ready: { state: 'ready', purpose: 'bring back', edit: 'restore' },
}

const usualReload: string = 'haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl reload haproxy'

function formatServer({ pool, server: { name } }: SwitchRequest['servers'][number]): string {
  return name.includes('/') ? name : `${pool.name}/${name}`
}

/** True if a health check tests the role of the server. Without one, a server that is set down would stay down. */
function isAskedForRole({ pool, server }: SwitchRequest['servers'][number]): boolean {
  return pool.needs !== 'any' && !server.isUnchecked
}

/** Returns an awk condition for lines with a pool, a server and its sessions. `name` is `SERVER`, or `POOL/SERVER`. */
function formatFilter(name: string): string {
  const [server, pool] = name.split('/').toReversed()
  return `${pool === undefined ? '' : `$1 == "${pool}" && `}$2 == "${server}" && $3`
}

export const haproxy: Balancer = {
  name: 'HAProxy',
  noun: 'backend',
  addHealthCheck: servers =>
    `Add the word check to ${servers ? `the server line of ${servers}` : 'its server line'}`,
  switchServers({ to, directors, subject, servers, socket, reload = usualReload }) {
    const { state, purpose, edit } = switches[to]
    const names = new Set(servers.map(formatServer))
    const withRole = new Set(servers.filter(isAskedForRole).map(formatServer))
    // After maintenance, a server counts as up until its first health check. A replica would get writes meanwhile.
    const formatOrder = (name: string): string =>
      `set server ${name} state ${state}${to === 'ready' && withRole.has(name) ? `; set server ${name} health down` : ''}`
    const command: string = [...names].map(formatOrder).join('; ')
    if (socket !== undefined && /^[\w./:; -]+$/.test(command + socket))
      return fix(`On ${directors}, ${purpose} ${subject} as root`, `echo '${command}' | socat - ${socket}`)
    const lines = new Set([...names].map(name => `server ${name.replace(/.*\//, '')}`))
    const place: string = `${plural(lines.size, 'line', 'lines')} ${joinWords([...lines])}`
    return fix(`On ${directors}, ${edit} the ${place}, then run`, reload)
  },
  // ss would also list the idle connections that HAProxy keeps for later requests.
  formatCount({ servers, socket }) {
    const names: string[] = uniq(servers.map(({ server }) => server.name))
    if (socket === undefined || !/^[\w./:-]+$/.test(names.join('') + socket)) return undefined
    const filter: string = names.map(formatFilter).join('; ')
    return `echo 'show stat' | socat - ${socket} | cut -d, -f1,2,5 | awk -F, '${filter}'`
  },
  timeoutSetting: 'timeout server',
  proxy: {
    process: 'haproxy',
    typicalLine:
      /^[ \t]{0,40}(?:(?:global|defaults)(?:[ \t][^;{\n]{0,200})?|(?:frontend|backend|listen)[ \t][^;{\n]{1,200})\r?$/m,
    test: 'haproxy -c -f',
    loadReader: async () => (await import('./reader.ts')).reader,
  },
}
