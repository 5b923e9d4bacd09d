import { expect, test } from 'vitest'
import { fitHints } from '../../../lib/checks/advice/fit-hints.ts'
import { type Command, daemon, runAfter, runCommand } from '../../../lib/host/findings/action.ts'
import type { KeepalivedManager } from '../../../lib/host/keepalived/probe/manager.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { state } from '../../../lib/plugin/result/finding.ts'

const docker: KeepalivedManager = { isContainer: true, engine: 'docker', id: 'ab'.repeat(32), pid: 7 }
const warning = 'cuts off the clients of the director for a moment'

test.each<[Command, KeepalivedManager, string]>([
  [daemon.reload, { isContainer: true }, `Restart the container of keepalived (this ${warning})`],
  [daemon.start, docker, 'Run: docker start abababababab'],
  [daemon.reload, docker, 'Run: kill -HUP 7'],
  [daemon.reload, { ...docker, isCopied: true }, `Run this, which ${warning}: docker restart abababababab`],
  [daemon.log('-n 20', 'Removing'), docker, 'Run: docker logs --tail 100 abababababab'],
  [
    daemon.start,
    { unit: 'keepalived.service', unstarted: 'disabled' },
    'Run: systemctl enable --now keepalived',
  ],
  [
    daemon.start,
    { unit: 'lb.service', unstarted: 'masked' },
    'Run: systemctl unmask lb && systemctl enable --now lb',
  ],
  [daemon.restart, { ...docker, engine: 'cri' }, `Run this, which ${warning}: crictl stop abababababab`],
  [daemon.start, { ...docker, unit: 'ceph.service' }, 'Run: systemctl start ceph'],
  [daemon.start, { isContainer: true }, 'Start the container of keepalived'],
  [
    ['modprobe ip_vs', daemon.restart],
    { isContainer: true },
    `Run this, then restart the container of keepalived (this ${warning}): modprobe ip_vs`,
  ],
  [daemon.start, { words: ['keepalived', '-f', '/a b'] }, "Run: keepalived -f '/a b'"],
  [daemon.status, docker, 'Run: docker ps -a --filter id=abababababab'],
  [daemon.inFiles('ls -l /opt/alive'), docker, 'Run: nsenter -t 7 -m -r ls -l /opt/alive'],
  [daemon.inFiles('ls -l /opt/alive'), { isContainer: true }, 'Run, in the container: ls -l /opt/alive'],
  [daemon.search('grep -r alive'), { ...docker, folder: '/srv/lvs' }, 'Run: grep -r alive /srv/lvs'],
  [daemon.lint, { ...docker, config: '/srv/k.conf' }, 'Run: check_keepalived_config /srv/k.conf'],
  [daemon.log('', 'web1'), { unit: 'keepalived@a.service' }, 'Run: journalctl -u keepalived@a -g web1'],
  ['chmod a+r /etc/systemd/journald.conf', docker, 'Run: chmod a+r /etc/systemd/journald.conf'],
  ['systemctl start haproxy', docker, 'Run: systemctl start haproxy'],
])('writes a command that works (%#)', (command, manager, expected) => {
  const finding = state('CRITICAL', 'a problem', { actions: [runCommand(command)] })
  expect(formatHint(fitHints(finding, manager).actions)).toBe(expected)
})

test('words take the place of a command for an unknown container', () => {
  const finding = state('CRITICAL', 'a problem', { actions: [runAfter('Fix it, then', daemon.start)] })
  expect(formatHint(finding.actions)).toBe('Fix it, then run: systemctl start keepalived')
  expect(formatHint(fitHints(finding, { isContainer: true }).actions)).toBe(
    'Fix it, then start the container of keepalived',
  )
})

test('JSON has the command, but not the intent', () => {
  expect(JSON.stringify(runAfter('Then', daemon.reload))).toBe(
    '{"kind":"fix","text":"Then run","command":"systemctl reload keepalived"}',
  )
})
