import { expect, test } from 'vitest'
import { readInterfaces } from '../../../lib/host/network/probe/iproute.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import type { CommandResult } from '../../../lib/host/probes/programs/command.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'

/** What some versions of ip do as soon as they print the details of a VXLAN interface. */
const defects: Readonly<Record<string, (result: CommandResult) => CommandResult>> = {
  'prints a bare word': result => ({ ...result, stdout: result.stdout.replace('"id":1', '"id":1fan-map ') }),
  'prints nothing': result => ({ ...result, stdout: '' }),
  crashes: result => ({ ...result, stdout: '', exitCode: undefined, signal: 'SIGSEGV' }),
}

need('netns', 'macvlan')('the details of a VXLAN interface', () => {
  test.each(Object.entries(defects))('hide no other interface if ip %s', async (_, damage) => {
    await using host = await makeHost('d1', { isolate: 'network' })
    await host.shell(`ip link add eth0 type veth peer name eth1; ip link add flannel.1 type vxlan id 1 dstport 8472
ip link add vrrp.51 link eth0 type macvlan; ip address add 192.0.2.10/32 dev vrrp.51; ip address add 198.51.100.1/32 dev flannel.1`)
    const command: Probes['command'] = async (program, argv) => {
      const { stdout, stderr, exitCode } = await host.run([program, ...argv])
      const result = { stdout, stderr, exitCode: exitCode ?? undefined, signal: undefined, cut: false }
      return success(stdout.includes('"vxlan"') ? damage(result) : result)
    }
    using deadline = startDeadline(60, new AbortController().signal)
    const noteGap = () => expect.fail('nothing is unchecked')
    const read = await readInterfaces({ ...realProbes, command, noteGap }, deadline)
    expect(read.ok && read.value).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ name: 'eth0', kind: 'veth' }),
        expect.objectContaining({ name: 'vrrp.51', kind: 'macvlan', below: 'eth0' }),
        expect.objectContaining({
          name: 'flannel.1',
          addresses: [expect.objectContaining({ address: '198.51.100.1' })],
        }),
      ]),
    )
  })
})
