import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import { chooseLogs } from '../../../lib/balancers/nginx/logs/ends.ts'
import { isServerError, prepareEndings } from '../../../lib/balancers/nginx/logs/failures.ts'
import { readLines } from '../../../lib/balancers/nginx/logs/format.ts'
import { preparePaths } from '../../../lib/balancers/nginx/logs/request-paths.ts'
import { readFixtures, type Target } from './target.ts'

const border: string = '\n---\n'
const config: string = readFixtures('proxy/nginx-logs/nginx.conf').join('')

/** nginx.conf, and then the lines of its logs. */
export const accessLog: Target = {
  name: 'the access log of nginx',
  group: 'proxy',
  seeds: readFixtures('proxy/nginx-logs/*.out').map(lines => config + border + lines.slice(-4_000)),
  run(input) {
    const [file = '', text = ''] = input.split(border)
    const { sites = [] } = readNginxConfig(parseNginxFile(file) ?? [])
    const findEnding = prepareEndings(text.split('\n').map(line => ({ time: 0, text: line })))
    return chooseLogs(sites, () => true).flatMap(log => {
      const findWays = preparePaths(log.sites, new Map(), ways => ways)
      return [...readLines(text, log.lineFormat)].map(line => {
        const ways = findWays(line) ?? []
        return isServerError(line) ? findEnding(line, ways) : ways.length
      })
    })
  },
}
