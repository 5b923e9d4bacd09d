/** The setup follows each change of the site file in one run, and no failure on the monitoring host stops its undo. */
import { expect, test } from 'vitest'
import { makeStockCluster, type StockCluster } from '../../docs/stock-cluster.ts'
import { type BootedHost, bootNeeds } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'

const site: string = '/etc/lvs-checks/shop.yaml'
const setup: string = 'lvs-checks setup lvs1 lvs2 --cluster shop --yes'
const undo: string = `${setup} --undo`
const sshSetup: string = `lvs-checks ssh-setup --site ${site}`
const helperFile: string = '/etc/lvs-checks-door/lvs-checks'
const keyFile: string = '~lvs-checks/.ssh/authorized_keys'
const timeout: number = 1_800_000

need(...bootNeeds, 'debian13')('after lvs-checks setup', () => {
  test('one run follows a new, a changed and a removed option', { timeout }, async () => {
    await using cluster = await setUp('debian-12', 'nagios4')
    const { monitor, directors } = cluster
    for (const host of directors) await host.shell('touch /var/log/one.log /var/log/two.log')
    await monitor.shell(`cp ${site} /root/site`)
    const change = async (log: string | undefined, command: string): Promise<void> => {
      const line: string = log === undefined ? '' : `options: { check_lvs_director: { log: ${log} } }`
      await monitor.shell(`{ cat /root/site; echo '${line}'; } >${site}`)
      await type(monitor, command)
      for (const host of directors) {
        const keys: string = await host.shell('cat ~lvs-checks/.ssh/authorized_keys')
        expect(/--allow '?log=([\w/.]+)/.exec(keys)?.[1], command).toBe(log)
        expect(await listLogs(host, helperFile), command).toEqual(log === undefined ? [] : [log])
      }
      await type(monitor, `runuser -u nagios -- lvs-checks status --site ${site} -t 60`)
    }
    await change('/var/log/one.log', `${sshSetup} --run`)
    await change('/var/log/two.log', `${sshSetup} | sh`)
    await change(undefined, `${sshSetup} --run`)
    await change('/var/log/one.log', setup)
    await change(undefined, setup)

    // The restricted key cannot ask a director that has lost it.
    for (const host of directors) await host.shell(': >~lvs-checks/.ssh/authorized_keys')
    await change(undefined, `${sshSetup} --run`)
  })

  test('a shared host keeps the options of each cluster and each key, and no others', {
    timeout,
  }, async () => {
    await using cluster = await setUp('debian-12', 'nagios4')
    const { monitor } = cluster
    const lvs1 = cluster.directors[0] as BootedHost
    const blog: string = '/etc/lvs-checks/blog.yaml'
    const setUpShop: string = `${sshSetup} --run`
    const setUpBlog: string = `lvs-checks ssh-setup --site ${blog} --run`
    for (const host of cluster.directors) await host.shell('cd /; touch shop blog both')
    await monitor.shell(
      `cp ${site} /root/shop; printf 'cluster: blog\\ntransport: ssh\\ndirectors: [{ name: lvs1 }]\\n' >/root/blog`,
    )
    const useLog = (name: string, log: string) =>
      monitor.shell(
        `{ cat /root/${name}; echo 'options: { check_lvs_director: { log: ${log} } }'; } >/etc/lvs-checks/${name}.yaml`,
      )
    const expectLogs = async (
      command: string,
      logs: readonly string[],
      onlyHelper: readonly string[] = ['/manual'],
    ) => {
      await type(monitor, command)
      expect(await listLogs(lvs1, keyFile), command).toEqual(logs)
      expect(await listLogs(lvs1, helperFile), command).toEqual([...logs, ...onlyHelper].sort())
    }
    await lvs1.shell('lvs-checks door --open --user lvs-checks --allow log=/manual')
    await useLog('shop', '/both')
    await useLog('blog', '/both')
    await expectLogs(`${setUpShop}; ${setUpBlog}`, ['/both'])
    await useLog('shop', '/shop')
    await expectLogs(setup, ['/both', '/shop'])
    await useLog('blog', '/blog')
    await expectLogs(setUpBlog, ['/blog', '/shop'])
    expect(await type(monitor, `${setUpShop}; ${setUpBlog}`)).not.toMatch(/^\+ /m)

    // 0.14.0 kept no options by cluster, and took none back.
    await lvs1.shell(`rm /var/lib/lvs-checks-setup/allow-*; sed -i '1a log=/left' ${helperFile}
      sed -i 's| ssh-command|& --allow log=/left|' ${keyFile}`)
    await expectLogs(setUpShop, ['/blog', '/left', '/shop'])
    await expectLogs(setUpBlog, ['/blog', '/shop'])

    await expectLogs(`${setUpBlog} --undo`, ['/shop'])
    await expectLogs(setUpBlog, ['/blog', '/shop'])
    await expectLogs(undo, ['/blog'])
    await type(
      monitor,
      `runuser -u nagios -- lvs-checks status --site ${blog} -t 60 >/dev/null || test $? = 1`,
    )

    // A second monitoring host has its own key.
    const entry = `restrict,command="/usr/bin/lvs-checks ssh-command --allow log=/second" ssh-ed25519 ${'A'.repeat(68)}`
    await lvs1.shell(`echo '${entry}' >>${keyFile}; sed -i '1a log=/second' ${helperFile}`)
    await expectLogs(setUpBlog, ['/blog', '/second'])
    await expectLogs(`${setUpBlog} --undo`, ['/second'])
  })

  test('the undo removes the agents, although Nagios needs the objects', { timeout }, async () => {
    await using cluster = await setUp('debian-12', 'nagios4')
    const { monitor } = cluster
    await monitor.shell(`sed -i '/^cfg_file=.*localhost/d' /etc/nagios4/nagios.cfg`)
    const empty: string = await type(monitor, undo, 3)
    expect(empty).toMatch(/^Left: the objects in \/etc\/nagios4\/conf.d\/lvs-shop.cfg/m)
    expect(empty).not.toMatch(/^Left: the (?:agent|key)|is invalid|systemctl reload/m)
    await expectNoAgents(cluster)
    await monitor.shell('nagios4 -v /etc/nagios4/nagios.cfg; systemctl is-active nagios4')
    await monitor.shell(findCommand(empty, /Add another service to Nagios: (.*)/))

    const own: string = '/etc/nagios4/conf.d/own.cfg'
    const service: string =
      'use generic-service\nhost_name lvs1\nservice_description Mine\ncheck_command check_ssh'
    await monitor.shell(`echo 'define service {\n${service}\n}' >${own}`)
    expect(await type(monitor, undo, 3)).toContain(own)
    await monitor.shell(`echo 'define mistake {' >${own}`)
    expect(await type(monitor, undo, 3)).toContain('Nagios is invalid, so it stops at its next reload')
    await monitor.shell(`systemctl is-active nagios4; rm ${own}`)
    await expectCompleteUndo(monitor)
    await monitor.shell('nagios4 -v /etc/nagios4/nagios.cfg; systemctl is-active nagios4')

    // The other ways out are to give up Nagios, and a host that is gone.
    await type(monitor, setup)
    await monitor.shell(`sed -i '/^cfg_file=.*localhost/d' /etc/nagios4/nagios.cfg`)
    await cluster.directors[1]?.shell('ip link set eth0 down')
    const stuck: string = await type(monitor, undo, 3)
    await monitor.shell(`systemctl disable --now nagios4
      ${findCommand(stuck, /then remove the files: (.*)/)}
      ${findCommand(stuck, /gone for good, run: sudo (.*)/)}`)
    expect(await expectCompleteUndo(monitor)).toContain('Nagios is invalid, so it cannot start again')
  })

  test('the undo continues after an object of the user in Icinga 2, and an unreachable host', {
    timeout,
  }, async () => {
    await using cluster = await setUp('debian-13', 'icinga2')
    const { monitor, directors } = cluster
    const [lvs1, lvs2] = directors as [BootedHost, BootedHost]
    const own: string = '/etc/icinga2/conf.d/own.conf'
    await monitor.shell(`echo 'object Service "Mine" { host_name = "lvs1", check_command = "ssh" }' >${own}`)
    await lvs2.shell('ip link set eth0 down')
    const first: string = await type(monitor, undo, 3)
    expect(first).toContain(own)
    expect(first.match(/^Left: \S+ \S+ \S+ \S+/gm)).toEqual([
      'Left: the objects in /etc/icinga2/conf.d/lvs-shop.conf.',
      'Left: the agent on lvs2,',
      'Left: the key in /var/lib/lvs-checks-ssh',
      `Left: ${site} and the records`,
    ])
    expect(await lvs1.shell(listAgent)).toBe('')
    await monitor.shell('icinga2 daemon -C; systemctl is-active icinga2')

    // A finished host needs no second login.
    await lvs1.shell('ip link set eth0 down')
    await monitor.shell(`echo 'mistake {' >${own}`)
    await lvs2.shell('ip link set eth0 up')
    const second: string = await type(monitor, undo, 3)
    expect(second).toContain('Icinga 2 is invalid, so it cannot start again')
    await expectNoAgents(cluster)
    await monitor.shell(`rm ${own}`)
    await expectCompleteUndo(monitor)
    await monitor.shell('icinga2 daemon -C; systemctl is-active icinga2')
  })
})

async function setUp(system: 'debian-12' | 'debian-13', unit: string): Promise<StockCluster> {
  await using stack = new AsyncDisposableStack()
  const cluster: StockCluster = stack.use(await makeStockCluster(system, false))
  const name: string = unit === 'nagios4' ? 'nagios4-core' : unit
  await cluster.monitor.shell(
    `DEBIAN_FRONTEND=noninteractive apt-get install -y ${name} bsd-mailx </dev/null`,
    900,
  )
  await type(cluster.monitor, setup)
  stack.move()
  return cluster
}

/** Runs a command as root, and returns all that it has printed. */
async function type(host: BootedHost, command: string, expectedCode: number = 0): Promise<string> {
  const screen: string = await host.shell(`code=0; { ${command}; } 2>&1 || code=$?; echo "exit $code"`, 600)
  expect(screen, command).toMatch(new RegExp(`^exit ${expectedCode}\\n$`, 'm'))
  return screen
}

async function listLogs(host: BootedHost, file: string): Promise<string[]> {
  return (await host.shell(`cat ${file}`)).match(/(?<=\blog=)[\w/.]+/g)?.sort() ?? []
}

function findCommand(screen: string, pattern: RegExp): string {
  return pattern.exec(screen)?.[1] ?? expect.fail(screen)
}

const listAgent: string = `getent passwd lvs-checks lvs-checks-reader || true
systemctl list-units --no-legend 'lvs-checks*'
find /etc /home -name 'lvs-checks*'`

async function expectNoAgents({ monitor, directors }: StockCluster): Promise<void> {
  for (const host of directors) expect(await host.shell(listAgent), host.name).toBe('')
  await monitor.shell('test ! -e /var/lib/lvs-checks-ssh')
}

async function expectCompleteUndo(monitor: BootedHost): Promise<string> {
  const screen: string = await type(monitor, undo)
  expect(screen).toContain('The undo is complete.')
  expect(await monitor.shell('ls -d /etc/*/conf.d/lvs-* /var/lib/lvs-checks* 2>/dev/null || true')).toBe('')
  return screen
}
