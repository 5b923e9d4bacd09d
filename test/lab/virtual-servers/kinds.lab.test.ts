import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { need } from '../../support/need.ts'
import { ask, type Verdict } from '../../support/verdict.ts'
import { bootGuest } from '../machine/guest.ts'
import { siteName } from '../topologies/lvs/certificates.ts'
import { type Cluster, startCluster } from '../topologies/lvs/cluster.ts'
import { addressOf, type HostName, vips } from '../topologies/lvs/network.ts'
import { kinds } from './kinds.ts'

// Other tests can slow down the guest.
vi.setConfig({ testTimeout: 120_000 })

const { web, mark, mark6 } = vips

const requests = 8

/** Sends echoes over UDP, each from its own port, and prints one line for each answer. */
const echoes = `
const { createSocket } = require('node:dgram')
for (let i = 0; i < ${requests}; i++) {
  const socket = createSocket('udp4').on('message', text => { console.log(String(text)); socket.close() })
  socket.send('echo ' + i, 53, '${web}')
  setTimeout(() => socket.close(), 3000).unref()
}`

/**
 * All requests in one process. The server closes each connection, so each request gets a new one.
 * With TLS: by name, and with the certificate authority of the lab.
 */
function curl(url: string): string {
  const { protocol, hostname } = new URL(url)
  const start = 'curl -sS --fail-early --max-time 5'
  if (protocol === 'http:') return start + ` '${url}'`.repeat(requests)
  const trust = `--cacert /run/lvs/ca.pem --resolve ${siteName}:443:${hostname}`
  return `${start} ${trust}${` https://${siteName}/`.repeat(requests)}`
}

need('lab', 'binaries')('each kind of virtual server, in a real LVS', () => {
  // The tests are defined before the cluster exists.
  const cluster = {} as Cluster
  beforeAll(async () => {
    Object.assign(cluster, await startCluster(await bootGuest()))
  }, 300_000)
  afterAll(() => cluster.guest?.[Symbol.asyncDispose]())
  testKinds(cluster)
})

function testKinds(cluster: Cluster): void {
  /** Each check runs only once on each host. */
  const known = new Map<string, Promise<Verdict>>()
  const see = (host: HostName, check: string, ...argv: readonly string[]) => {
    const key = [host, check, ...argv].join(' ')
    const verdict = known.get(key) ?? ask(cluster.hosts[host], check, argv)
    known.set(key, verdict)
    return verdict
  }
  const markedVips = ['--vip', mark, '--vip', mark6]

  describe.each(kinds)('$title', ({ drift, url, servedBy, stays = false, onRealServer }) => {
    test('a client is served', async () => {
      const { m } = cluster.hosts
      if (url === undefined) {
        const output = await m.shell(`/lab/node -e '${echoes.replaceAll("'", '"')}'`)
        expect(output.trim().split('\n').sort()).toEqual(
          Array.from({ length: requests }, (_, index) => `echo ${index}`),
        )
        return
      }
      const pages = await m.shell(curl(url))
      const served = pages
        .trim()
        .split('\n')
        .map(page => page.replace('Welcome to the shop, from ', ''))
      expect(served).toHaveLength(requests)
      const hosts = [...new Set(served)].sort()
      if (stays) {
        expect(hosts).toHaveLength(1)
        expect(servedBy).toContain(hosts[0])
      } else {
        expect(hosts).toEqual(servedBy)
      }
    })

    test.each(['d1', 'd2'] as const)('check_ipvs_drift on %s finds no difference', async name => {
      const verdict = await see(name, 'check_ipvs_drift')
      expect(verdict.state, verdict.stdout).toBe('OK')
      const isIn = (line: string) => drift.every(value => line.includes(value))
      expect(verdict.finding.details.filter(isIn), drift.join(', ')).toHaveLength(1)
    })

    test('check_lvs_realserver finds the service on each real server', async () => {
      for (const name of servedBy) {
        const marked = name === 'n1' ? [] : markedVips
        const verdict = await see(name, 'check_lvs_realserver', '--config', '/run/lvs/d1.conf', ...marked)
        expect(verdict.state, verdict.stdout).toBe('OK')
        expect([verdict.text, ...verdict.finding.details].join('\n')).toContain(onRealServer)
      }
    })

    if (url === undefined) return
    test('check_vip_service gets an answer on each connection, and from each real server', async () => {
      const { protocol, hostname, port } = new URL(url)
      const vip = hostname.replace(/^\[|\]$/g, '')
      const tls = protocol === 'https:' ? ['-S', '--ca-cert', '/run/lvs/ca.pem'] : []
      const number = port || (protocol === 'https:' ? '443' : '80')
      // Only the directors reach a real server behind NAT.
      const isDirect = servedBy[0] !== 'n1'
      const family = vip.includes(':') ? 6 : 4
      // The matrix runs this check as the binary.
      const verdict = await ask(cluster.hosts.m.agent, 'check_vip_service', [
        ...['-I', vip, '-H', siteName, '-p', number, '-s', 'Welcome', '--connections', '4', ...tls],
        ...(isDirect ? servedBy : []).flatMap(name => {
          const address = addressOf(name, family)
          return ['--realserver', family === 6 ? `[${address}]:${number}` : `${address}:${number}`]
        }),
      ])
      expect(verdict.state, verdict.stdout).toBe('OK')
      expect(verdict.text).toContain('all 4 connections')
      if (isDirect) {
        const all = servedBy.length === 2 ? 'both' : `all ${servedBy.length}`
        expect(verdict.text).toContain(`${all} real servers`)
      }
    })
  })

  test('a long IPVS table is complete, although another network namespace has IPVS too', async () => {
    // Two hosts with empty IPVS tables.
    const ports = Array.from({ length: 150 }, (_, index) => 2_000 + index)
    const config = ports.map(
      port =>
        `virtual_server ${web} ${port} {\nlvs_sched rr\nlvs_method DR\nprotocol TCP\nreal_server ${addressOf('r1', 4)} ${port} {\n}\n}\n`,
    )
    const table = ports.map(
      port => `-A -t ${web}:${port} -s rr\n-a -t ${web}:${port} -r ${addressOf('r1', 4)}:${port} -g -w 1\n`,
    )
    for (const name of ['x', 'm'] as const) {
      await cluster.hosts[name].shell(
        `cat >/run/long.conf <<'END'\n${config.join('')}END\nipvsadm -R <<'END'\n${table.join('')}END`,
      )
    }
    const inOnePiece = await cluster.hosts.x.shell("grep -c '^TCP' /proc/net/ip_vs")
    expect(Number(inOnePiece), 'this test requires a kernel that skips entries').toBeLessThan(ports.length)
    const verdict = await ask(cluster.hosts.x, 'check_ipvs_drift', ['--config', '/run/long.conf'])
    expect(verdict.state, verdict.stdout).toBe('OK')
    expect(verdict.text).toContain(`${ports.length} virtual servers`)
  })
}
