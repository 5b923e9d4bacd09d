import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { Network } from '../../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'

const vip = '192.0.2.10'
const check = `check_lvs_realserver --local-service ${vip}:80`
const unit = 'lvs-checks-door@agent'
const block = `INPUT -p tcp -d ${vip} --dport 80 -j DROP`
const blocked = /^LVS REALSERVER CRITICAL - the firewall blocks port 80/
const lost = (reason: string) =>
  new RegExp(`^LVS REALSERVER UNKNOWN - the privileged helper on this host fails: ${reason}`)

const director = `printf 'vrrp_instance WEB {\\n interface eth0\\n virtual_router_id 51\\n virtual_ipaddress {\\n ${vip}\\n }\\n}\\n' >/etc/keepalived/keepalived.conf
echo 'server { listen 80; location / { proxy_pass http://127.0.0.1:8001; } } server { listen 8001; }' >/etc/nginx/sites-enabled/default
systemctl restart keepalived nginx
until ip address | grep -q ${vip}/; do sleep 0.2; done
useradd -r agent
lvs-checks door --open --user agent
iptables -A ${block}`

/** Runs a line while so many connections to the privileged helper are open and silent. */
const occupy = (count: number, line: string) =>
  `perl -MIO::Socket::UNIX -e '@s = map { IO::Socket::UNIX->new("/run/lvs-checks-door/$<") } 1..${count}; system shift' '${line}'`

need(...bootNeeds, 'debian11')('a port that the firewall blocks', () => {
  // The tests of a system share their host. Each one undoes its changes.
  describe.each(['debian-11', 'debian-12'] as const)('on %s', { timeout: 600_000 }, system => {
    const network = new Network(systemd, { d1: '192.0.2.2' })
    let host: BootedHost
    const ask = (line = `${check} -t 60`, user = 'agent') =>
      host.shell(`runuser -u ${user} -- ${line} || true`)
    const follow = (output: string) =>
      host.shell(/hint: .*: (lvs-checks door .*)/.exec(output)?.[1] ?? 'false')

    beforeAll(async () => {
      host = await network.boot('d1', { system })
      await host.shell(director)
    }, 600_000)
    afterAll(() => network[Symbol.asyncDispose]())

    test('30 calls at once all find it', async () => {
      const output = await ask(`sh -c 'for n in $(seq 30); do ${check} -t 240 | head -n 1 & done; wait'`)
      expect(output.trimEnd().split('\n')).toEqual(Array(30).fill(expect.stringMatching(blocked)))
    })

    test('a call without a turn is UNKNOWN', async () => {
      expect(await ask(occupy(16, check))).toMatch(lost('it is busy with other calls'))
      expect(await ask(occupy(16 + 256, `${check} -t 60`))).toMatch(lost('256 calls are waiting'))
      const isBack = async () => blocked.test(await ask(`${check} -t 240`)) || undefined
      await until('the end of the queue', isBack, 300)
    })

    test('a privileged helper that has not started is UNKNOWN, unless it would not allow the call', async () => {
      await host.shell(
        `systemctl stop ${unit}; rm -r /run/lvs-checks-door; cp /etc/keepalived/keepalived.conf /tmp/new.conf`,
      )
      const output = await ask()
      const others = [await ask(`${check} --config /tmp/new.conf`), await ask(check, 'nobody')]
      await follow(output)
      expect(output).toMatch(lost('it is not running'))
      for (const each of others) expect(each).toMatch(/^LVS REALSERVER OK - .*not checked: .*the firewall/)
      expect(await ask()).toMatch(blocked)
    })

    test('a program that a user may change is UNKNOWN', async () => {
      await host.shell('chown daemon /usr/sbin/nft')
      const output = await ask()
      await host.shell('chown root /usr/sbin/nft')
      expect(output).toMatch(lost('another user than root may change /usr/sbin/nft'))
    })

    test('a frozen privileged helper is UNKNOWN, and recovers by itself', async () => {
      await host.shell(`systemctl kill -s STOP ${unit}`)
      expect(await ask()).toMatch(lost('it has not reacted'))
      await until('the restart', async () => blocked.test(await ask()) || undefined, 180)
    })

    test('the watchdog spares a healthy door, also after an upgrade', async () => {
      const program = '/usr/lib/nagios/plugins/lvs-checks'
      const show = (name: string) => host.shell(`systemctl show --value -p ${name} ${unit}`)
      const pid = (await show('MainPID')).trim()
      await host.shell(
        `cp ${program} /usr/new; mv /usr/new ${program}; until [ /proc/${pid}/exe -ef ${program} ]; do sleep 1; done`,
      )
      const signs = new Set<string>()
      await until(
        'two signs of life',
        async () => signs.add(await show('WatchdogTimestamp')).size > 2 || undefined,
        180,
      )
      expect(await show('MainPID')).toBe(`${pid}\n`)
    })

    test('the next user with the same number does not inherit the privileged helper, and root can close it', async () => {
      await host.shell(
        'useradd -u 4000 gone; lvs-checks door --open --user gone; userdel gone; useradd -u 4000 next',
      )
      const output = await ask(check, 'next')
      expect(output).toMatch(lost('its user gone is gone'))
      await follow(output)
      expect(await host.shell('ls /etc/lvs-checks-door /run/lvs-checks-door; ps -e -o args')).not.toMatch(
        /gone|^4000/m,
      )
      expect(await ask()).toMatch(blocked)
    })

    test('the privileged helper tests changed files of nginx, and nothing reaches its log', async () => {
      await host.shell(
        `iptables -D ${block}; sleep 1; echo 'proxy_buffering off;' >/etc/nginx/conf.d/new.conf`,
      )
      const log = await host.shell('cat /var/log/nginx/error.log')
      const valid = await ask()
      await host.shell('sed -i s/ff/f/ /etc/nginx/conf.d/new.conf')
      const broken = await ask()
      const untested = await ask(check, 'nobody')
      await host.shell(`rm /etc/nginx/conf.d/new.conf; iptables -A ${block}`)
      expect(valid).toMatch(/^LVS REALSERVER OK(?![\s\S]*the changed files)/)
      expect(broken).toMatch(
        /^LVS REALSERVER WARNING - nginx .* would not start again: unknown directive .*new.conf:1/,
      )
      expect(untested).toMatch(/nginx -t .*systemctl reload nginx/)
      expect(await host.shell('cat /var/log/nginx/error.log')).toBe(log)
    })
  })
})
