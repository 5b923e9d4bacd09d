import { expect } from 'vitest'
import type { Host } from './host.ts'
import { type Driver, Network } from './network.ts'

/** Each driver must pass this. Its hosts need busybox. */
export async function expectContract<Made extends Host, Options>(
  driver: Driver<Made, Options>,
): Promise<void> {
  await using network = new Network(driver, {
    client: {
      links: [{ segment: 'outer', addresses: ['192.0.2.2/24'] }],
      ip: ['route add default via 192.0.2.1'],
    },
    router: {
      links: [
        { segment: 'outer', addresses: ['192.0.2.1/24'] },
        { segment: 'inner', addresses: ['198.51.100.1/24', '2001:db8::1/64'], mac: '00:00:5e:00:53:01' },
      ],
      sysctls: ['net.ipv4.ip_forward=1'],
    },
    server: {
      links: [{ segment: 'inner', addresses: ['198.51.100.2/24', '2001:db8::2/64'] }],
      ip: ['route add default via 198.51.100.1'],
    },
  })
  const { client, router, server } = await network.bootAll()
  const reach = (address: string) => `until busybox ping -c 1 -W 1 ${address}; do sleep 0.1; done`

  expect(await client.shell('hostname; echo mine >/run/file')).toBe('client\n')
  await expect(server.shell('cat /run/file; echo never')).rejects.toThrow(
    /^server: .*No such file.*\(exit 1\)$/s,
  )
  const options = { user: 'nobody', env: { WORD: "it's" }, stdin: 'read' } as const
  const run = await server.run(['sh', '-c', 'id -u; echo "$WORD" >&2; cat; exit 3'], options)
  expect(run).toMatchObject({ exitCode: 3, stdout: '65534\nread', stderr: "it's\n" })
  expect((await server.check('check_vip_ping', ['--version'])).stdout).toMatch(/^check_vip_ping \d/)

  expect(await router.shell('ip link show eth1')).toContain('00:00:5e:00:53:01')
  await client.shell(reach('198.51.100.2'))
  await router.shell(reach('2001:db8::2'))
  await (await network.getSwitch()).shell('ip link set inner-server down')
  expect(await client.run(['busybox', 'ping', '-c', '1', '-W', '1', '198.51.100.2'])).toMatchObject({
    exitCode: 1,
  })
}
