import { expect, test } from 'vitest'
import { parseNrpeConfig } from '../../../../lib/cluster/agent/nrpe-config.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { splitWords } from '../../../../lib/plugin/text/shell-word.ts'
import { renderNrpeCommands } from '../../../../scripts/generate/nrpe-commands.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { namespaces } from '../../../support/hosts/namespaces.ts'
import { Network } from '../../../support/hosts/network.ts'
import { need } from '../../../support/need.ts'
import { makeStateDirectory } from '../../../support/probes.ts'
import { sceneNeeds } from '../../../support/scene.ts'
import { add, type Change, predict, type Scene, vip } from './support.ts'

const address = '192.0.2.23'
const direct: Change = add('service', `real_server ${address} 80 {\n}`)
const withMethod = (method: string): Change =>
  add('service', `real_server ${address} 80 {\nlvs_method ${method}\n}`)
const missing = async () => failure('missing', '')

/** The built program answers as nobody: behind the restricted key, or to a command of the sample file for NRPE. */
function reach(host: Host, transport: 'ssh' | 'nrpe'): Scene {
  const { commands } = parseNrpeConfig(renderNrpeCommands([]))
  const command: Probes['command'] = async (_, words) => {
    const last: string = words.at(-1) ?? ''
    const line: string = commands[last] ?? ''
    const { exitCode, stdout, stderr } = await (transport === 'ssh'
      ? host.check('lvs-checks', ['ssh-command'], { env: { SSH_ORIGINAL_COMMAND: last } })
      : host.check('check_lvs_cluster', splitWords(line.slice(line.indexOf('--agent')))))
    return success({ exitCode: exitCode ?? undefined, stdout, stderr, signal: undefined, cut: false })
  }
  const probes: Partial<Probes> = {
    command,
    tcp: async () => failure('refused', ''),
    findProgram: async path => success(path),
    store: makeStateDirectory(),
    describeFile: missing,
    environment: () => failure('missing', ''),
  }
  return { transport, probes, confirmed: [], site: { firewall: false } }
}

/** `CRITICAL vip-not-bound`, or the reason for a doubt. */
async function judge(change: Change, scene: Scene): Promise<string> {
  const [prediction] = await predict({ d1: change }, scene)
  const concerns = prediction?.concerns.filter(({ rule }) => rule.startsWith('new-server')) ?? []
  return concerns.map(({ state, values, because }) => `${state} ${values?.rule ?? because}`).join('\n')
}

need(...sceneNeeds)('what-if --reload asks the agent of a new real server', () => {
  test.concurrent.for(['ssh', 'nrpe'] as const)('by %s', { timeout: 180_000 }, async transport => {
    await using network = new Network(namespaces, { server: address })
    const server: Host = await network.boot('server')
    const scene: Scene = reach(server, transport)
    // Another service listens only on the own address. That is not a problem of port 80.
    await server.shell(`ip route add default via 192.0.2.254
      sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
      busybox httpd -p ${address}:81 -h /run
      busybox httpd -p 80 -h /run`)
    expect(await judge(direct, scene)).toBe('CRITICAL vip-not-bound')

    await server.shell(`ip address add ${vip}/32 dev lo`)
    expect(await judge(direct, scene)).toBe('')
    expect(await judge(withMethod('TUN'), scene)).toBe('CRITICAL tunnel-down')
    const onPort = (port: number): Change =>
      add(
        'top',
        `virtual_server ${vip} ${port} {\nlb_kind DR\nprotocol TCP\nreal_server ${address} ${port} {\n}\n}`,
      )
    expect(await judge(onPort(81), scene)).toBe('CRITICAL service-not-on-vip')
    expect(await judge(onPort(82), scene)).toBe('CRITICAL service-down')

    await server.shell('sysctl -qw net.ipv4.conf.all.arp_ignore=0')
    expect(await judge(direct, scene)).toBe('CRITICAL arp-answers')

    await server.shell(`ip address del ${vip}/32 dev lo`)
    expect(await judge(withMethod('NAT'), scene)).toMatch(
      /^UNKNOWN .* leads to 192.0.2.254, expected 192.0.2.10/,
    )
    await server.shell(`ip route replace default via ${vip}`)
    expect(await judge(withMethod('NAT'), scene)).toBe('')
  })
})
