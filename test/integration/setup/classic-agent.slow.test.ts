/** What `lvs-checks setup --classic` does on one host, with real NRPE, sudo and setfacl. */
import { expect, test } from 'vitest'
import { undoAgent } from '../../../lib/cluster/commands/setup/agents.ts'
import {
  setUpClassicAgent,
  surveyAgent,
  undoClassicAgent,
} from '../../../lib/cluster/commands/setup/classic/agent.ts'
import type { Machine } from '../../../lib/cluster/commands/setup/root-shell.ts'
import { type SetupProgram, SetupSession } from '../../../lib/cluster/commands/setup/session.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { spawnOn } from '../../support/hosts/host.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { listChanges } from './changes.ts'
import { takeSnapshot } from './snapshot.ts'

const timeout: number = 1_200_000
const plugins: string = '/usr/lib/nagios/plugins'
const install: string = 'apt-get install -y --no-install-recommends </dev/null'
const [monitor, otherMonitor] = ['192.0.2.100', '192.0.2.200']

const renderFile = (cluster: string, ...lines: string[]): string =>
  `# Made by lvs-checks objects for the cluster ${cluster} (nrpe): you may edit it.
# sha256 0 nrpe/lvs1.cfg
allowed_hosts=${monitor}
${lines.join('\n')}\n`

/** The entry of adm is disabled by the mask. If setfacl revived it, keepalived would skip that file as executable. */
const startKeepalived: string = `${install} acl
umask 077; cd /etc/keepalived; mkdir conf.d scripts keys
echo 'global_defs {
  enable_script_security
  script_user root
}
include conf.d/*.conf' >keepalived.conf
echo 'vrrp_instance WEB {
  interface eth0
  virtual_router_id 51
  priority 100
  virtual_ipaddress {
    192.0.2.10
  }
  notify /etc/keepalived/scripts/notify
}' >conf.d/web.conf
install -m 700 /bin/true scripts/notify; touch keys/key conf.d/theirs.conf
setfacl -m g:adm:rwx,m::- conf.d/web.conf; setfacl -m u:nagios:r conf.d/theirs.conf
systemctl restart keepalived; sleep 5`

need(...bootNeeds)('the classic agent', () => {
  test('gets what the checks read, and the undo restores the host', { timeout }, async () => {
    await using network = new Network(systemd, { lvs1: '192.0.2.2' })
    const host: BootedHost = await network.boot('lvs1')
    const { session, machine, printed, ask } = await connect(host)
    using _ = session
    await host.shell(`useradd --system --user-group nagios; install -d /var/lib/nagios\n${startKeepalived}`)
    const before = await takeSnapshot(host)
    const checks: string[] = ['check_lvs_director', 'check_keepalived_config']
    const file: string = renderFile('lvs', ...checks.map(name => `command[${name}]=${plugins}/${name} -t 50`))

    expect((await surveyAgent(session, machine, 'lvs')).changes.join()).toMatch(/Install nagios-nrpe-server/)
    expect(listChanges(before, await takeSnapshot(host))).toEqual([])
    await setUpClassicAgent(session, machine, 'lvs', file)
    for (const name of checks) expect(await ask(name)).toMatch(/^(?!.*not checked)[A-Z ]+ OK /s)
    expect(await host.shell('cd /etc/keepalived; stat -c %a conf.d/web.conf keys scripts/notify')).toBe(
      '640\n700\n700\n',
    )
    expect(await host.shell('journalctl -q -t sudo')).toBe('')

    printed.length = 0
    expect(await surveyAgent(session, machine, 'lvs')).toMatchObject({ installed: file, changes: [] })
    await setUpClassicAgent(session, machine, 'lvs', file)
    expect(printed).toEqual([])

    await host.shell('install -m 600 /dev/null /etc/keepalived/conf.d/new.conf')
    const [, command = ''] =
      /^[A-Z ]+ UNKNOWN .*run "(setfacl .*)" as root/.exec(await ask('check_lvs_director')) ?? []
    await host.shell(command)
    expect(await ask('check_keepalived_config')).toMatch(/^[A-Z ]+ OK /)

    await undoClassicAgent(session, machine, 'lvs')
    expect(await host.shell('cd /etc/keepalived/conf.d; stat -c %a new.conf; rm new.conf')).toBe('600\n')
    expect(listChanges(before, await takeSnapshot(host), '/var/cache/lvs-checks /var/lib/nagios')).toEqual([])
  })

  test("keeps the site's own NRPE, and shares the host", { timeout }, async () => {
    await using network = new Network(systemd, { lvs1: '192.0.2.2' })
    const host: BootedHost = await network.boot('lvs1')
    const { session, machine, ask } = await connect(host, 5777)
    using _ = session
    await host.shell(`${install} nagios-nrpe-server
      printf 'server_port=5777\\r\\nallowed_hosts=${otherMonitor}\\r\\ncommand[own]=/bin/echo own' >/etc/nagios/nrpe.cfg
      systemctl restart nagios-nrpe-server`)
    const before = await takeSnapshot(host)
    const setUp = (cluster: string, line: string) =>
      setUpClassicAgent(session, machine, cluster, renderFile(cluster, line))

    await expect(setUp('shop', 'command[own]=/bin/true')).rejects.toThrow('/etc/nagios/nrpe.cfg:3')
    await expect(setUp('shop', 'server_address=203.0.113.1')).rejects.toThrow('systemctl restart')
    expect(await ask('own', otherMonitor)).toBe('own\n')
    expect(listChanges(before, await takeSnapshot(host), '/var/lib/lvs-checks-setup')).toEqual([])

    await host.shell(
      `echo '${renderFile('shop', 'command[old]=/bin/true')}' >/etc/nagios/nrpe.d/lvs-checks-192.0.2.2.cfg`,
    )
    for (const cluster of ['shop', 'blog']) await setUp(cluster, `command[${cluster}]=/bin/echo ${cluster}`)
    expect(await host.shell('ls /etc/nagios/nrpe.d')).toBe('')
    expect(await surveyAgent(session, machine, 'shop')).toMatchObject({ port: 5777, changes: [] })
    expect([await ask('shop'), await ask('own', otherMonitor)]).toEqual(['shop\n', 'own\n'])

    // Both agents need the packages, until the last one goes.
    const record: string = '/var/lib/lvs-checks-setup/changes'
    const addSshAgent = `useradd -m lvs-checks; printf 'user new\\nhome 0 /home/lvs-checks\\n' >>${record}`
    await host.shell(`echo 'package nagios-plugins-lvs' >${record}; ${addSshAgent}`)
    await undoAgent(session, machine, '')
    await undoClassicAgent(session, machine, 'shop')
    await host.shell(`test ! -e /home/lvs-checks; test -e /etc/lvs-checks-sudo/nagios; ${addSshAgent}`)
    expect(await ask('blog')).toBe('blog\n')
    await undoClassicAgent(session, machine, 'blog')
    await host.shell('command -v lvs-checks')
    await undoAgent(session, machine, '')
    const changes: string[] = listChanges(before, await takeSnapshot(host))
    expect(changes).toContain('removed package nagios-plugins-lvs')
    expect(changes.filter(change => /\/etc\/(?:nagios\/|sudo|lvs)|lvs-checks-setup/.test(change))).toEqual([])
  })
})

interface Connection {
  readonly session: SetupSession
  readonly machine: Machine
  readonly printed: string[]
  ask(command: string, from?: string): Promise<string>
}

/** The host also has the addresses of both monitoring hosts. */
async function connect(host: BootedHost, port: number = 5666): Promise<Connection> {
  await host.shell(
    `${install} nagios-nrpe-plugin; ip address add ${monitor} dev lo; ip address add ${otherMonitor} dev lo`,
  )
  const printed: string[] = []
  const terminal = { print: (line: string) => void printed.push(line), ask: async () => undefined }
  return {
    session: new SetupSession(terminal, { probes: realProbes } as SetupProgram, new AbortController().signal),
    machine: {
      name: host.name,
      start: line => spawnOn(host, ['sh', '-c', line], {}) as ReturnType<Machine['start']>,
    },
    printed,
    ask: (command, from = monitor) =>
      host.shell(
        `${plugins}/check_nrpe -H ${host.address} -p ${port} -b ${from} -t 60 -c ${command} || true`,
      ),
  }
}
