import { expect, test } from 'vitest'
import { need } from '../../../support/need.ts'
import { playDesign } from './judge.ts'
import { instance } from './plain-instance.ts'

const timeout = 600_000

need(
  'netns',
  'keepalived',
  'busybox',
  'nft',
  'haproxy',
  'binaries',
)('real clients and the verdict of what-if', () => {
  test.concurrent('agree that a healthy pair survives the loss of its active director', {
    timeout,
  }, async () => {
    const result = await playDesign({
      instances: [instance(0)],
      prefix: 32,
      promoting: [],
      event: { kind: 'dies', on: 'd1' },
      edit: 'priority',
    })
    expect(result, result.report).toMatchObject({ verdict: 'safe', isHurt: false })
  })

  test.concurrent('agree that a website dies with the standby that has its last server', {
    timeout,
  }, async () => {
    const result = await playDesign({
      proxy: 'haproxy',
      hasHealthChecks: true,
      servers: [
        { name: 'app1', host: 'r1', port: 8001 },
        { name: 'app2', host: 'r2', port: 8002 },
        { name: 'app3', host: 'd2', port: 8003 },
      ],
      pools: [
        { name: 'shop', servers: ['app1', 'app3'] },
        { name: 'wiki', servers: ['app2', 'app3'] },
      ],
      hasDefault: true,
      fault: { kind: 'unhealthy', server: 'app2', on: 'd1' },
      event: { kind: 'dies', on: 'd2' },
    })
    expect(result, result.report).toMatchObject({ verdict: 'not safe', isHurt: true })
    expect(result.report).toContain('not safe: if d2 dies, clients of wiki.example.com get no answer')
  })
})
