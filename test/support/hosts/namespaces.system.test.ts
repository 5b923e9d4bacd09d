import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { need } from '../need.ts'
import { expectContract } from './contract.ts'
import { namespaces } from './namespaces.ts'
import { makeHosts } from './network.ts'

need(
  'netns',
  'ipv6',
  'busybox',
  'setpriv',
  'binaries',
)('hosts in namespaces', () => {
  test('keep the contract of all drivers', { timeout: 120_000 }, () => expectContract(namespaces))

  test('all end if one of them cannot start', async () => {
    const pids: number[] = []
    const start: typeof namespaces.start = async (...words) => {
      const host = await namespaces.start(...words)
      pids.push(host.pid)
      return host
    }
    const plan = { good: '192.0.2.2', bad: { ip: ['route add default via 192.0.2.1'] } }
    await expect(makeHosts({ ...namespaces, start }, plan)).rejects.toThrow('route add default')
    expect(pids.map(pid => existsSync(`/proc/${pid}/ns/net`))).toEqual([false])
  })
})
