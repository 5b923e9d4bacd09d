/** The built checks with the glibc of Red Hat 8 and 9. The kernel and all other programs are those of this machine. */
import { cpSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { State } from '../../../lib/plugin/result/state.ts'
import { makeIdentity } from '../../support/certificate.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { hosts, type Lan, makeLan, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { copyWithOldLoader, installOldGlibc, type OldGlibc, oldLoader } from '../../support/old-glibc.ts'
import { parseOutput } from '../../support/output.ts'
import { copyEtc } from '../../support/permissions.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { startSteadyPair } from '../../support/vrrp.ts'

const root: string = join(import.meta.dirname, '../../..')
const built: string = join(root, 'dist/lvs-checks')
/** The path of the program on each host. */
const program: string = '/usr/local/bin/lvs-checks'
const website: string = 'shop.example.com'
const proxy: string = `defaults
  mode http
  timeout client 30s
frontend shop
  bind :80
  bind :443 ssl crt /run/tls.pem
  http-request return status 503 if { path /broken }
  http-request return status 200 content-type text/plain string well
`

/** Without an old glibc, the host gets the built program as it is. */
async function install(host: Host, copy: string, glibc: OldGlibc | undefined): Promise<void> {
  await copyEtc(host)
  await hideLoad(host)
  await host.shell(`mount -t tmpfs -o mode=755 none ${dirname(program)}
    touch ${program}; mount --bind '${glibc === undefined ? built : copy}' ${program}
    printf '127.0.0.1 localhost\\n${vips[4]} ${website}\\n' >/run/hosts; mount --bind /run/hosts /etc/hosts`)
  if (glibc !== undefined) await installOldGlibc(host, glibc)
}

/** A pair of directors, and a website with TLS on the MASTER and on the real server. */
async function startCluster(lan: Lan): Promise<void> {
  const authority = makeIdentity({ name: 'Shop CA', from: -10, until: 300, isAuthority: true })
  const { cert, key } = makeIdentity({
    name: website,
    names: [website],
    from: -9,
    until: 200,
    issuer: authority,
  })
  writeFileSync(lan.m.path('/run/ca.pem'), authority.cert)
  cpSync(join(root, 'test/fixtures/drift'), lan.m.path('/run/drift'), { recursive: true })
  for (const host of [lan.d1, lan.r1]) {
    writeFileSync(host.path('/run/tls.pem'), cert + key)
    writeFileSync(host.path('/run/haproxy.cfg'), proxy)
    await host.shell('haproxy -D -f /run/haproxy.cfg')
  }
  await startSteadyPair(lan)
}

/** Expects that a process has loaded only the old libraries, or none of them. */
function expectLibraries(paths: readonly string[], glibc: OldGlibc | undefined): void {
  const names: string[] = paths.map(path => basename(path).replace(/-[\d.]+\.so$|\.so.*/, ''))
  expect(names).toEqual(expect.arrayContaining(['libc', 'libstdc++', 'libgcc_s']))
  const isOld = (path: string): boolean => /^(?:\/usr)?\/lib64\/(?!ld-linux)/.test(path)
  expect(paths.filter(isOld)).toEqual(glibc === undefined ? [] : paths)
}

/** Runs a check as nobody, and compares its state and its sentence. Returns the libraries that it has loaded. */
async function expectCheck(
  host: Host,
  glibc: OldGlibc | undefined,
  call: string,
  state: State,
  sentence: RegExp,
): Promise<string[]> {
  // Only the check gets the variable: it passes none to its children.
  const words: string[] = ['env', 'LD_DEBUG=libs', program, ...call.split(' '), '-t', '60']
  const { exitCode, stdout, stderr } = await host.run(words, { user: 'nobody' })
  expect({ exitCode, ...parseOutput(stdout) }, `${call}\n${stdout}`).toMatchObject({
    exitCode: ['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'].indexOf(state),
    state,
    sentence: expect.stringMatching(sentence),
  })
  const loaded: string[] = stderr.match(/(?<=calling init: )\S+/g) ?? []
  expectLibraries(loaded, glibc)
  return loaded
}

need(
  ...sceneNeeds,
  'haproxy',
  'ping',
  'pgrep',
  'oldGlibc',
)('the built program', () => {
  let directory: ReturnType<typeof makeDirectory>
  let copy: string
  beforeAll(() => {
    directory = makeDirectory()
    copy = join(directory.path, 'lvs-checks')
    copyWithOldLoader(built, copy)
  })
  afterAll(() => directory[Symbol.dispose]())

  test.for([
    { title: 'the glibc of this machine', glibc: undefined },
    { title: 'glibc 2.28', glibc: '2.28' },
    { title: 'glibc 2.34', glibc: '2.34' },
  ] as const)('reaches its verdicts with $title', { timeout: 600_000 }, async ({ glibc }) => {
    await using lan = await makeLan()
    const { d1, d2, r1, m } = lan
    for (const host of [d1, d2, r1, m]) await install(host, copy, glibc)
    await startCluster(lan)
    if (glibc !== undefined)
      expect(await m.shell(`${oldLoader} /lib64/libc.so.6`)).toContain(`release version ${glibc}.`)
    const see = (host: Host, call: string, state: State, sentence: RegExp): Promise<string[]> =>
      expectCheck(host, glibc, call, state, sentence)

    const https: string = `check_vip_service -H ${website} -S`
    const loaded: string[] = await see(m, `${https} --ca-cert /run/ca.pem -s well`, 'OK', /200 OK/)
    // Later versions read /etc/hosts without a module.
    if (glibc === '2.28') expect(loaded).toContain('/lib64/libnss_files.so.2')
    await see(m, `${https} --verify`, 'CRITICAL', /certificate/)
    await see(m, `${https} --ca-cert /run/ca.pem -u /broken`, 'CRITICAL', /503/)

    const ping: string = 'check_vip_ping -p 1 -w 5000,90% -c 9000,100% -H'
    await see(m, `${ping} ${website}`, 'OK', /shop\.example\.com/)
    await see(m, `${ping} 192.0.2.99`, 'CRITICAL', /192\.0\.2\.99/)

    const drift = (scene: string): string =>
      `check_ipvs_drift --config /run/drift/${scene}/keepalived.conf --table /run/drift/${scene}/proc.txt --config-id d1 --virtual-server 10.99.0.100:80`
    await see(m, drift('running'), 'OK', /virtual server/)
    await see(m, drift('server-failed'), 'WARNING', /10\.99\.0\.22/)

    const realServer: string = `check_lvs_realserver --vip ${vips[4]} -p 80`
    await see(r1, realServer, 'OK', /port 80/)
    await see(d1, 'check_lvs_director --role master', 'OK', /VI_1 MASTER/)
    await see(d2, 'check_lvs_director --role master', 'WARNING', /expected MASTER/)
    const conflict: string = `check_vip_conflict -H ${vips[4]} --director d1=${hosts.d1.mac} --director d2=${hosts.d2.mac}`
    await see(m, conflict, 'OK', /d1/)

    // The privileged helper starts the program again, and only it may read the firewall.
    await d1.shell(`${program} door --open --user nobody
      nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; meta l4proto 112 drop; }'`)
    await see(d1, 'check_lvs_director --firewall', 'WARNING', /firewall.*adverts/)
    const maps: string = await d1.shell(`cat /proc/$(pgrep -f 'door --kee[p]')/maps`)
    expectLibraries(maps.match(/\/\S+\.so[.\d]*$/gm) ?? [], glibc)

    await take(d2, vips[4])
    await see(m, conflict, 'CRITICAL', /d1.*d2/)
    await r1.shell('sysctl -w net.ipv4.conf.all.arp_ignore=0')
    await see(r1, realServer, 'CRITICAL', /ARP/)
  })

  test('does not start with glibc 2.17', async () => {
    await using host = await makeHost('centos7')
    await install(host, copy, '2.17')
    const { stdout, stderr } = await host.run([program, 'check_vip_ping', '-H', '127.0.0.1'])
    expect(stdout).toBe('')
    expect(stderr).toMatch(/\/lib64\/libc\.so\.6: version `GLIBC_2\.28' not found/)
  })
})
