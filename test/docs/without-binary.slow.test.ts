import { expect, test } from 'vitest'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import type { Host } from '../support/hosts/host.ts'
import { need } from '../support/need.ts'
import { typeAsAdmin } from './admin.ts'
import { readPage, stepSeconds } from './guide.ts'
import { type LvsCluster, lvsNeeds, makeLvsCluster } from './lvs-cluster.ts'

const places: Readonly<Record<string, readonly string[]>> = {
  '# On the monitoring host': ['monitor'],
  '# On each director': ['lvs1', 'lvs2'],
}

/** The administrator logs in to a host, and types these lines. Returns the screen without the questions of sudo. */
async function type({ monitor }: LvsCluster, host: string, lines: string): Promise<string> {
  const strict: string = `set -eo pipefail\n${lines}`
  const command: string = host === 'monitor' ? strict : `ssh -qt ${host} ${quoteWord(strict)}`
  const { exitCode, screen } = await typeAsAdmin(monitor, command)
  return `${screen.replace(/^\[sudo\].*\n/gm, '')}exit code ${exitCode}`
}

/** The first line of an output, without its performance data and its measurements. */
const summarize = (output: string = ''): string =>
  output.split(/ \| |\n/)[0]?.replace(/[\d.]+ (?:m?s|bytes)\b/g, 'N') ?? ''

/** A guest on a busy machine may exceed the time limit of a check, and keepalived needs time to react. */
const patiently = { interval: 1_000, timeout: 180_000 }

async function playPage(cluster: LvsCluster): Promise<void> {
  for (const [, language, block = ''] of readPage('without-binary').matchAll(/^```(.*)\n([\s\S]*?)^```$/gm)) {
    if (language === 'sh') {
      for (const host of places[block.split('\n')[0] ?? ''] ?? expect.fail(`no host for:\n${block}`))
        expect(await type(cluster, host, block)).toMatch(/exit code 0$/)
      continue
    }
    if (language === 'cfg') {
      const [, line = ''] = /command_line +(.+)/.exec(block) ?? expect.fail(block)
      const command = `sudo -u nagios ${line.replace('$HOSTNAME$', 'lvs1').replace('$ARG1$', '-- -c 50:')}`
      await expect.poll(() => type(cluster, 'monitor', command), patiently).toMatch(/^IPVS DRIFT OK /)
      continue
    }
    for (const example of block.split('\n\n')) {
      const [, command = '', output] = /^monitor\$ (.+)\n(.+)/.exec(example) ?? expect.fail(example)
      const ask = async (): Promise<string> => summarize(await type(cluster, 'monitor', command))
      await expect.poll(ask, patiently).toBe(summarize(output))
    }
  }
}

/** Moves the virtual server into an included file with secrets, which only root may read. */
const splitConfig: string = `cd /etc/keepalived
mkdir -m 700 conf.d
sed -n '/^virtual_server/,$p' keepalived.conf | sed 's|weight 1|& # SECRET\\nnotify_up "/bin/true SECRET"|' >conf.d/web.conf
sed -i '/^virtual_server/,$d; s/advert_int 1/&\\nauthentication {\\nauth_pass SECRET\\n}/' keepalived.conf
echo 'include /etc/keepalived/conf.d/*.conf' >>keepalived.conf`

need(...lvsNeeds)('docs/without-binary.md, on stock hosts with IPVS', () => {
  test('each block works as printed, and the checks see faults', {
    timeout: 3000 * stepSeconds,
  }, async () => {
    await using cluster = await makeLvsCluster()
    const { monitor } = cluster
    const [lvs1, lvs2, web2] = [...cluster.directors, cluster.realServers[1]] as [Host, Host, Host]
    await monitor.shell('apt-get install -y /root/*.deb nagios-nrpe-server', stepSeconds)
    // The check must not read the files of the monitoring host.
    await monitor.shell(`mkdir /etc/keepalived/conf.d
      echo 'virtual_server 192.0.2.99 80 {' | tee /etc/keepalived/keepalived.conf >/etc/keepalived/conf.d/own.conf`)
    await playPage(cluster)

    const asNagios = (line: string): Promise<string> =>
      monitor.shell(`runuser -u nagios -- env -i ${line} 2>&1 && echo exit code 0 || echo exit code $?`)
    const expectResult = (line: string, pattern: RegExp): Promise<void> =>
      expect.poll(() => asNagios(line), patiently).toMatch(pattern)
    const drift = (host: string): string => `/usr/local/bin/check_ipvs_drift_by_ssh -H ${host} -t 60`
    const conflict = '/usr/bin/check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3'

    await lvs2.shell(splitConfig)
    await expectResult(drift('lvs2'), /^IPVS DRIFT OK .*exit code 0/s)
    const answer: string = await asNagios('ssh -n -i ~nagios/.ssh/lvs-copy lvs-copy@lvs2 cat /etc/passwd')
    expect(answer).toMatch(/^lvs-copy 1 .*real_server 192\.0\.2\.22/s)
    expect(answer).not.toMatch(/SECRET|root:/)

    await lvs2.shell('ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.21:80 -g -w 9')
    await expectResult(drift('lvs2'), /^IPVS DRIFT WARNING .*weight 9.*exit code 1/s)
    await lvs2.shell('ipvsadm -D -t 192.0.2.10:80')
    await expectResult(drift('lvs2'), /^IPVS DRIFT CRITICAL .*exit code 2/s)
    await lvs2.shell('echo include lost.conf >>/etc/keepalived/conf.d/web.conf')
    await expectResult(drift('lvs2'), /^IPVS DRIFT UNKNOWN .*conf\.d\/web\.conf:\d+.*exit code 3/s)

    await web2.shell('systemctl stop nginx')
    await expectResult(drift('lvs1'), /^IPVS DRIFT WARNING .*192\.0\.2\.22.*exit code 1/s)
    await lvs1.shell('systemctl stop ssh')
    await expectResult(drift('lvs1'), /^IPVS DRIFT UNKNOWN .*Connection refused.*exit code 3/s)

    await lvs2.shell('systemctl stop keepalived; ip address add 192.0.2.10/32 dev eth0')
    await expectResult(conflict, /^VIP CONFLICT CRITICAL .*lvs1.*lvs2.*exit code 2/s)
    await lvs2.shell('ip address del 192.0.2.10/32 dev eth0')
    await lvs1.shell('systemctl stop keepalived')
    await expectResult(conflict, /^VIP CONFLICT CRITICAL - no.*exit code 2/s)
    for (const host of cluster.directors) await host.shell('! command -v lvs-checks')
  })
})
