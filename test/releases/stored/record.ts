/**
 * `record.ts VERSION PROGRAM`, as root: the built lvs-checks of a release monitors a real pair by ssh, through two outages.
 * All files that it leaves behind become fixtures.
 */

import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { helperSettings, helperWorkerStateDirectory } from '../../../lib/host/system/privileged-helper.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { readOptions } from '../../../scripts/options.ts'
import { Monitor } from '../../cluster/pager/monitor.ts'
import { makeIdentity } from '../../support/certificate.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { hosts, type Lan, makeLan, vips } from '../../support/lan.ts'
import { stayOffline } from '../../support/offline.ts'
import { allowKey, makeRootKey, prepareForSsh, startSshd, trustHost } from '../../support/sshd.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'
import { compareVersions } from '../fixtures.ts'
import { changedSetting, type KeptService, locateStored, siteFile, stages } from './scene.ts'

const site = `cluster: shop
transport: ssh
ssh: { user: root }
mode: cluster
directors:
  - { name: lvs1, address: ${hosts.d1[4]} }
  - { name: lvs2, address: ${hosts.d2[4]} }
services:
  "${vips[4]}:80": { check: http }
  "${vips[4]}:443": { check: https }
  "${vips[4]}:8080": { check: http }
`
const states: readonly State[] = ['OK', 'WARNING', 'CRITICAL']
const pagePorts = [80, 8080]
const bin = '/usr/local/bin'
/** With a proxy, the hosts also store traffic, pools and websites. */
const proxy = `global
  stats socket /run/haproxy.sock mode 600
defaults
  mode http
  timeout connect 5s
  timeout client 30s
  timeout server 30s
frontend shop
  bind :443 ssl crt /run/tls.pem
  use_backend web if { hdr(host) -i www.example.com }
  default_backend web
backend web
  server web1 127.0.0.1:8081 check
`

export async function recordStored(release: string, program: string): Promise<void> {
  if (existsSync(locateStored(release)))
    throw new Error(`the stored files of ${release} are recorded already`)
  using draft = makeDirectory()
  await using lan = await makeLan()
  const { m, d1 } = lan
  const keep = (host: Host, path: string, name: string) =>
    cpSync(host.path(path), join(draft.path, name), { recursive: true })
  await setUp(lan, resolve(program))
  const version = await m.shell(`${bin}/lvs-checks --version || true`)
  if (!version.includes(` ${release}`)) throw new Error(`${program} is not ${release}: ${version}`)

  await runAs(m, 'root', `lvs-checks ssh-setup --site ${siteFile} --run`, 0)
  for (const format of ['nagios', 'icinga2']) {
    await m.shell(`mkdir -p /etc/lvs-checks/${format}`)
    await runAs(m, 'root', `lvs-checks objects ${format} --site ${siteFile} -o /etc/lvs-checks/${format}`, 0)
    keep(m, `/etc/lvs-checks/${format}`, format)
  }
  const objects = readFileSync(join(draft.path, 'nagios/lvs-shop.cfg'), 'utf8')
  const savesSnapshots = compareVersions(release, '0.11.0') >= 0
  const monitor = new Monitor('clients')
  const pager: Record<string, KeptService[]> = {}
  for (const [stage, closed] of Object.entries(stages)) {
    for (const port of pagePorts) await switchPage(d1, port, !closed.some(each => each === port))
    if (stage === 'one-outage') await d1.shell(`sysctl -w ${changedSetting}=1`)
    // A change counts after two runs, and the numbered services follow in the next ones.
    for (let round = 0; round < (stage === 'healthy' ? 1 : 4); round++)
      await checkClients(m, monitor, objects)
    pager[stage] = monitor.services.map(({ state, isHard, number, output }) => ({
      state,
      isHard,
      number,
      output,
    }))
    if (!savesSnapshots) continue
    await runAs(m, 'nagios', findCall(objects, '--certificates only'))
    await runAs(m, 'root', `lvs-checks status --site ${siteFile} --save /run/look.json`)
    keep(m, '/run/look.json', `looks/${stage}.json`)
  }
  console.log(monitor.mails.join('\n'))
  draft.write('pager.json', `${JSON.stringify(pager, null, 2)}\n`)
  keep(m, siteFile, 'shop.yaml')
  keep(m, '/var/cache/lvs-checks', 'store')
  for (const [name, path] of Object.entries(await listFilesOfDirector(d1)))
    if (existsSync(d1.path(path))) keep(d1, path, `director/${name}`)
  cpSync(m.path('/var/lib/lvs-checks-ssh'), join(draft.path, 'ssh'), {
    recursive: true,
    // A private key does not belong in a repository.
    filter: path => !/^key(?:-ecdsa)?$/.test(basename(path)),
  })
  // The files of the store are private.
  execFileSync('chmod', ['-R', 'a+rX', draft.path])
  cpSync(draft.path, locateStored(release), { recursive: true })
}

/** By their names in the fixture. stored.test.ts knows which of them a release must have. */
async function listFilesOfDirector(host: Host): Promise<Record<string, string>> {
  const [uid, home] = (await host.shell('id -u lvs-checks; echo ~lvs-checks')).split('\n')
  return {
    authorized_keys: `${home}/.ssh/authorized_keys`,
    sudoers: '/etc/sudoers.d/lvs-checks-lvs-checks',
    setup: '/var/lib/lvs-checks-setup',
    door: helperSettings,
    store: existsSync(host.path(helperWorkerStateDirectory))
      ? helperWorkerStateDirectory
      : `/var/tmp/lvs-checks-${uid}`,
    // The stored settings come from these.
    'keepalived.conf': '/etc/keepalived/keepalived.conf',
    'haproxy.cfg': '/etc/haproxy/haproxy.cfg',
  }
}

async function setUp({ m, d1, d2 }: Lan, program: string): Promise<void> {
  for (const host of [m, d1, d2]) {
    await prepareForSsh(host)
    // No file may show where the program was built.
    await host.shell(`cd ${bin}; for each in check_*; do ln -sf lvs-checks $each; done
      rm lvs-checks; touch lvs-checks; mount --bind '${program}' lvs-checks`)
  }
  mkdirSync(m.path('/etc/lvs-checks'), { recursive: true })
  writeFileSync(m.path(siteFile), site)
  const key = await makeRootKey(m)
  const identity = makeIdentity({
    name: 'www.example.com',
    names: [vips[4], 'www.example.com'],
    from: -30,
    until: 36_500,
  })
  for (const [host, name, address, priority] of [
    [d1, 'lvs1', hosts.d1[4], 150],
    [d2, 'lvs2', hosts.d2[4], 100],
  ] as const) {
    await hideLoad(host)
    await allowKey(host, 'root', key)
    await startSshd(host)
    await trustHost(m, host, address)
    writeFileSync(host.path('/run/tls.pem'), identity.cert + identity.key)
    writeFileSync(host.path('/etc/haproxy/haproxy.cfg'), proxy)
    await host.shell(`hostname ${name}; echo '127.0.1.1 ${name}' >>/run/hosts
      mkdir /run/www; echo well >/run/www/index.html
      busybox httpd -p 127.0.0.1:8081 -h /run/www
      haproxy -D -f /etc/haproxy/haproxy.cfg`)
    await untilListening(host, 443, true)
    for (const port of pagePorts) await switchPage(host, port, true)
    const config = vrrpConfig({ state: 'BACKUP', priority, addresses: [vips[4]] })
    // A busy machine must not cause a failover.
    await startKeepalived(host, config.replace('advert_int 0.2', 'advert_int 2'))
    await until(
      'the VIP on lvs1',
      () =>
        untilBound(true, [vips[4]], d1).then(
          () => true,
          () => undefined,
        ),
      60,
    )
  }
}

async function switchPage(host: Host, port: number, isOn: boolean): Promise<void> {
  const pidFile = `/run/page-${port}.pid`
  if (existsSync(host.path(pidFile)) === isOn) return
  await host.shell(
    isOn
      ? `busybox httpd -f -p ${port} -h /run/www >/dev/null 2>&1 & echo $! >${pidFile}`
      : `kill $(cat ${pidFile}); rm ${pidFile}`,
  )
  await untilListening(host, port, isOn)
}

async function untilListening(host: Host, port: number, expected: boolean): Promise<void> {
  const isListening = async () => (await host.shell(`ss -Hltn 'sport = ${port}'`)) !== ''
  await until(`port ${port} of ${host.name}`, async () => (await isListening()) === expected || undefined, 60)
}

async function runAs(host: Host, user: string, line: string, expected?: number) {
  const words = ['runuser', '-u', user, '--', 'env', `PATH=${bin}:/usr/sbin:/usr/bin`, 'sh', '-c', line]
  const run = await host.run(words, { seconds: 180 })
  if (expected !== undefined && run.exitCode !== expected)
    throw new Error(`${line}\n${run.stdout}${run.stderr}`)
  return run
}

/** The command of the generated service with these options, without the options that have macros. */
function findCall(objects: string, options: string): string {
  const words = new RegExp(`check_command +[\\w-]+!(.*${options}.*)`).exec(objects)?.[1]
  if (words === undefined) throw new Error(`no generated service has ${options}`)
  return `check_lvs_cluster ${words.replace(/ --(?:downtimes|previous) '[^']*'/g, '').replace(/,\$SERVICE[^']*/, ',HARD,OK')}`
}

/** One check of `Clients`, then one of each numbered service. */
async function checkClients(host: Host, monitor: Monitor, objects: string): Promise<void> {
  for (const at of [1, 2, 3]) {
    const [main] = monitor.services
    const previous = [
      main?.isHard ? 'HARD' : 'SOFT',
      main?.number,
      ...monitor.services.map(each => each.state),
      main?.output,
    ]
    const call = findCall(objects, `${at === 1 ? '--site .*' : `--alarm ${at} `}--about clients`)
    const { stdout, exitCode } = await runAs(
      host,
      'nagios',
      `${call} --previous ${quoteWord(previous.join())}`,
    )
    const state = states[exitCode ?? 3] ?? 'UNKNOWN'
    if (state === 'UNKNOWN') throw new Error(`${call}\n${stdout}`)
    const [line = '', ...rest] = stdout.trimEnd().split('\n')
    monitor.accept(at, state, line, rest.join('\\n'))
  }
}

if (import.meta.main) {
  stayOffline()
  const usage: string = 'node test/releases/stored/record.ts VERSION PATH/lvs-checks'
  const [release, program] = readOptions(usage, {}, 2).positionals
  if (release === undefined || program === undefined) {
    console.error(`Usage: ${usage}`)
    process.exit(2)
  }
  await recordStored(release, program)
}
