import { expect, test } from 'vitest'
import { writeRemoteCommand } from '../../../../lib/cluster/collect/ssh.ts'
import { agentWords, describeWords } from '../../../../lib/cluster/load/options/agent-commands.ts'
import { checkOf, wordsOf } from '../../../../lib/objects/plan/call.ts'
import { emptySite } from '../../../../lib/objects/site/site.ts'
import { loadCall } from '../../../../lib/plugin/run/call.ts'
import { checks, pair, planOf } from '../../../support/plan.ts'
import { probesThat } from '../../../support/probes.ts'
import { askKey } from '../../../support/restricted-key.ts'

const send = (...words: string[]): string => writeRemoteCommand(words, ['/usr/lib/nagios/plugins'], emptySite)

test('the key allows each usual call of the monitoring host, unchanged', async () => {
  const calls: string[][] = planOf(pair, 'transport: ssh').services.flatMap(({ call, command }) =>
    call && command ? [[call.check, ...wordsOf(call, checkOf(call, checks))]] : [],
  )
  expect(new Set(calls.map(([name]) => name)).size).toBe(5)
  const ofCluster = [
    agentWords(calls, 20, 3600),
    describeWords(['check_lvs_director', '-i', 'd1'], 20),
    ['-V'],
  ]
  for (const words of [...calls, ...ofCluster.map(each => ['check_lvs_cluster', ...each])]) {
    const { check, argv } = await askKey(send(...words))
    expect([check.name, ...argv]).toEqual(words)
  }
})

test.each([
  ['', 'only runs the agent'],
  ['env A=b sh -c id', "not 'sh'"],
  ['/usr/bin/check_lvs_director', 'only runs the agent'],
  ['constructor', 'only runs the agent'],
  ['lvs-checks permissions', "not 'lvs-checks'"],
  ['check_vip_service -H 192.0.2.1', "not 'check_vip_service'"],
  ['check_lvs_director && id', 'does not allow'],
  ['check_lvs_director --log /etc/shadow', 'log=/etc/shadow'],
  ['check_keepalived_config --config-id ../shadow', 'config-id='],
  ['check_lvs_director -H 192.0.2.1', 'hostname='],
  ['check_lvs_realserver -H 192.0.2.1 -p 22', 'hostname='],
  ['check_keepalived_config /etc/shadow', 'config=/etc/shadow'],
  ['check_keepalived_config -f/etc/keepalived/../shadow', 'config='],
  ['check_keepalived_config --keepalived-t', 'keepalived-test'],
  ['check_lvs_director --extra-opts', 'extra-opts='],
  ['check_lvs_director --extra=client@/etc/mysql/debian.cnf', 'extra-opts=client@'],
  ['env MP_CONFIG_FILE=/tmp/a.ini check_ipvs_drift --extra-opts shop', 'extra-opts=shop'],
  ['check_lvs_cluster --agent --extra-opts=@/tmp/a.ini', 'check_lvs_cluster --extra-opts'],
  ['check_lvs_cluster --agent --call "check_ipvs_drift --extra-opts=@/tmp/a.ini"', 'extra-opts=@'],
  ['check_ipvs_drift --run', 'run-scripts'],
  ['check_vip_conflict --config /etc/keepalived/keepalived.conf --arping /bin/sh', 'arping='],
  ['check_lvs_cluster --call check_lvs_director', 'with --agent'],
  ['check_lvs_cluster --agent /etc/keepalived/keepalived.conf', 'check_lvs_cluster --config'],
  ['check_lvs_cluster --agent --ssh-option ProxyCommand=id', 'ssh-option'],
  ['check_lvs_cluster --relay --on 192.0.2.1', '--relay'],
  ['check_lvs_cluster --agent --rel', 'unknown option'],
  ['check_lvs_cluster --agent --call "check_vip_ping 192.0.2.1"', "not 'check_vip_ping'"],
  ['check_lvs_cluster --agent --call "check_lvs_cluster --agent"', "not 'check_lvs_cluster'"],
  ['check_lvs_cluster --agent --describe --call "check_lvs_director -f /etc/shadow"', 'config=/etc/shadow'],
  ['check_lvs_cluster --agent --with "check_lvs_director -f /etc/shadow"', 'config=/etc/shadow'],
])('it refuses %j', async (line, reason) => {
  await expect(askKey(line)).rejects.toThrow(reason)
})

test('--allow permits exactly one value', async () => {
  expect((await askKey('check_lvs_director --log /var/log/a', 'log=/var/log/a')).argv).toEqual([
    '--log',
    '/var/log/a',
  ])
  await expect(askKey('check_lvs_director --log /var/log/ab', 'log=/var/log/a')).rejects.toThrow(
    'does not allow',
  )
})

test('a request of the agent needs --allow with all its words', async () => {
  const request = (url: string) =>
    `check_lvs_cluster --agent --call 'check_vip_service -I 127.0.0.1 -p 80 -u ${url}'`
  const allowed = 'request=-I 127.0.0.1 -p 80 -u /'
  await askKey(request('/'), allowed)
  await expect(askKey(request('/delete'), allowed)).rejects.toThrow('does not allow')
  await expect(askKey('check_vip_service -I 127.0.0.1 -p 80 -u /', allowed)).rejects.toThrow(
    'only runs the agent',
  )
})

test('a value that looks like --extra-opts stays a value', async () => {
  const { check, argv } = await askKey('check_lvs_director --config-id --extra-opts=@a.ini')
  const probes = probesThat(() => Promise.reject(new Error('a file was read')))
  expect(await loadCall(check, argv, probes)).toMatchObject({
    values: { 'config-id': '--extra-opts=@a.ini', 'extra-opts': [] },
  })
})
