/** The cases that journal.slow.test.ts cannot play: its hosts have neither a syslog daemon nor a new systemd. */
import { expect, test } from 'vitest'
import type { Keepalived } from '../../../../lib/host/keepalived/probe/process.ts'
import { findLogRoute } from '../../../../lib/host/log/probe/log-route.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import type { Gap } from '../../../../lib/plugin/result/gap.ts'
import { within } from '../../../support/deadline.ts'
import { processProbes, type World } from '../../../support/processes.ts'

const running = { parent: { pid: 30 } } as Keepalived
const journald: readonly string[] = ['/dev/log', '/run/systemd/journal/dev-log']
const forwarding: readonly string[] = [...journald, '/run/systemd/journal/syslog']

async function find(sockets: readonly string[], files: World['files'], stdout = '') {
  const gaps: Gap[] = []
  const probes: Probes = {
    ...processProbes({ files }),
    describeFile: async path =>
      sockets.includes(path) ? success({ inode: 1 } as never) : failure('missing', 'no such file'),
    command: async () => success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false }),
    noteGap: gap => gaps.push(gap),
  }
  const route = await within(60, deadline => findLogRoute(running, 'keepalived.service', probes, deadline))
  return [route.journal && 'journal', route.syslog && 'syslog', ...gaps.map(each => each.subject)].filter(
    Boolean,
  )
}

test.each<[string, string, readonly string[], readonly string[]]>([
  ['Storage=none', 'journald forwards', forwarding, ['journal']],
  ['MaxLevelStore=err', 'journald forwards', forwarding, ['journal']],
  ['MaxLevelSyslog=err', 'journald forwards', forwarding, ['syslog']],
  ['MaxLevelStore=err', 'the syslog daemon reads the journal', journald, ['journal', 'syslog']],
  ['MaxLevelSyslog=err', 'the syslog daemon reads the journal', journald, []],
  ['Storage=none', 'journald does not run', ['/dev/log'], []],
])('%s, if %s', async (line, _, sockets, blind) => {
  expect(await find(sockets, { '/etc/systemd/journald.conf': `[Journal]\n${line}\n` })).toEqual(blind)
})

test('a closed drop-in file and filter patterns are not checked', async () => {
  const closed = { '/etc/systemd/journald.conf.d/a.conf': failure('denied', 'permission denied') }
  expect(await find(journald, closed)).toEqual(['the settings of journald'])
  expect(await find(journald, {}, 'LogFilterPatterns=~ARP\n')).toEqual(['a part of the log'])
  expect(await find(journald, {}, 'LogFilterPatterns=\n')).toEqual([])
})

test.each([
  ['keepalived.service.d/a.conf', 'LogFilterPatterns=~ARP', ['a part of the log']],
  ['service.d/a.conf', 'LogFilterPatterns=~ARP', ['a part of the log']],
  ['keepalived.service.d/a.conf', 'Nice=-5', []],
])('systemd is only asked for patterns if a file may have them: %s with %s', async (name, line, gaps) => {
  const files = {
    '/usr/lib/systemd/system/keepalived.service': '[Service]\n',
    [`/etc/systemd/system/${name}`]: `[Service]\n${line}\n`,
  }
  expect(await find(journald, files, 'LogFilterPatterns=~ARP\n')).toEqual(gaps)
})
