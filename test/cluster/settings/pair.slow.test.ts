import { expect, test } from 'vitest'
import { directors } from '../../lab/topologies/pair/configs.ts'
import { Pair, pairNeeds } from '../../lab/topologies/pair/pair.ts'
import { withNginx } from '../../lab/topologies/pair/proxies.ts'
import { backEnds, stopWebServers } from '../../lab/topologies/pair/servers.ts'
import { need } from '../../support/need.ts'

const { app1: first, app2: second } = backEnds

need(...pairNeeds)('settings in a pair with nginx and the restricted agent', () => {
  test('a gateway that does not forward, a failover, a name that nginx has not loaded, a line that stops it, and a host that is cut off', {
    timeout: 900_000,
  }, async () => {
    const onBoth = ({ hosts }: Pair, command: string) =>
      Promise.all(directors.map(each => hosts[each].shell(command)))
    await using pair = await Pair.start(withNginx({ servers: ['server app.internal;'] }), own =>
      onBoth(
        own,
        `echo '${first} app.internal' >>/etc/hosts; sysctl -w net.ipv4.ip_forward=1; iptables -t nat -A POSTROUTING -o eth9 -j MASQUERADE`,
      ),
    )
    const { m, d2 } = pair.hosts
    const ask = (words: string) =>
      m.run(['lvs-checks', ...words.split(' '), '--site', '/run/shop.yaml', '-t', '50'])

    await d2.shell('iptables -A INPUT -s 203.0.113.66 -j DROP')
    expect(await ask('diff d1 d2')).toMatchObject({
      exitCode: 0,
      stdout: '',
      stderr: expect.stringContaining('firewall'),
    })

    await d2.shell('sysctl -w net.ipv4.ip_forward=0')
    expect(await ask('check_lvs_cluster --about redundancy')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('net.ipv4.ip_forward is 0 on d2, but 1 on d1'),
    })
    await d2.shell('sysctl -w net.ipv4.ip_forward=1')

    await pair.stopKeepalived('d1')
    await pair.untilHeldBy(['d2'])
    await onBoth(pair, `echo "$(sed 's/^${first} app/${second} app/' /etc/hosts)" >/etc/hosts`)
    await stopWebServers(pair, 'app1')
    await pair.untilAnswer(pair.vip, 80, / 502 /)
    const pending = `changed, but not reloaded, on d1 and d2: address of app.internal from ${first} to ${second} (DNS)`
    expect((await ask('diff --since 1h')).stdout.match(/^changed.*/gm)).toEqual([pending])
    const { stdout } = await ask('status')
    expect(stdout).toContain(pending)
    expect(stdout).toContain('load it on d1 and d2')
    await onBoth(pair, /load it on d1 and d2: (.*)/.exec(stdout)?.[1] ?? 'false')
    await pair.untilServed()

    const file: string = '/etc/nginx/conf.d/upstreams.conf'
    await ask('status')
    await d2.shell(`echo 'keepalive_timeout 5 6 7;' >>${file}; systemctl restart nginx || :`)
    expect((await ask('status')).stdout).toContain('on d2: keepalive_timeout 5 6 7 was added')
    await d2.shell(`sed -i '$d' ${file}; systemctl restart nginx`)
    await pair.untilServed()
    await ask('status')

    await d2.shell('iptables -I INPUT -p tcp --dport 22 -j REJECT')
    const hint: RegExp = /On the console of d2, see what has changed there: sudo (.*)/
    const [, command = 'false'] = hint.exec((await ask('status -v')).stdout) ?? []
    expect((await d2.run([...command.split(' '), '-t', '50'])).stdout).toContain(
      'on d2: the rule "-p tcp --dport 22 -j REJECT"',
    )
  })
})
