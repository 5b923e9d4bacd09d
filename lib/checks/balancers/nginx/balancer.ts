import { joinWords, plural } from '@lvs/plugin/text'
import { fix } from '#core/action.ts'
import type { Balancer } from '../balancer.ts'
import { splitAddress } from '../tree.ts'
import { errorFixes } from './fixes.ts'

export const nginx: Balancer = {
  name: 'nginx',
  noun: 'back end',
  switchServers({ to, directors, servers, reload = 'nginx -t && systemctl reload nginx' }) {
    if (to === 'maintenance') return undefined
    const shared = servers.find(({ server }) => server.ofName !== undefined)?.server
    if (shared !== undefined) {
      const change: string = `${to === 'ready' ? 'Add' : 'Remove'} ${splitAddress(shared.address).host} ${to === 'ready' ? 'to' : 'from'}`
      return fix(`${change} the addresses of ${shared.ofName}. Then run on ${directors}`, reload)
    }
    const lines: string[] = [...new Set(servers.map(({ server }) => `server ${server.address}`))]
    const place: string = `${plural(lines.length, 'line', 'lines')} ${joinWords(lines)}`
    const edit: string = to === 'ready' ? 'remove down from' : 'add down to'
    return fix(`On ${directors}, ${edit} the ${place}, then run`, reload)
  },
  errorLog: '/var/log/nginx/error.log',
  errorFixes,
  logServers: 'add $upstream_addr and $request_time to the log_format of nginx',
  timeoutSetting: 'proxy_read_timeout',
  proxy: {
    process: 'nginx',
    title: 'nginx: master process',
    typicalLine:
      /^[ \t]{0,40}(?:events|http|stream|server|(?:upstream|location)[ \t][^{\n]{1,200})\s{0,40}\{/m,
    test: 'nginx -t -c',
    loadReader: async () => (await import('./reader.ts')).reader,
  },
}
