import { readFileSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { renderFiles } from '../../lib/cluster/commands/objects/write/render.ts'
import {
  addressOf,
  type Director,
  directors,
  keepalivedFile,
  shopText,
  siteFile,
  vip,
} from '../lab/topologies/pair/configs.ts'
import { Pair, pairNeeds } from '../lab/topologies/pair/pair.ts'
import { hosts } from '../support/lan.ts'
import { need } from '../support/need.ts'
import { checks, planOf, siteOf, sourceOf } from '../support/plan.ts'

const site = `cluster: shop
nrpe: { timeout: 50 }
firewall: false
directors: ${JSON.stringify(directors.map(name => ({ name, address: addressOf(name) })))}
services:
  "${vip}:80": { options: { string: [${shopText}] } }
  "${vip}:443": { check: none }
`

const install = (name: string): string => `dpkg --install /var/cache/apt/archives/${name}_*.deb`

/** The lab of pairs asks by ssh, and with a site file. */
need(...pairNeeds)('HAProxy on the directors, by NRPE and without a site file', () => {
  const stack = new AsyncDisposableStack()
  let pair: Pair
  let withoutNrpe: string
  const ask = async (host: keyof Pair['hosts'] & ('m' | Director), ...words: string[]): Promise<string> =>
    (await pair.hosts[host].run(['lvs-checks', 'status', '-t', '55', ...words])).stdout
  const askByNrpe = (...words: string[]): Promise<string> => ask('m', '--site', '/run/nrpe.yaml', ...words)
  const edit = async (director: Director, from: string | RegExp, to: string): Promise<void> => {
    pair.editProxy(director, from, to)
    await pair.service(director, 'restart')
  }

  beforeAll(async () => {
    pair = stack.use(await Pair.start({ proxy: 'haproxy', script: false }))
    withoutNrpe = await ask('d2')
    writeFileSync(pair.hosts.m.path('/run/nrpe.yaml'), site)
    const sources = directors.map(name =>
      sourceOf(readFileSync(pair.hosts[name].path(keepalivedFile), 'utf8'), {
        name,
        address: addressOf(name),
      }),
    )
    const files = renderFiles('nrpe', planOf(sources, site), siteOf(site), checks)
    for (const name of directors) {
      const { text = '' } = files.find(({ path }) => path === `${name}.cfg`) ?? {}
      await pair.hosts[name].shell(`${install('nagios-nrpe-server')}
        iptables -A INPUT -i eth0 ! -d ${vip} -p tcp --dport 80 -j DROP`)
      writeFileSync(
        pair.hosts[name].path('/etc/nagios/nrpe.d/lvs.cfg'),
        `${text}allowed_hosts=${hosts.m[4]}\n`,
      )
      await pair.hosts[name].shell('lvs-checks permissions | sh; systemctl restart nagios-nrpe-server')
    }
    await pair.hosts.m.shell(install('nagios-nrpe-plugin'))
  }, 900_000)
  afterAll(() => stack.disposeAsync())

  test('a firewall that opens the port only for the VIP is not a fault, and the output names each untested service', async () => {
    const [whole, bare, own] = await Promise.all([
      askByNrpe(),
      ask('m', ...directors.map(addressOf), '--ssh'),
      ask('d2'),
    ])
    expect(whole).toMatch(/^shop is OK: d1 holds 1 VIP, and 1 service runs on 2 backends/)
    expect(bare).toMatch(/^lvs is OK: .* are open, but no request was sent\n[\s\S]*"192.0.2.10:80"/)
    // The commands of NRPE name the service.
    expect(own).toMatch(/^d2 is OK: it is BACKUP, and 192.0.2.10:80 is open, but no request was sent\n/)
    expect(withoutNrpe).toMatch(
      /^d2 is OK: it is BACKUP, and \S+:80 and \S+:443 are open, but no request was sent\n/,
    )
  }, 300_000)

  test('a proxy that demands the PROXY protocol raises no alarm if the site file names it', async () => {
    const editBoth = (from: string | RegExp, to: string) =>
      Promise.all(directors.map(each => edit(each, from, to)))
    const withHeader = siteFile(pair.design).replaceAll(
      'options: {',
      'options: { proxy-protocol: 2, http-version: 1.0,',
    )
    writeFileSync(pair.hosts.m.path('/run/proxy.yaml'), withHeader)
    await editBoth(/(?<=bind .*)$/gm, ' accept-proxy')
    const [named, unnamed] = await Promise.all([
      ask('m', '--site', '/run/proxy.yaml', '--ssh-option', 'User=root'),
      // The change of the bind lines is the first step, so the third one needs -v.
      askByNrpe('-v'),
    ])
    await editBoth(' accept-proxy', '')
    expect(named).toMatch(/^shop is OK: d1 holds 1 VIP, and 2 services run on 2 backends\n/)
    expect(unnamed).toMatch(/^shop is CRITICAL: .*\nor: If its clients send the PROXY protocol/s)
  }, 300_000)

  test('behind that firewall, the agent finds the error of the standby', async () => {
    await edit('d2', ':808', ':908')
    await pair.untilPrinted('d2', 'journalctl -u haproxy -o cat', /has no server available/)
    expect(await askByNrpe()).toMatch(
      /^shop is WARNING: .* no backend on d2: .*d2 would not serve after a failover/s,
    )
  }, 300_000)

  test('a socket on the VIP of the standby shows the service that is dead on the MASTER', async () => {
    await pair.hosts.d2.shell('sysctl -qw net.ipv4.ip_nonlocal_bind=1')
    await Promise.all([edit('d2', 'bind *', `bind ${vip}`), pair.killProxy('d1')])
    const [whole, bare] = await Promise.all([askByNrpe(), ask('m', ...directors.map(addressOf), '--ssh')])
    expect(whole).toMatch(
      /^shop is CRITICAL: .*(?:On d1, nothing listens on port 80 |haproxy\.service is not running on d1)/,
    )
    expect(bare).toMatch(/^lvs is CRITICAL: .*haproxy\.service is not running on 192\.0\.2\.2/)
    expect(bare).toContain('listens on ports 80 and 443, but 192.0.2.2 has the VIP and does not')
  }, 300_000)
})
