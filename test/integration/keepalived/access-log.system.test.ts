import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sumPresent } from '../../../lib/balancers/traffic/traffic.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import { makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'

const log: string = '/var/log/access.log'
const config: string = `pid /run/nginx.pid; error_log /var/log/error.log; events {}
http {
  access_log ${log};
  server { listen 80; location / { proxy_pass http://127.0.0.1:81; } }
  server { listen 127.0.0.1:81; access_log off; location / { return 200; } location /upload { return 500; } }
}`

need(
  'netns',
  'binaries',
  'nginx',
)('a real server with nginx', () => {
  test('sends what its clients have got, but nothing of theirs', async () => {
    await using lan = await makeLan()
    const { r1 } = lan
    const askAgent = async () => {
      const call: string = `check_lvs_realserver --vip ${vips[4]} -p 80`
      const { stdout } = await r1.check('check_lvs_cluster', ['--agent', '-t', '40', '--call', call])
      expect(stdout).not.toContain('private')
      return readAnswer(stdout)
    }
    const request = (path: string): string => `curl -s -o /dev/null 'http://${vips[4]}/${path}'`
    writeFileSync(r1.path('/run/nginx.conf'), config)
    await r1.shell(`nginx -e /var/log/error.log -c /run/nginx.conf >/dev/null 2>&1
      ${request('private?[1-5]')}
      ${request('?[1-7]')} -A KeepAliveClient
      ${request('upload/private?[1-3]')}
      until [ $(wc -l <${log}) = 15 ]; do sleep 0.05; done
      mv ${log} ${log}.1; : >${log}; chmod 644 ${log}*`)
    const open = await askAgent()
    const seen = open?.view?.served?.map(({ keys, traffic }) => [
      keys,
      ...traffic.map(each => sumPresent(each)),
    ])
    expect(seen).toMatchObject([[[`${vips[4]}:80`], { requests: 8, failed: 3, failure: { code: 500 } }]])

    await r1.shell(`chmod 600 ${log}*`)
    const closed = await askAgent()
    expect(closed?.view?.served).toBeUndefined()
    expect(closed?.reports[0]?.unchecked).toEqual(open?.reports[0]?.unchecked)
  })
})
