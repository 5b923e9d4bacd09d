import { expect, test } from 'vitest'
import { allowLogins } from '../booted-ssh.ts'
import { need } from '../need.ts'
import { expectContract } from './contract.ts'
import { Network } from './network.ts'
import { bootNeeds, systemd } from './systemd.ts'

need(...bootNeeds)('booted hosts', () => {
  test('keep the contract of all drivers', { timeout: 600_000 }, () => expectContract(systemd))

  test('count logins and CPU time, and keep only their files in a reboot', { timeout: 600_000 }, async () => {
    await using network = new Network(systemd, { server: '192.0.2.2', client: '192.0.2.3' })
    const [server, client] = await Promise.all([
      network.boot('server'),
      network.boot('client', { isStock: true }),
    ])
    const listPackages = 'dpkg --get-selections nagios-plugins-lvs rsyslog sudo | cut -f 1'
    expect(await server.shell(listPackages)).toBe('nagios-plugins-lvs\nsudo\n')
    expect(await client.shell(listPackages)).toBe('sudo\n')

    await allowLogins(client, [server])
    const before: number = server.readCpuSeconds()
    expect(await client.shell('ssh -n server loginctl --no-legend')).toMatch(/ 0 root/)
    expect(server.readCpuSeconds()).toBeGreaterThan(before)

    await server.shell(`echo kept >file; ip address add 192.0.2.9/32 dev eth0
      sysctl -w net.ipv4.ip_nonlocal_bind=1; nft add table inet lost`)
    const rebooted: number = Date.now()
    await server.reboot()
    const state = 'cat file; hostname -I; sysctl -n net.ipv4.ip_nonlocal_bind; nft list tables'
    expect(await server.shell(state)).toBe('kept\n192.0.2.2 \n0\n')
    expect(await server.shell('journalctl -b -1 -t sshd')).toContain('Accepted publickey for root')
    const uptime: number = Number.parseFloat(await server.shell('cat /proc/uptime'))
    expect(uptime).toBeLessThan((Date.now() - rebooted) / 1000 + 2)
    await client.shell('test ! -e file; ssh -n server true')
  })
})
