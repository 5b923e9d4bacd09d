import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { instance, vip } from '../../cluster/lvs-failover/cluster.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import { startKeepalived } from '../../support/vrrp.ts'
import { assertProperty, expectNoLeak, plant, secrets } from './plant.ts'

const binary: string = join(import.meta.dirname, '../../../dist/lvs-checks')

const haproxy = (line = ''): string =>
  `defaults\n mode http\n timeout connect 2s\n timeout client 9s\n timeout server 9s\nlisten shop\n bind :80\n server app1 127.0.0.1:81\n${line}\n`
const nginx = (line = ''): string =>
  `pid /run/nginx.pid;\nerror_log /run/error.log;\nevents {}\nhttp { access_log off; server { listen 81; location / {\n${line}\n} } }\n`

/** Each program quotes the secret of its mistake. None stands alone after `listen`: it would be a host name, which the settings show. */
const mistakes: readonly (readonly [haproxy: string, nginx: string, keepalived: string])[] = [
  [' http-request set-header Authorization Bearer @@', 'proxy_set_header X-Key a;\nX@@;', 'X@@1'],
  [
    ' option tcp-check\n tcp-check send AUTH @@',
    'return "@@" a;',
    'notify_stop /bin/true\nnotify_stop "/bin/true @@"',
  ],
  [' X@@', 'proxy_pass "ftp://a:@@@b";\nlisten "a:@@@b";', 'notify_backup "/bin/true -p @@'],
]

/** A director with HAProxy in front of nginx. */
async function startDirector(host: Host) {
  writeFileSync(host.path('/run/haproxy.cfg'), haproxy())
  writeFileSync(host.path('/run/nginx.conf'), nginx())
  await host.shell(`mount -t tmpfs none /var/lib/nginx; mkdir -m 1777 /run/out; : >/run/lvs-checks; mount --bind ${binary} /run/lvs-checks
    ip link add eth0 type veth peer name eth1; ip link set eth0 up; ip link set eth1 up; ip address add 192.0.2.1/24 dev eth0
    haproxy -D -f /run/haproxy.cfg; nginx -e /run/error.log -c /run/nginx.conf`)
  return startKeepalived(host, instance(150, 'advert_int 0.2\nversion 3'))
}

need(
  'netns',
  'keepalived',
  'haproxy',
  'nginx',
  'setpriv',
)('the real programs', () => {
  test('no secret of a mistake is in an output or in a stored file', async () => {
    await using host = await makeHost('d1')
    const keepalived = await startDirector(host)
    const call: string = `check_lvs_realserver --local-service ${vip}:80,${vip}:81`
    const ask = async (line: string): Promise<string> =>
      (await host.run(['sh', '-c', `/run/lvs-checks ${line}`])).stdout
    await until('the VIP', async () => (await host.shell('ip address')).includes(vip) || undefined)
    const property = fc.asyncProperty(fc.tuple(...mistakes.map(() => secrets)), async all => {
      for (const [at, secret] of all.entries()) {
        const [first, second, third] = (mistakes[at] ?? []).map(each => plant(each, secret))
        writeFileSync(host.path('/run/haproxy.cfg'), haproxy(first))
        writeFileSync(host.path('/run/nginx.conf'), nginx(second))
        await keepalived.reload(instance(150, `advert_int 0.2\nversion 3\n${third}`))
        const calls: string = `--call '${call}' --call 'check_lvs_director --log /var/log/messages'`
        const texts: string[] = await Promise.all([
          ask(`${call} -vvv`),
          ask('check_lvs_director --log /var/log/messages -vvv'),
          ask('check_keepalived_config --keepalived-test -vvv'),
          ask(`check_lvs_cluster --agent --since 1h ${calls} --with check_lvs_director`),
          ask(`status ${calls} --save /run/out/look.json --html /run/out/page.html --html-details`),
        ])
        // Unlike cat, awk ends each file with a newline, so packed parts stay apart.
        const files: string = await host.shell('find /run/out /var/cache/lvs-checks -type f -exec awk 1 {} +')
        expectNoLeak(secret, [...texts, files])
        for (const text of [texts[0], texts[3], files]) {
          expect(text).toMatch(/would not start again: \/run\/haproxy.cfg:\d+/)
          expect(text).toMatch(/would not start again: [^\n]*\/run\/nginx.conf:\d/)
        }
      }
    })
    await assertProperty(property, 1)
    const quoted = await host.run(['sh', '-c', 'haproxy -c -f /run/haproxy.cfg 2>&1; cat /var/log/messages'])
    expect(quoted.stdout).toMatch(/(?:zq[jx]|7391).*(?:zq[jx]|7391)/is)
  }, 180_000)

  test('only its user can read a saved snapshot, also after sudo, and in the place of an open one', async () => {
    await using host = await makeHost('d1')
    await startDirector(host)
    const as = (id: number): string => `setpriv --reuid=${id} --regid=${id} --clear-groups`
    const save = (name: string): string =>
      `/run/lvs-checks status --call 'check_keepalived_config' --save /run/out/${name} || :`
    await host.shell(`umask 0; ${as(4001)} sh -c ': >/run/out/own'
      ${as(4001)} ${save('own')}; SUDO_UID=4001 ${save('sudo')}; ${save('root')}`)
    const list = (id: number): Promise<string> =>
      host.shell(`cd /run/out; ${as(id)} grep -ls '"snapshot"' * || :`)
    expect(await Promise.all([0, 4001, 4002].map(list))).toEqual(['own\nroot\nsudo\n', 'own\nsudo\n', ''])
  }, 120_000)
})
