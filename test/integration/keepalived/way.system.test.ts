import { chmodSync, readFileSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { type Run, runBinary } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { checks, siteOf, sourceOf } from '../../support/plan.ts'
import { prepareForSsh, sshNeeds } from '../../support/sshd.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { vrrpConfig } from '../../support/vrrp.ts'
import { builtChecks, startNagios } from '../monitoring-systems/nagios.ts'
import { startNrpe } from '../monitoring-systems/nrpe.ts'

/** Each ssh server has its own port, and listens on all addresses of the loopback. */
const servers = {
  22: '',
  2201: '-o Banner=/run/banner',
  2202: '-o AllowTcpForwarding=no',
  2203: '-o MaxStartups=1',
  2204: '-o AuthorizedKeysFile=/run/other.pub',
  2205: '-h /run/other',
  2206: '-o Ciphers=aes128-cbc',
} as const

need(...sshNeeds)('the way by ssh', () => {
  let host: Host
  const relay = (ssh: string, address = '127.0.0.2'): Promise<Run> => {
    writeFileSync(host.path('/run/site.yaml'), `ssh: { key: /run/key, known-hosts: /run/known, ${ssh} }`)
    return host.check('check_lvs_cluster', ['--relay', '--site', '/run/site.yaml', '--on', address], {
      user: undefined,
      seconds: 40,
    })
  }
  const through = (jumps: string): string => `options: ["ProxyJump=${jumps}"]`
  const reached = { exitCode: 0, stdout: expect.stringContaining('ssh reaches the agent') }
  const readLog = (port: number): string => readFileSync(host.path(`/run/${port}.log`), 'utf8')

  beforeAll(async () => {
    host = await makeHost('monitor')
    await prepareForSsh(host)
    await host.shell(`cd /run; mkdir sshd; echo 'Permission denied (really)' >banner
      for each in key other hostkey; do ssh-keygen -q -t ed25519 -N '' -f $each; done
      for port in 22 2201 2202 2203 2204; do echo "$([ $port = 22 ] && echo '127.*' || echo "[*]:$port") $(cat hostkey.pub)"; done >known`)
    const usual = '-h /run/hostkey -o AuthorizedKeysFile=/run/key.pub -o KexAlgorithms=curve25519-sha256'
    for (const [port, more] of Object.entries(servers))
      await host.shell(`/usr/sbin/sshd -f /dev/null -E /run/${port}.log -p ${port} ${more} ${usual}`)
    const count = async () => (await host.shell('ss -Hltn4')).trim().split('\n').length
    await until('all servers', async () => (await count()) === Object.keys(servers).length || undefined)
  })
  afterAll(() => host[Symbol.asyncDispose]())

  test('each jump host gets the key and the host keys of the site file', async () => {
    expect(await relay(through('127.0.0.8,root@[::1]:2201'))).toMatchObject(reached)
    expect(readLog(2201)).toContain('Accepted publickey for root from ::1')
  })

  test('a jump host that needs the own files of the user keeps working', async () => {
    await host.shell(`cd ~root/.ssh; cp /run/other id_ed25519; echo "[gate]:2204 $(cat /run/hostkey.pub)" >hosts
      printf '%s\\n' 'Host gate' 'HostName 127.0.0.8' 'HostKeyAlias [gate]:2204' 'UserKnownHostsFile ~/.ssh/hosts' >config
      sed -i /2204/d /run/known`)
    const run: Run = await relay(through('gate:2204'))
    await host.shell('cd ~root/.ssh; rm *; echo "[*]:2204 $(cat /run/hostkey.pub)" >>/run/known')
    expect(run).toMatchObject(reached)
  })

  test.each([
    ['127.0.0.8:2299', ': the jump host 127.0.0.8:2299 fails: connection refused'],
    ['127.0.0.8,127.0.0.9:2299', ': the jump host 127.0.0.9:2299 fails: connection refused'],
    ['127.0.0.8:2202', ': the jump host 127.0.0.8:2202 does not forward connections'],
    ['127.0.0.8:2204,127.0.0.9', ': the jump host 127.0.0.8:2204 refuses the login'],
    ['127.0.0.8:2205', ': the host key of the jump host 127.0.0.8:2205 is unknown'],
  ])('the message names the jump host: %s', async (jumps, text) => {
    expect(await relay(through(jumps))).toMatchObject({ exitCode: 3, stdout: expect.stringContaining(text) })
  })

  test.each([
    [2299, '127.0.0.2: connection refused'],
    [2205, '127.0.0.2: its host key is unknown'],
    [2206, "127.0.0.2: ssh reports 'Unable to negotiate"],
  ])('a jump host that works is not blamed: port %d', async (port, text) => {
    const jump: string = port === 2299 ? '127.0.0.8' : '127.0.0.8:2201'
    expect((await relay(`port: ${port}, ${through(jump)}`)).stdout).toContain(text)
  })

  test('the settings of the user for a terminal have no effect', async () => {
    const settings = [
      'ControlMaster auto',
      'ControlPath /no/folder/%C',
      'PermitLocalCommand yes',
      'LocalCommand touch /run/ran',
    ]
    writeFileSync(host.path('/run/own/.ssh/config'), settings.join('\n'))
    const run: Run = await relay(through('127.0.0.8'))
    await host.shell('rm ~root/.ssh/config; test ! -e /run/ran')
    expect(run).toMatchObject(reached)
  })

  /** Keeps the only place of port 2203 for a client that does not log in. */
  async function occupy(): Promise<() => Promise<string>> {
    const pid: string = await host.shell(
      `bash --norc -c 'exec 3<>/dev/tcp/127.0.0.1/2203; head -n 1 <&3 >/run/greeting; exec sleep 100' >/dev/null 2>&1 & echo $!`,
    )
    await until(
      'the greeting',
      async () => (await host.run(['test', '-s', '/run/greeting'])).exitCode === 0 || undefined,
    )
    return () => host.shell(`rm /run/greeting; kill ${pid}`)
  }

  test('a server that drops each login is explained, and a jump host that is busy for a moment gets another try', async () => {
    const release = await occupy()
    expect((await relay('port: 2203')).stdout).toMatch(
      /closes the connection before the login\n.*MaxStartups.*penalty/,
    )
    const countAttempts = async () =>
      Number(/^Tcp:(?: \S+){5} (\d+)/m.exec(await host.shell('cat /proc/net/snmp'))?.[1])
    const before: number = await countAttempts()
    const running: Promise<Run> = relay(through('127.0.0.8:2203'))
    await until('the first try', async () => (await countAttempts()) > before || undefined, 30)
    await release()
    expect(await running).toMatchObject(reached)
  })
})

need(
  'nrpe',
  'netns',
  'busybox',
  'binaries',
  'reachable',
)('an agent with NRPE 3', () => {
  /** Debian 12 only has NRPE 4. With NRPE 3, check_nrpe 4 gets a whole answer with -3, and one of version 2 without it. */
  const checkNrpe = `#!/bin/bash
version=\${!#}; [ "$version" = -3 ] || version=-4
echo $version >>/run/calls
case $(cat /run/agent)$version in
  3-3) set -- "\${@:1:$#-1}" ;;
  3-4 | 2-4) set -- "$@" -2 ;;
esac
exec /usr/lib/nagios/plugins/check_nrpe "$@"\n`

  test('is heard in full, also after its upgrade, and later runs do not guess again', async () => {
    await using host = await makeHost('monitor')
    const calls = [
      '--call',
      'check_lvs_director',
      '--call',
      'check_keepalived_config',
      '--call',
      'check_ipvs_drift',
    ]
    const { stdout: answer } = await host.check('check_lvs_cluster', ['--agent', '-t', '30', ...calls])
    expect(answer.length).toBeGreaterThan(1_100)
    writeFileSync(host.path('/run/answer'), answer)
    writeFileSync(host.path('/run/check_nrpe'), checkNrpe, { mode: 0o755 })
    writeFileSync(
      host.path('/run/lvs1.conf'),
      'virtual_server 127.0.0.10 53 {\n protocol UDP\n real_server 127.0.0.1 53 {\n }\n}\n',
    )
    writeFileSync(
      host.path('/run/site.yaml'),
      'directors: [{ name: lvs1, address: 127.0.0.1, config: lvs1.conf }]',
    )
    await using _ = await startNrpe({
      host,
      port: 5666,
      files: { 'lvs.cfg': 'command[lvs_status]=/bin/cat /run/answer\n' },
    })
    const words = ['status', '--site', '/run/site.yaml', '--check-nrpe', '/run/check_nrpe', '-v']
    const ask = async (version: number): Promise<{ stdout: string; calls: string }> => {
      await host.shell(`echo ${version} >/run/agent; : >/run/calls`)
      const { stdout } = await host.check('lvs-checks', words, { user: undefined, seconds: 40 })
      return { stdout, calls: await host.shell('sort -u /run/calls | xargs') }
    }
    const heard = (calls: string) => ({
      stdout: expect.not.stringContaining('gets no results'),
      calls: `${calls}\n`,
    })
    expect(await ask(3)).toEqual(heard('-3 -4'))
    expect(await ask(3)).toEqual(heard('-3'))
    expect(await ask(4)).toEqual(heard('-3 -4'))
    expect(await ask(4)).toEqual(heard('-4'))
    expect((await ask(2)).stdout).toMatch(/cut off after 1,023 bytes[\s\S]*NRPE 4/)
  })
})

need('nagios4', 'binaries')('a worker of Nagios that is busy', () => {
  test('still gets a long output in full', async () => {
    using folder = makeDirectory()
    // The pause is the subject: the worker does not read for half a second.
    const plugin: string = folder.write(
      'plugin',
      `#!/bin/sh\nkill -STOP $PPID\n(sleep 0.5; kill -CONT $PPID) >/dev/null 2>&1 &\nexec ${builtChecks}/lvs-checks docs guide\n`,
    )
    chmodSync(plugin, 0o755)
    const objects = `define command {\n command_name long\n command_line ${plugin}\n}
define host {\n host_name one\n max_check_attempts 1\n contact_groups admins\n}
define service {\n host_name one\n service_description long\n check_command long\n max_check_attempts 1\n check_interval 0\n}\n`
    await using nagios = await startNagios({ files: { 'own.cfg': objects } })
    const { stdout } = await runBinary('lvs-checks', ['docs', 'guide'])
    expect(stdout.length).toBeGreaterThan(8_200)
    const { more, perfdata } = await nagios.force('one', 'long')
    expect(more + perfdata).toContain(stdout.trimEnd().slice(-20))
  })
})

need('nagios4')('templates of the user', () => {
  test('give the host of the cluster no parents, and keep the memory of the pager', async () => {
    const config: string = vrrpConfig({ state: 'MASTER', priority: 150, addresses: ['192.0.2.10'] })
    const director = { name: 'lvs1', address: '192.0.2.2', config: '/lvs1.conf' }
    const site = siteOf(
      `cluster: shop\ntemplates: { host: [own], service: [own] }\ndirectors: [${JSON.stringify(director)}]`,
    )
    const plan = makeClusterPlan([sourceOf(config, director)], site, { site: '/shop.yaml' })
    const own = `define host {\n name own\n register 0\n parents switch\n}
define host {\n host_name switch\n max_check_attempts 1\n contact_groups admins\n}
define service {\n name own\n register 0\n retain_status_information 0\n}\n`
    const files = Object.fromEntries(
      renderFiles('nagios', plan, site, checks).map(({ path, text }) => [path, text]),
    )
    const settings = { execute_service_checks: '0', execute_host_checks: '0' }
    await using nagios = await startNagios({ files: { ...files, 'own.cfg': own }, settings })
    const objects: string[] = readFileSync(`${nagios.folder}/objects.cache`, 'utf8').split('define ')
    const find = (line: string) => objects.find(each => each.includes(`\t${line}\n`)) ?? expect.fail(line)
    expect(find('host_name\tlvs1')).toContain('parents\tswitch')
    expect(find('host_name\tshop-cluster')).not.toContain('parents')
    expect(find('service_description\tClients')).toContain('retain_status_information\t1')
  })
})
