import { once } from 'node:events'
import { readFileSync, symlinkSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { describe, expect, test } from 'vitest'
import { type FactSource, factSources } from '../../../../lib/checks/runtime/permissions.ts'
import { findRights } from '../../../../lib/cluster/commands/door/fixed-commands.ts'
import { parseRequest } from '../../../../lib/cluster/commands/door/worker.ts'
import { serveWorkerRequests } from '../../../../lib/cluster/commands/door/worker-requests.ts'
import { arpingArguments } from '../../../../lib/host/network/arp/arping.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import { ping } from '../../../../lib/host/requests/ping/ping.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'
import { root } from '../../../../scripts/build/bundle.ts'
import { listBundled } from '../../../support/bundled.ts'
import { makeDirectory } from '../../../support/temporary.ts'

test('root runs five short files and its entry, and docs/security.md names them', async () => {
  const files = (await listBundled(['scripts/build/supervisor-main.ts'], 'all')).filter(
    each => each.startsWith('lib/') || each.includes('node_modules'),
  )
  const read = (path: string) => readFileSync(join(root, path), 'utf8')
  expect(files).toHaveLength(5)
  expect(files.filter(each => !read('docs/security.md').includes(each))).toEqual([])
  const lines = files.flatMap(file => read(file).split('\n'))
  expect(lines.filter(line => !/^\s*(?:$|\/\/|\/?\*)/.test(line)).length).toBeLessThan(300)
})

describe('the fixed commands', () => {
  test('they contain all that a check would run with sudo, except for the journal', () => {
    const lines = Object.values<FactSource>(factSources).flatMap(({ sudo = [] }) =>
      sudo.map(each => each.replace(/^\S*\//, '')),
    )
    expect(lines.filter(each => findRights(each) === undefined && !each.startsWith('journalctl'))).toEqual([])
  })

  test('programs that read packets only get a raw socket', async () => {
    const request = { address: '192.0.2.10', interface: 'bond0.7', count: 3, sender: '192.0.2.2' }
    const lines = (['iputils', 'habets', 'busybox'] as const).flatMap(kind =>
      [true, false].map(quiet => `arping ${arpingArguments(kind, { ...request, quiet }).join(' ')}`),
    )
    const deadline = startDeadline(5, new AbortController().signal)
    const pinged = {
      target: 'fe80::1%eth0',
      family: 6,
      packets: 3,
      interval: 0.2,
      seconds: 2,
      size: 1400,
      source: 'eth0',
      ttl: 1,
      direct: true,
    } as const
    await ping(pinged, deadline, async (program, argv) => {
      lines.push([program, ...argv].join(' '))
      return failure('missing', 'not run')
    })
    deadline.stop()
    expect(lines.map(findRights)).toEqual(Array(7).fill('raw socket'))
  })

  test.each([
    'nft flush ruleset',
    'nft -j list ruleset; flush ruleset',
    'nft -j list table inet filter;flush',
    'nft -j list ruleset\nflush ruleset',
    'iptables-save -f /etc/passwd',
    'iptables-save -M /tmp/program',
    'ipvsadm -C',
    'ipvsadm -Sn -Z',
    'ip xfrm state',
    'ip xfrm policy flush',
    'ip netns exec a sh',
    'ip netns exec ../a ipvsadm -Sn',
    'ss -Hlntp -K',
    'dmesg --time-format iso -C',
    'systemctl stop keepalived',
    'systemctl show --property=Id -H example.com',
    'arping -U -I eth0 192.0.2.10',
    'ping -f 192.0.2.10',
    'timeout 5 /tmp/tcpdump -n -l -e -t -v -i eth0 (ip proto 112 or ip6 proto 112)',
    'haproxy -c -f /etc/haproxy/haproxy.cfg',
    'nginx -t',
    '/usr/sbin/nft -j list ruleset',
  ])('%j is not one of them', command => {
    expect(findRights(command)).toBeUndefined()
  })
})

describe('the orders of a reader', () => {
  /** Gives the orders, and returns the replies. The socket `stats` answers as HAProxy, and `link` leads there. */
  async function order(...lines: readonly string[]) {
    using folder = makeDirectory()
    const received: string[] = []
    const answer = (socket: Socket) =>
      socket.once('data', part => {
        received.push(`${part}`)
        socket.end('Name: HAProxy\n')
      })
    await using haproxy = createServer(answer).listen(join(folder.path, 'stats'))
    await using keeper = createServer(serveWorkerRequests).listen(join(folder.path, 'supervisor'))
    await Promise.all([once(haproxy, 'listening'), once(keeper, 'listening')])
    symlinkSync('stats', join(folder.path, 'link'))
    symlinkSync('.', join(folder.path, 'folder'))
    const channel = connect(join(folder.path, 'supervisor'))
    channel.write(lines.map((line, at) => `${at} ${line.replace('HERE', folder.path)}\n`).join(''))
    const replies = []
    for await (const line of createInterface(channel))
      if (replies.push(JSON.parse(line)) === lines.length) break
    channel.destroy()
    return { replies, received }
  }

  test('the socket of HAProxy only gets the two commands that read', async () => {
    expect(await order('statistics HERE/stats')).toEqual({
      replies: [{ id: '0', code: 0, stdout: 'Name: HAProxy\n' }],
      received: ['show info;show servers state;show stat\n'],
    })
  })

  test('the first limit of a reader ends it, and no later one', async () => {
    using folder = makeDirectory()
    const killed = Promise.withResolvers<void>()
    const path: string = join(folder.path, 'supervisor')
    await using keeper = createServer(socket => serveWorkerRequests(socket, killed.resolve)).listen(path)
    await once(keeper, 'listening')
    const channel = connect(path)
    channel.write('1 limit 0.01\n2 limit 3600\n')
    await expect(killed.promise).resolves.toBeUndefined()
    channel.destroy()
  })

  test.each([
    'statistics HERE/link',
    'statistics HERE/folder/stats',
    'statistics HERE/stats shutdown sessions',
    'statistics /etc/passwd',
    'run touch HERE/new',
    'thrice ping 127.0.0.1',
    'thrice timeout -s INT 0.5 touch HERE/new',
    'mode ../1',
    'write HERE/new',
  ])('%j is refused', async line => {
    expect(await order(line)).toEqual({
      replies: [{ id: '0', code: expect.stringMatching(/^E/) }],
      received: [],
    })
  })
})

test.each([
  '',
  'null',
  '{"words":"a"}',
  '{"words":[1]}',
  '{"words":[],"keyAllows":"a"}',
  '{"words":["secret"',
])('the request %j is invalid', text => {
  expect(() => parseRequest(text)).toThrow(/^the request is invalid[^"]*$/)
})
