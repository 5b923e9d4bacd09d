import { fix } from '../../core/action.ts'
import { joinWords, plural } from '../../core/text.ts'
import type { Balancer } from '../balancer.ts'

export const nginx: Balancer = {
  name: 'nginx',
  noun: 'back end',
  switchServers({ to, directors, servers }) {
    if (to === 'maintenance') return undefined
    const lines: string[] = [...new Set(servers.map(({ server }) => `server ${server.address}`))]
    const place: string = `${plural(lines.length, 'line', 'lines')} ${joinWords(lines)}`
    const edit: string = to === 'ready' ? 'remove down from' : 'add down to'
    return fix(`On ${directors}, ${edit} the ${place}, then run`, 'systemctl reload nginx')
  },
  errorLog: '/var/log/nginx/error.log',
  proxy: {
    process: 'nginx',
    title: 'nginx: master process',
    typicalLine:
      /^[ \t]{0,40}(?:events|http|stream|server|(?:upstream|location)[ \t][^{\n]{1,200})\s{0,40}\{/m,
    test: 'nginx -t -c',
    loadReader: async () => (await import('./reader.ts')).reader,
  },
}
