import { expect, test } from 'vitest'
import type { KeepalivedManager } from '../../../../lib/host/keepalived/probe/manager.ts'
import { readLogOf } from '../../../../lib/host/log/probe/keepalived-log.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'
import { deafProbes } from '../../../support/probes.ts'

const id = 'ab'.repeat(32)
const printed = 'Sun Dec 27 13:00:00 2026: (VI_1) Entering MASTER STATE'
const missing = failure('missing', 'no such file')

/** Where the log was found, or why not. The journal has a line only for `match`. */
async function find(manager: KeepalivedManager, files: readonly string[], match = ''): Promise<string> {
  const entry = { MESSAGE: printed, SYSLOG_IDENTIFIER: 'ceph-a', __REALTIME_TIMESTAMP: '1798376400000000' }
  const probes: Probes = {
    ...deafProbes,
    readFile: async () => missing,
    readFileEnd: async path =>
      files.includes(path)
        ? success({ bytes: Buffer.from(`${printed}\n`), offset: 0, modified: 0 })
        : missing,
    listDirectory: async folder => {
      const below = files.filter(path => path.startsWith(`${folder}/`))
      return success([...new Set(below.map(path => path.slice(folder.length + 1).split('/')[0] ?? ''))])
    },
    command: async (_, argv) => {
      const stdout = argv.includes(match) ? `${JSON.stringify(entry)}\n` : ''
      return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
    },
  }
  const deadline = startDeadline(60, new AbortController().signal)
  const owner = { running: undefined, manager: { isContainer: true as const, ...manager } }
  const log = await readLogOf(owner, { since: 0, kernel: false }, probes, deadline)
  deadline.stop()
  return log.ok ? log.value.from : log.text
}

test('Docker writes a file, or to the journal', async () => {
  const file = `/var/lib/docker/containers/${id}/${id}-json.log`
  expect(await find({ engine: 'docker', id }, [file])).toBe(file)
  expect(await find({ engine: 'docker', id }, [], `CONTAINER_ID_FULL=${id}`)).toBe('the journal')
})

test('the unit of cephadm logs the output', async () => {
  expect(await find({ unit: 'ceph.service' }, [], '_SYSTEMD_UNIT=ceph.service')).toBe('the journal')
})

test('a pod has several containers, and each has several runs', async () => {
  const pod = '/var/log/pods/infra_keepalived-m1_12'
  const files = ['a-monitor/0', 'keepalived/9', 'keepalived/10'].map(name => `${pod}/${name}.log`)
  const link = `/var/log/containers/keepalived-m1_infra_keepalived-${id}.log`
  expect(await find({ engine: 'cri', id, pod: '12' }, [...files, link])).toBe(`${pod}/keepalived/10.log`)
})

test('a closed journal comes before a closed file, because the container may log there', async () => {
  const probes: Probes = {
    ...deafProbes,
    readFileEnd: async path => failure('denied', `cannot read '${path}'`),
    command: async () => {
      const stderr = 'No journal files were opened due to insufficient permissions.\n'
      return success({ exitCode: 1, signal: undefined, stdout: '', stderr, cut: false })
    },
  }
  const deadline = startDeadline(60, new AbortController().signal)
  const owner = { running: undefined, manager: { isContainer: true, engine: 'podman', id } as const }
  const log = await readLogOf(owner, { since: 0, kernel: false }, probes, deadline)
  deadline.stop()
  expect(log).toMatchObject({ kind: 'denied', text: expect.stringContaining('the journal') })
})

test('the log of the host does not count', async () => {
  expect(
    await find({ engine: 'podman', id }, ['/var/log/keepalived.log'], 'SYSLOG_IDENTIFIER=Keepalived'),
  ).toBe('cannot find the log of the container of keepalived')
})
