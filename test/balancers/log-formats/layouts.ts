import type { LogFormat } from '../../../lib/balancers/nginx/logs/layout.ts'
import { readFixtures } from '../../security/fuzz/target.ts'

/** The name of each format says where it is used. */
export const layouts: readonly LogFormat[] = readFixtures('proxy/nginx-logs/layouts.txt')
  .map(bytes => Buffer.from(bytes, 'latin1').toString())
  .join('')
  .split('\n\n')
  .slice(1)
  .map(entry => {
    const [, name = '', escaping = 'default', text = ''] = /^(.*)\n(?:escape=(\w+) )?(.*)/.exec(entry) ?? []
    return { name, escaping, text: text.replaceAll('\\t', '\t').replaceAll('\\n', '\n') }
  })
