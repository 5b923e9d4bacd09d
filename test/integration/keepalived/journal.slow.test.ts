import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { ask, type Verdict } from '../../support/verdict.ts'

const config = `global_defs {
  script_user root
  enable_script_security
}
vrrp_script chk {
  script "/usr/bin/test ! -e /run/broken"
  interval 1
  timeout 60
  weight -20
}
vrrp_instance WEB {
  interface eth0
  virtual_router_id 51
  priority 150
  advert_int 1
  track_script {
    chk
  }
  virtual_ipaddress {
    192.0.2.10
  }
}`

const sudoers: string = readFileSync(
  new URL('../../../nagios-cfg/sudoers.d/nagios-plugins-lvs', import.meta.url),
  'utf8',
)
const ofUnit = '/etc/systemd/system/keepalived.service.d/log.conf'
const ofJournald = '/etc/systemd/journald.conf.d/log.conf'

/**
 * A check may run at once after these functions: they wait for keepalived and journald.
 * Only time makes a file old enough for `vacuum`, so `rotate` sleeps.
 */
const helpers = `
logged() { until journalctl -q --namespace='*' _PID=$(cat /run/vrrp.pid) | tail -n 3 | grep -q "$1"; do sleep 0.2; done; }
master() { until ip address show to 192.0.2.10 | grep -q inet; do sleep 0.2; done; }
rotate() { journalctl -q --sync "$@"; journalctl -q --rotate "$@"; sleep 1.1; }
vacuum() { journalctl -q --vacuum-time=1s "$@"; test -z "$(journalctl -q -t Keepalived -t Keepalived_vrrp "$@")"; }
`

need(...bootNeeds)('a director whose only log is the journal', () => {
  const stack = new AsyncDisposableStack()
  let host: BootedHost
  const shell = (lines: string): Promise<string> => host.shell(helpers + lines)

  beforeAll(async () => {
    host = await stack.use(new Network(systemd, { d1: '192.0.2.2' })).boot('d1')
    await shell(`echo '${config}' >/etc/keepalived/keepalived.conf
      mkdir /etc/systemd/journald.conf.d
      useradd --system --groups systemd-journal agent
      useradd --system nagios || true
      install -m 440 /dev/stdin /etc/sudoers.d/lvs-checks <<'END'\n${sudoers}END`)
  }, 600_000)
  afterAll(() => stack.disposeAsync(), 120_000)

  /** Each test restarts keepalived, and a new journal covers only seconds. */
  const check = (user: string): Promise<Verdict> => {
    const words = ['runuser', '-u', user, '--', '/usr/lib/nagios/plugins/check_lvs_director']
    const asUser = {
      name: user,
      check: (_: string, argv: readonly string[]) => host.run([...words, ...argv]),
    }
    return ask(asUser, 'check_lvs_director', ['-t', '120', '--since', '1'])
  }

  async function expectPlainOk(user: string): Promise<void> {
    const { state, finding, stdout } = await check(user)
    expect(state, stdout).toBe('OK')
    expect(JSON.stringify(finding)).not.toMatch(/not checked:(?! use --firewall)|rsyslog/)
  }

  async function expectRule(user: string, rule: string, text: string): Promise<Verdict> {
    const verdict = await check(user)
    expect(verdict.rules, verdict.stdout).toEqual([rule])
    expect(verdict.text).toContain(text)
    return verdict
  }

  /** After some seconds, the rule changes, because no other director takes over. */
  async function expectFailedScript(user: string): Promise<void> {
    const { text, stdout } = await check(user)
    expect(text, stdout).toMatch(/^the tracked script chk fails/)
  }

  const restart = (unit = ''): Promise<string> =>
    shell(`rm -f /run/broken; printf '[Service]\\n${unit}\\n' >${ofUnit}
      systemctl daemon-reload; systemctl reset-failed; systemctl restart keepalived; master`)
  const commandOf = ({ problems }: Verdict): string => problems[0]?.actions?.[0]?.command ?? 'false'

  test('is plainly OK after journald has deleted all lines of keepalived: as root, in the group, and with sudo', async () => {
    await restart()
    await shell('rotate; vacuum; sleep 1.1')
    for (const user of ['root', 'agent', 'nagios']) await expectPlainOk(user)
    await expectRule('nobody', 'log-unreadable', 'permission denied')
  })

  test('reports a failed script after journald has deleted that line, until the script succeeds', async () => {
    await shell('touch /run/broken; logged "to 130"; rotate')
    await expectFailedScript('agent')
    await shell('vacuum')
    await expectFailedScript('agent')
    await shell('rm /run/broken; logged "to 150"')
    await expectPlainOk('agent')
  })

  test('reads the namespace of keepalived, which needs the group or the privileged helper', async () => {
    await restart('LogNamespace=lb')
    // The running keepalived keeps its namespace.
    await shell(`rm ${ofUnit}; systemctl daemon-reload; touch /run/broken; logged "to 130"; rotate; vacuum`)
    await expectFailedScript('agent')
    await expectRule('nagios', 'log-unreadable', 'permission denied')
    await shell('lvs-checks permissions --user nagios | grep " door --open " | sh')
    await expectFailedScript('nagios')
  })

  test('reports LogLevelMax= until keepalived has been restarted without it', async () => {
    await restart('LogLevelMax=notice')
    await shell(`rm ${ofUnit}; systemctl daemon-reload; touch /run/broken; rotate; vacuum`)
    const verdict = await expectRule('agent', 'log-unreadable', 'LogLevelMax=notice')
    await shell(`${commandOf(verdict)}; logged 'to 130\\|MASTER'`)
    await expectFailedScript('agent')
  })

  test.each(['MaxLevelStore=notice', 'Storage=none'])(
    'reports %s, although the journal has the start',
    async line => {
      await shell(`rm /run/broken; logged 'to 150\\|succeeded'
      printf '[Journal]\\n${line}\\n' >${ofJournald}
      systemctl reset-failed; systemctl restart systemd-journald; touch /run/broken`)
      const verdict = await expectRule('agent', 'log-unreadable', `${line} in ${ofJournald}`)
      await shell(`rm ${ofJournald}; ${commandOf(verdict)}; logged 'to 130\\|MASTER'`)
      await expectFailedScript('agent')
    },
  )

  test('reports a keepalived that does not use syslog', async () => {
    await shell('echo DAEMON_ARGS=--no-syslog >/etc/default/keepalived')
    await restart()
    await shell('rotate; vacuum')
    await expectRule('agent', 'log-silent', '--no-syslog')
  })
})
