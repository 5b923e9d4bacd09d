import { afterAll, beforeAll, expect, test } from 'vitest'
import { describeHosts, stepSeconds } from '../../../docs/guide.ts'
import { makeStockCluster, type StockCluster } from '../../../docs/stock-cluster.ts'
import { type BootedHost, bootNeeds } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'

const folder = '/var/lib/lvs-checks-ssh'
const keyFile = '~lvs-checks/.ssh/authorized_keys'
const slowly = { timeout: 2000 * stepSeconds }

/** Both clusters have lvs1, by different addresses. Only blog has lvs2. */
const writeSites = `mkdir -p /etc/lvs-checks; cd /etc/lvs-checks
echo '{ cluster: shop, transport: ssh, directors: [{ name: lvs1 }], services: { "192.0.2.10:80": { check: http } } }' >shop.yaml
cat >blog.yaml <<'END'
cluster: blog
transport: ssh
directors: [{ name: lvs1, address: 192.0.2.2 }, { name: lvs2 }]
options: { check_lvs_director: { log: '/var/log/a "b"' } }
END`

need(...bootNeeds)('the keys of ssh-setup, with a real sshd', () => {
  let cluster: StockCluster
  let monitor: BootedHost
  let lvs1: BootedHost
  let lvs2: BootedHost
  let before: string[]

  async function setUp(site: string, words: string = '', exitCode: number = 0): Promise<string> {
    const command = `lvs-checks ssh-setup --site /etc/lvs-checks/${site}.yaml --run ${words}`
    const output: string = await monitor.shell(
      `set +e; umask 077; ${command} 2>&1; echo "exit $?"`,
      stepSeconds,
    )
    expect(output.trimEnd().split('\n').at(-1), output).toBe(`exit ${exitCode}`)
    return output
  }
  const askAgent = (host: string): string =>
    `runuser -u nagios -- check_lvs_cluster --relay -t 60 --on ${host}`
  const askBoth = `${askAgent('lvs1')}; ${askAgent('lvs2')}`
  const keepKeys = (): Promise<string> =>
    monitor.shell(`install -m 600 -t /root ${folder}/key ${folder}/key-ecdsa`)
  const tryKeptKeys = (host: string): Promise<string> =>
    monitor.shell(`ssh -n -o BatchMode=yes -i /root/key -i /root/key-ecdsa lvs-checks@${host} 2>&1 || true`)
  const setSshd = (host: BootedHost, lines: string): Promise<string> =>
    host.shell(`sed -i '/^# test$/,$d' /etc/ssh/sshd_config; printf '%s\\n' '# test' '${lines}' >>/etc/ssh/sshd_config
      systemctl reset-failed ssh; systemctl restart ssh`)

  beforeAll(async () => {
    cluster = await makeStockCluster('debian-12', false)
    monitor = cluster.monitor
    lvs1 = cluster.directors[0] ?? expect.fail()
    lvs2 = cluster.directors[1] ?? expect.fail()
    await monitor.shell(`id nagios || useradd -r nagios\n${writeSites}`)
    before = await describeHosts(cluster, false)
  }, slowly.timeout)
  afterAll(() => cluster[Symbol.asyncDispose]())

  test.for([
    ['AllowUsers root', /AllowUsers in \/etc\/ssh\/sshd_config .*\n.*: AllowUsers lvs-checks$/m],
    [
      'Match Address 192.0.2.1\nAllowGroups root',
      /AllowGroups in a Match block .*\n.*: AllowGroups lvs-checks$/m,
    ],
    ['DenyUsers lvs-*@192.0.2.*\nDenyGroups lvs*', /DenyUsers in .*DenyGroups in /s],
    ['AuthorizedKeysFile /%u/.ssh/authorized_keys', /Match User lvs-checks\n +AuthorizedKeysFile \.ssh/],
    ['Match Group lvs-checks\nForceCommand true', /ForceCommand none$/m],
  ] as const)('%j is named, after one login', slowly, async ([lines, hint]) => {
    await setSshd(lvs1, lines)
    expect(await setUp('shop', '', 3)).toMatch(hint)
    const log: string = await lvs1.shell(
      'journalctl --sync; journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID ssh)',
    )
    expect(log.match(/lvs-checks .*preauth|Accepted publickey for lvs-checks/g), log).toHaveLength(1)
    await setSshd(lvs1, '')
  })

  test('two clusters keep their options, and their checks while the key is replaced', slowly, async () => {
    // lvs2 joins later, and only root may use Ed25519 there.
    await setSshd(lvs2, 'Match User lvs-checks\nPubkeyAcceptedAlgorithms ecdsa-sha2-nistp256')
    await setUp('shop')
    await setUp('blog')
    expect(await setUp('shop')).not.toMatch(/^\+ /m)
    const stranger: string = await lvs1.shell(`sed -i 's/^restrict,/&from="192.0.2.1",/' ${keyFile}
      ssh-keygen -q -t ed25519 -N '' -f /run/stranger; tee -a ${keyFile} </run/stranger.pub`)
    const [options] =
      /^restrict,from=.*request=.*log=.*" /m.exec(await lvs1.shell(`cat ${keyFile}`)) ?? expect.fail()
    await keepKeys()

    await lvs2.shell('systemctl stop ssh')
    const watching: Promise<string> = monitor.shell(
      `until [ -e /run/done ]; do ${askAgent('lvs1')} || true; done`,
      stepSeconds,
    )
    const killed = `timeout 300 lvs-checks ssh-setup --site /etc/lvs-checks/shop.yaml --replace-key --run &
      while cmp -s /root/key ${folder}/key; do sleep 0.1; done; kill -KILL -- -$!`
    await monitor.shell(killed, stepSeconds)
    expect(await setUp('shop', '--replace-key', 3)).toContain('may still accept an old key: lvs2.')
    expect(await tryKeptKeys('lvs1')).toContain('Permission denied')
    await lvs2.shell('systemctl start ssh')
    expect(await tryKeptKeys('lvs2')).toContain('only runs the agent')
    await monitor.shell(askBoth)
    expect(await setUp('shop', '--replace-key')).not.toContain('write the key')
    expect(await tryKeptKeys('lvs2')).toContain('Permission denied')
    await monitor.shell(`${askBoth}; test ! -e ${folder}/key.old; touch /run/done`)
    expect(await watching).toMatch(/^(LVS CLUSTER OK .*\n)+$/)
    expect(await lvs1.shell(`cat ${keyFile}`)).toBe(
      stranger + options + (await monitor.shell(`cat ${folder}/key.pub`)),
    )
    await lvs1.shell(`sed -i 1d ${keyFile}`)
  })

  test('a lost key is removed if it is known, and otherwise named', slowly, async () => {
    await setUp('blog')
    await keepKeys()
    await monitor.shell(`rm ${folder}/key*`)
    expect(await setUp('shop')).toMatch(/may still accept an old key: .*lvs2/)
    await setUp('shop', '--replace-key')
    for (const host of ['lvs1', 'lvs2']) expect(await tryKeptKeys(host)).toContain('Permission denied')

    // Version 0.12.0 kept no list of its keys.
    const lost: string = await monitor.shell(`cd ${folder}; cat key.pub; rm key* public-keys`)
    expect(await setUp('blog')).toContain(`it ends with ${lost.trim().slice(-12)}`)
    for (const host of cluster.directors) await host.shell(`sed -i 1d ${keyFile}`)
  })

  test('a monitoring host that refuses Ed25519 uses ECDSA', slowly, async () => {
    await monitor.shell(`printf 'Match localuser nagios\\nPubkeyAcceptedAlgorithms ecdsa-sha2-nistp256\\n' >>/etc/ssh/ssh_config
      rm -f ${folder}/*+lvs-checks`)
    await setUp('shop')
    await monitor.shell(askAgent('lvs1'))
    expect(await lvs1.shell(`cat ${keyFile}`)).toMatch(
      /^restrict.* ecdsa-\S+ \S+\n$|^from=.* ecdsa-\S+ \S+\n$/,
    )
  })

  test('the undo needs neither the user nor the program', slowly, async () => {
    await setUp('blog')
    for (const host of cluster.directors) await host.shell('userdel --force lvs-checks')
    // The record of version 0.12.0 lacks this line.
    await lvs2.shell(`sed -i /^home/d /var/lib/lvs-checks-setup/changes; rm /usr/bin/lvs-checks`)
    await setUp('shop', '--undo')
    await setUp('blog', '--undo')
    expect(await describeHosts(cluster, false)).toEqual(before)
    for (const host of cluster.directors)
      expect(await host.shell(`systemctl --no-legend --state=active list-units 'lvs-*'`)).toBe('')
  })
})
