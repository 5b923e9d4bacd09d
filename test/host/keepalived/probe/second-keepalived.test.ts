import { describe, expect, test } from 'vitest'
import { findKeepalived } from '../../../../lib/host/keepalived/probe/find.ts'
import { findOtherKeepaliveds, readLaunch } from '../../../../lib/host/keepalived/probe/second-keepalived.ts'
import { parseStarter } from '../../../../lib/host/system/parse/cgroup.ts'
import { type Made, processProbes } from '../../../support/processes.ts'

const own: Made = { words: ['keepalived', '--dont-fork'] }
const child = (parent: number): Made => ({ parent, words: ['keepalived'] })

async function othersOf(processes: Readonly<Record<number, Made>>): Promise<number[]> {
  const probes = processProbes({
    processes: { 1: { parent: 0, name: 'systemd', words: ['init'] }, 29: own, 30: child(29), ...processes },
    files: { '/run/keepalived.pid': '29' },
  })
  const found = await findKeepalived({}, probes)
  if (!found.ok || found.value.running === undefined) throw new Error(JSON.stringify(found))
  return (await findOtherKeepaliveds(found.value.running, probes)).map(({ process }) => process.pid)
}

test.each<[string, Readonly<Record<number, Made>>, number[]]>([
  ['one keepalived', {}, []],
  ['another one with its own children', { 40: own, 41: child(40) }, [40]],
  ['in another network namespace', { 40: { ...own, network: 2 } }, []],
  ['in a container with the network of this host', { 40: { ...own, depth: 2 } }, [40]],
  ['it only tests a configuration', { 40: { words: ['keepalived', '-t'] } }, []],
  ['one only runs VRRP, the other one only checkers', { 29: only('-P'), 40: only('-C') }, []],
  ['both only run VRRP', { 29: only('-P'), 40: only('-P') }, [40]],
])('%s', async (_, processes, expected) => {
  expect(await othersOf(processes)).toEqual(expected)
})

function only(option: string): Made {
  return { words: ['keepalived', option] }
}

describe('who started a process', () => {
  test.each([
    ['0::/system.slice/keepalived.service\n', 'keepalived.service'],
    ['12:pids:/x.service\n1:name=systemd:/system.slice/keepalived.service\n0::/\n', 'keepalived.service'],
    ['0::/user.slice/user-0.slice/session-3.scope\n', 'hand'],
    ['0::/user.slice/user-1000.slice/user@1000.service/app.slice/x.scope\n', 'hand'],
    ['0::/system.slice/docker-0f.scope\n', 'docker-0f.scope'],
    ['9:name=systemd:/\n0::/\n', undefined],
    ['', undefined],
  ])('%j', (text, expected) => {
    expect(parseStarter(text)).toBe(expected)
  })

  test('a long command is shortened', async () => {
    const words = ['keepalived', '-f', `/${'x'.repeat(200)}`]
    const probes = processProbes({
      processes: { 40: { words } },
      files: { '/proc/40/cgroup': '0::/system.slice/cron.service' },
    })
    const launch = await readLaunch(
      { pid: 40, parent: 1, name: 'keepalived', state: 'S', started: 7 },
      probes,
    )
    expect(launch).toMatchObject({ pid: 40, started: 7, startedBy: 'cron.service' })
    expect(launch.command.length).toBeLessThanOrEqual(100)
  })
})
