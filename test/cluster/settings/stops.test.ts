import { expect, test } from 'vitest'
import { show } from '../support.ts'
import { Monitor, section } from './support.ts'

const port = section('listener', { listener: 'TCP 0.0.0.0:80' })
const running = { r1: [port, { ...section('program', { version: '1' }), name: 'process of nginx' }] }

test('the end of a program is a change, until it is back', async () => {
  const monitor = new Monitor()
  await monitor.look('reload', running)
  for (let count = 0; count < 2; count++) {
    const text = show(await monitor.look('service-stopped', { r1: [section('listener', {})] }))
    expect(text.match(/on r1: nginx has stopped/g)).toHaveLength(1)
  }
  expect(show(await monitor.look('reload', running))).not.toContain('nginx has stopped')
})

test('a hidden process has not stopped', async () => {
  const monitor = new Monitor()
  await monitor.look('reload', running)
  expect(show(await monitor.look('service-stopped', { r1: [port] }))).not.toContain('nginx has stopped')
})
