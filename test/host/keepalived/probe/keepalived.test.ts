import { describe, expect, test } from 'vitest'
import { findKeepalived } from '../../../../lib/host/keepalived/probe/find.ts'
import type { KeepalivedRequest } from '../../../../lib/host/keepalived/probe/owner.ts'
import { type Keepalived, processOf } from '../../../../lib/host/keepalived/probe/process.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { type Made, processProbes, type World } from '../../../support/processes.ts'

const init: Made = { parent: 0, name: 'systemd', words: ['/sbin/init'] }
const parent: Made = { parent: 1, words: ['/usr/sbin/keepalived', '--dont-fork'] }
const child: Made = { parent: 29, words: ['/usr/sbin/keepalived', '--dont-fork'] }
const family = { 1: init, 29: parent, 30: child, 31: child }
const pidFiles = { '/run/keepalived.pid': '29\n', '/run/checkers.pid': '30\n', '/run/vrrp.pid': '31\n' }

const look = (world: World, request: KeepalivedRequest = {}) => findKeepalived(request, processProbes(world))

async function findIn(world: World, request: KeepalivedRequest = {}): Promise<Keepalived> {
  const outcome = await look(world, request)
  if (!outcome.ok || outcome.value.running === undefined) throw new Error(JSON.stringify(outcome))
  return outcome.value.running
}

const shape = ({ parent: { pid }, children, from }: Keepalived) => ({
  pid,
  from,
  children: children.map(each => `${each.pid} ${each.role}`),
})

describe('found with pid files', () => {
  const whole = { pid: 29, children: ['30 checkers', '31 vrrp'] }

  test.each<[string, World, string]>([
    ['in /run', { processes: family, files: pidFiles }, '/run/keepalived.pid'],
    [
      'with use_pid_dir',
      {
        processes: family,
        files: {
          '/run/keepalived/keepalived.pid': '29',
          '/run/keepalived/checkers.pid': '30',
          '/run/keepalived/vrrp.pid': '31',
        },
      },
      '/run/keepalived/keepalived.pid',
    ],
    [
      'with a kernel that does not list children',
      { processes: family, files: pidFiles, noChildren: true },
      '/run/keepalived.pid',
    ],
  ])('%s', async (_, world, from) => {
    expect(shape(await findIn(world))).toEqual({ ...whole, from })
  })

  test('with net_namespace', async () => {
    const folder = '/run/keepalived/red'
    const files = { [`${folder}/keepalived.pid`]: '29', [`${folder}/vrrp.pid`]: '31' }
    const found = await findIn({ processes: family, files }, { namespace: 'red' })
    expect(shape(found)).toMatchObject({
      from: `${folder}/keepalived.pid`,
      children: ['30 undefined', '31 vrrp'],
    })
  })

  test('the pid files of the command line show the roles of the children', async () => {
    const words = ['keepalived', '-p', '/run/p', '-r', '/run/v', '-c', '/run/c']
    const processes = { ...family, 29: { ...parent, words } }
    const found = await findIn({ processes, files: { '/run/v': '31', '/run/c': '30' } })
    expect(shape(found)).toEqual({ ...whole, from: '/proc' })
  })

  test('with `instance`, which is part of their names', async () => {
    const files = { '/run/keepalived/vrrp_web.pid': '31', '/run/keepalived/checkers_web.pid': '30' }
    expect(shape(await findIn({ processes: family, files }))).toEqual({ ...whole, from: '/proc' })
  })

  test('--pid-file of a child finds its parent', async () => {
    const world = { processes: family, files: { ...pidFiles, '/run/c': '30' } }
    const found = await findIn(world, { pidFile: '/run/c' })
    expect(shape(found)).toEqual({ ...whole, from: '/run/c' })
    expect(found.named).toBe(30)
  })

  test('a restarted child has the role of its new pid file', async () => {
    const processes = { 1: init, 29: parent, 31: child, 77: child }
    const found = await findIn({ processes, files: { ...pidFiles, '/run/checkers.pid': '77' } })
    expect(processOf(found, 'checkers').pid).toBe(77)
    expect(processOf(found, 'bfd').pid).toBe(29)
  })
})

describe('found by searching the processes', () => {
  test('other programs with a similar name are ignored', async () => {
    const processes = {
      1: init,
      5: { words: ['/bin/sh', '/etc/init.d/keepalived', 'restart'] },
      6: { name: 'keepalived_expo', words: ['keepalived_exporter'] },
      7: { words: ['keepalived', '-t'] },
      8: { state: 'Z' },
      9: { words: ['keepalived'], user: 1000 },
    }
    expect(await look({ processes })).toEqual(
      success({ running: undefined, leftBehind: undefined, elsewhere: [] }),
    )
  })

  test('its processes may have other names', async () => {
    const named = { ...family, 29: { ...parent, name: 'lb' }, 30: { ...child, name: 'lb_c' } }
    expect(shape(await findIn({ processes: named })).pid).toBe(29)
    expect(shape(await findIn({ processes: named })).children).toHaveLength(2)
  })

  test('the configuration selects one of two', async () => {
    const words = ['keepalived', '-f', '/etc/lvs.conf']
    const processes = { ...family, 40: { words }, 41: { parent: 40, words } }
    expect(shape(await findIn({ processes })).pid).toBe(29)
    expect(shape(await findIn({ processes }, { config: '/etc/lvs.conf' })).pid).toBe(40)
  })

  test('a second one with the same configuration is reported', async () => {
    const processes = { ...family, 40: { words: ['keepalived'] } }
    expect((await findIn({ processes })).others).toEqual([40])
  })
})

describe('in another network namespace', () => {
  const away = { network: 2 }
  const contained = {
    1: init,
    29: { ...parent, ...away, depth: 2 },
    30: { ...child, ...away, depth: 2 },
  }

  test('one in a container is not ours, but is reported', async () => {
    expect(await look({ processes: contained })).toEqual(
      success({ running: undefined, leftBehind: undefined, elsewhere: [29] }),
    )
  })
  test('it is ours if the configuration has net_namespace', async () => {
    expect((await findIn({ processes: contained }, { namespace: 'red' })).network).toBe('other')
  })
  test('it is ours if its pid file is in the usual place', async () => {
    const processes = { 1: init, 29: { ...parent, ...away } }
    const found = await findIn({ processes, files: { '/run/keepalived.pid': '29' } })
    expect(found).toMatchObject({ network: 'other', contained: false })
  })
  test('one in our own namespace comes first', async () => {
    const processes = { 1: init, 29: { ...parent, ...away }, 50: parent }
    const found = await findIn({ processes, files: { '/run/keepalived.pid': '29' } })
    expect(found).toMatchObject({ parent: { pid: 50 }, network: 'same' })
  })
  test('a container in our network namespace is ours', async () => {
    const processes = { 1: init, 29: { ...parent, depth: 2 } }
    expect(await findIn({ processes })).toMatchObject({ network: 'same', contained: true })
  })
})

describe('not running', () => {
  test('a stale pid file is reported', async () => {
    expect(await look({ processes: { 1: init }, files: pidFiles })).toEqual(
      success({
        running: undefined,
        leftBehind: { file: '/run/keepalived.pid', pid: 29 },
        elsewhere: [],
      }),
    )
  })
  test('another program has the process id now', async () => {
    const processes = { 1: init, 29: { name: 'bash', words: ['bash'] } }
    expect(await look({ processes, files: pidFiles })).toMatchObject({
      value: { running: undefined, leftBehind: { pid: 29 } },
    })
  })
  test('the file of --pid-file is missing', async () => {
    expect(await look({ processes: family }, { pidFile: '/run/x' })).toMatchObject({
      value: { running: undefined },
    })
  })
  test('a file of --pid-file without a process id is a failure', async () => {
    const outcome = await look({ processes: family, files: { '/run/x': 'x' } }, { pidFile: '/run/x' })
    expect(outcome).toMatchObject({ ok: false, kind: 'malformed' })
  })
  test('unknown if /proc hides the processes of other users', async () => {
    const files = { ...pidFiles, '/proc/mounts': 'proc /proc proc rw,hidepid=invisible 0 0\n' }
    expect(await look({ files })).toMatchObject({
      ok: false,
      kind: 'denied',
      text: expect.stringContaining('hidepid'),
    })
    const refused = failure('denied', 'no')
    expect(await look({ files: { ...files, '/proc/1/stat': refused } })).toMatchObject({
      ok: false,
      kind: 'denied',
    })
  })
  test('unknown without /proc', async () => {
    expect(await look({})).toMatchObject({ ok: false, kind: 'missing' })
  })
})

describe('a process that ends during the search', () => {
  const mounts = '28 1 254:0 / / rw - ext4 /dev/vda rw\n'
  const files = Object.fromEntries(['self', 20, 29].map(pid => [`/proc/${pid}/mountinfo`, mounts]))

  /** The result, and whether the search was long enough to notice the end. */
  async function searchUntil(world: World, pid: number, reads: number) {
    const living = processProbes(world)
    let left = reads
    const isGone = (path: string) => path.startsWith(`/proc/${pid}/`) && left-- <= 0
    const gone = failure('missing', 'no such process')
    const probes: Probes = {
      ...living,
      readFile: async (path, limit) => (isGone(path) ? gone : living.readFile(path, limit)),
      describeFile: async path => (isGone(path) ? gone : living.describeFile(path)),
    }
    return { found: await findKeepalived({}, probes), isNoticed: left < 0 }
  }
  const steps = Array.from({ length: 20 }, (_, at) => at)

  test('a second keepalived that finds the first one and ends is not reported', async () => {
    const world = { processes: { ...family, 20: parent }, files }
    const all = await Promise.all(steps.map(reads => searchUntil(world, 20, reads)))
    expect(all.at(-1)?.isNoticed).toBe(false)
    for (const { found } of all.filter(({ isNoticed }) => isNoticed))
      expect(found).toMatchObject({ value: { running: { parent: { pid: 29 }, others: [] } } })
  })

  test('keepalived itself does not seem to be in a container', async () => {
    const world = { processes: family, files: { ...files, ...pidFiles } }
    for (const reads of steps) {
      const { found } = await searchUntil(world, 29, reads)
      expect(found.ok && found.value.running?.parent.pid === 29 && found.value.running.contained).toBe(false)
    }
  })
})
