import { existsSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findRefusal } from '../../../../lib/checks/shared/loaded-config/last-load.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { makeHost } from '../../../support/hosts/namespaces.ts'
import { isBound } from '../../../support/lan.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'
import { logOf, startKeepalived, untilBound } from '../../../support/vrrp.ts'
import { add, type Change, chain, configOf, predict, replace, vip } from './support.ts'

type Result = 'fatal' | 'refused' | 'made again' | 'kept'

const usual = chain(replace(/virtual_server .*/s, ''), add('instance', 'version 3\nadvert_int 0.1'))
const withTest = add('global', 'reload_check_config /run/test.log')
const secondInstance =
  'vrrp_instance B {\ninterface eth0\nvirtual_router_id 51\nvirtual_ipaddress {\n192.0.2.11\n}\n}'

/** Sends SIGHUP, and reads in the log what keepalived does. */
async function observe(host: Host, config: string): Promise<Result> {
  const before = logOf(host).length
  writeFileSync(host.path('/etc/keepalived/keepalived.conf'), config)
  await host.shell('kill -HUP $(cat /run/keepalived.pid)')
  return until(
    'the end of the reload',
    () => {
      const log = logOf(host).slice(before)
      if (!existsSync(host.path('/run/keepalived.pid'))) return 'fatal'
      if (/Cannot change|failed validation/.test(log)) return 'refused'
      if (!log.includes('Reload complete') || /permanent error|died/.test(log)) return undefined
      return log.includes('sent 0 priority') ? 'made again' : 'kept'
    },
    30,
  )
}

need('netns', 'keepalived')('keepalived does what the plan says', () => {
  test.concurrent.each<[string, Result, Change, Change?]>([
    ['a new name', 'kept', replace('WEB', 'SHOP')],
    [
      'settings for the start',
      'kept',
      chain(add('global', 'vrrp_startup_delay 60'), add('instance', 'state BACKUP')),
    ],
    [
      'the usual name of a table',
      'kept',
      replace('nftables', 'nftables keepalived'),
      add('global', 'nftables'),
    ],
    ['another virtual_router_id', 'made again', replace('_id 51', '_id 52')],
    ['a VMAC', 'made again', add('instance', 'use_vmac')],
    ['instance', 'refused', add('top', 'instance b')],
    ['nftables', 'refused', add('global', 'nftables')],
    ['an unknown keyword with the test', 'refused', add('instance', 'nopremt'), withTest],
    [
      'a script without security',
      'refused',
      chain(add('instance', 'notify /usr/bin/true'), replace('enable_script_security', '')),
      withTest,
    ],
    ['the test with an unknown keyword', 'fatal', withTest, add('instance', 'nopremt')],
    ['a missing value', 'fatal', replace('priority 150', 'priority')],
    ['a missing interface', 'fatal', replace('eth0', 'eth9')],
    ['the same VRID twice', 'fatal', add('top', secondInstance)],
  ])('%s: %s', { timeout: 90_000 }, async (_, expected, change, more = each => each) => {
    const loaded = chain(usual, more)
    const [{ changes = [], vips = [] } = {}] = await predict({ d1: change }, { loaded })
    const predicted = changes.find(({ effect }) => /fatal|refused|made again/.test(effect))?.effect ?? 'kept'

    await using host = await makeHost('d1')
    await host.shell(
      'ip link add eth0 type veth peer name far; ip link set far up; ip link set eth0 up; ip address add 192.0.2.2/24 dev eth0',
    )
    await startKeepalived(host, loaded(configOf('d1')))
    await untilBound(true, [vip], host)
    const observed = await observe(host, change(loaded(configOf('d1'))))
    expect({ predicted, observed }).toEqual({ predicted: expected, observed: expected })

    const lines = logOf(host)
      .split('\n')
      .map(
        line =>
          ({
            source: 'keepalived',
            text: line.replace(/^.*?\]: /, ''),
            time: 1,
            pid: 1,
            priority: 6,
          }) as const,
      )
    expect(findRefusal(lines, 0) !== undefined).toBe(observed === 'refused')
    // After a fatal reload, too.
    if (vips[0]?.doubt === undefined && observed !== 'made again') expect(await isBound(host, vip)).toBe(true)
  })
})
