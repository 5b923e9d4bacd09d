import { expect, test } from 'vitest'
import { describeReason } from '../../../lib/cluster/commands/status/output/data.ts'
import type { HostView } from '../../../lib/cluster/wire/answer.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import { explainAll } from '../../cluster/diagnose.ts'
import { reportOf } from '../../cluster/support.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { logOf, startKeepalived, untilBound } from '../../support/vrrp.ts'

const track = (line: string) => `track_script {\n${line}\n}`

/** The lines of each instance, and why its VIP stays on d1 after the scripts have begun to fail there. Without a reason it moves. */
const instances: readonly (readonly [name: string, lines: string, reason?: string])[] = [
  ['ENOUGH', track('chk weight -51')],
  ['EQUAL', track('chk weight -50'), 'weight'],
  ['POSITIVE', track('chk weight 50'), 'weight'],
  ['PATIENT', `nopreempt\n${track('chk weight -60')}`, 'nopreempt'],
  ['PATIENT_FAULT', `nopreempt\n${track('chk')}`],
  ['DELAYED', `preempt_delay 900\n${track('chk weight -60')}`, 'preempt-delay'],
  ['SLOW', track('slow'), 'not-yet'],
  ['MISSING', track('missing'), 'not-run'],
  ['FILE', 'track_file {\nflag\n}', 'weight'],
  ['BOTH', track('never weight -60'), 'standby-fails-too'],
  ['GROUPED', track('chk weight -60'), 'ignored'],
  ['GROUPED_2', '', 'ignored'],
  ['WEIGHTED', track('chk weight -60'), 'group-member'],
  ['WEIGHTED_2', '', 'group-member'],
  ['LEFT_BEHIND', '', 'no-sync-group'],
  // These have followed the advice.
  ['POSITIVE_FIXED', track('chk weight 60')],
  ['PATIENT_FIXED', `nopreempt\n${track('heavy weight 0')}`],
  ['DELAYED_FIXED', `preempt_delay 900\n${track('heavy weight 0')}`],
  ['FILE_FIXED', 'track_file {\nflag weight 0\n}'],
  ['GROUPED_FIXED', track('heavy weight 0')],
  ['GROUPED_FIXED_2', ''],
  ['MOVED', ''],
  ['MOVED_2', ''],
  ['WEIGHTED_FIXED', track('heavy')],
  ['WEIGHTED_FIXED_2', ''],
  ['OWNER_FIXED', track('heavy weight 0')],
]
const vipOf = (at: number) => `192.0.2.${200 + at}`
const vips = instances.map((_, at) => vipOf(at))

const script = (name: string, command: string, more = '') =>
  `vrrp_script ${name} {\nscript "${command}"\ninterval 2\ntimeout 60\n${more}\n}\n`

const group = (name: string, more = '') =>
  `vrrp_sync_group G_${name} {\ngroup {\n${name}\n${name}_2\n}\n${more}\n}\n`

const configOf = (priority: number) => `global_defs {\nenable_script_security\nscript_user nobody\n}
${script('chk', '/usr/bin/test ! -e /run/dead')}${script('slow', '/usr/bin/test ! -e /run/dead', 'fall 500')}
${script('missing', '/usr/bin/missing')}${script('never', '/usr/bin/false')}
track_file flag {\nfile /run/dead\nweight -10\n}
${script('heavy', '/usr/bin/test ! -e /run/dead', 'weight -60')}
${group('GROUPED')}${group('GROUPED_FIXED')}${group('MOVED', track('heavy'))}
${group('WEIGHTED', 'sync_group_tracking_weight')}${group('WEIGHTED_FIXED', `sync_group_tracking_weight\n${track('heavy')}`)}
${instances
  .map(
    ([name, lines], at) =>
      `vrrp_instance ${name} {\ninterface eth0\nvirtual_router_id ${at + 1}\npriority ${name === 'OWNER_FIXED' && priority === 150 ? 255 : priority}\nvirtual_ipaddress {\n${vipOf(at)}\n}\n${lines}\n}\n`,
  )
  .join('')}`

async function askAgent(host: Host): Promise<HostView> {
  const { stdout } = await host.check('check_lvs_cluster', ['--agent', '--call', 'check_lvs_director'])
  return { ...readAnswer(stdout)?.view, host: host.name }
}

/** The reason that the diagnosis gives if nothing listens behind this VIP. */
function findReason(vip: string, views: readonly HostView[]): string | undefined {
  const key = `TCP ${vip}:80`
  const directors = views.map(({ host }) => ({ name: host, addresses: [] }))
  const layout = {
    name: 'shop',
    directors,
    realServers: [],
    vips,
    services: [{ key, vip, port: 80, servers: [] }],
  }
  const dead = {
    about: { vips: [vip], services: [key] },
    clients: 'all fail',
    values: { role: 'holder' },
  } as const
  const reports = [
    reportOf({ host: vip, check: 'check_vip_service', port: 80 }, 'refused', 'refused', {
      clients: 'all fail',
    }),
    reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'service-down', 'nothing listens', dead),
  ]
  const { reason } = explainAll({ layout, began: 0, ended: 0, reports, views })[0]?.details.stay ?? {}
  return reason && describeReason(reason).kind
}

need(...sceneNeeds)('the elections of a real keepalived', () => {
  test('exactly those VIPs stay for which the agents show a reason', async () => {
    await using lan = await makeLan()
    const { d1, d2 } = lan
    await startKeepalived(d1, configOf(150))
    await untilBound(true, vips, d1)
    await startKeepalived(d2, configOf(100))
    await until('the scripts of d2', () => logOf(d2).includes('VRRP_Script(chk) succeeded') || undefined)
    await d1.shell('echo 1 > /run/dead')
    await untilBound(
      false,
      vips.filter((_, at) => instances[at]?.[2] === undefined),
      d1,
    )
    const listReasons = async () => {
      const views = await Promise.all([d1, d2].map(askAgent))
      return instances.map(([name], at) => [name, findReason(vipOf(at), views)])
    }
    await expect
      .poll(listReasons, { timeout: 40_000 })
      .toEqual(instances.map(([name, , reason]) => [name, reason]))
  })
})
