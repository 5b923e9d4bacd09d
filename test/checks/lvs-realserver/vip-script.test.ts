import { execFileSync, spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { fixFlaw } from '../../../lib/checks/advice/script-flaw.ts'
import { gatherScript } from '../../../lib/checks/lvs-realserver/vip-script/gather.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { writeVipScript } from '../../cluster/boot/vip-script.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { makeDirectory } from '../../support/temporary.ts'

const good: string = writeVipScript('192.0.2.10')
const ofWindows: string = good.replaceAll('\n', '\r\n')
const gather = (path: string, backup?: string) => gatherScript(path, backup, realProbes, makeManualDeadline())
/** Without an argument, the script changes nothing. */
const runs = (path: string): boolean => `${spawnSync(path).stdout}`.startsWith('Usage')

test.each([
  ['line ends', ofWindows, 0o755],
  ['line ends', `\ufeff${ofWindows}`, 0o755],
  ['line ends', good.replace(' in\n', ' in\r\n'), 0o755],
  ['not executable', good, 0o644],
])('%s: the script does not run, but it does after the printed command', async (reason, text, mode) => {
  using folder = makeDirectory()
  const path: string = folder.write("lvs' real", text, mode)
  const { script } = await gather(path)
  const flaw = script.ok ? script.value.flaw : undefined
  expect([flaw?.reason, runs(path)]).toEqual([reason, false])
  if (flaw !== undefined) execFileSync('sh', ['-c', fixFlaw(flaw, path).command ?? 'false'])
  expect([(await gather(path)).script, runs(path)]).toEqual([{ ok: true, value: {} }, true])
})

test.each([
  ['CR LF in a comment', good.replace('realserver\n', 'realserver\r\n'), undefined],
  ['env', good.replace('/bin/bash', '/usr/bin/env bash'), undefined],
  ['env without its program', good.replace('/bin/bash', '/usr/bin/env no-such-shell'), 'no interpreter'],
  ['a missing shell', good.replace('/bin/bash', '/bin/no-such-shell'), 'no interpreter'],
])('%s', async (_, text, reason) => {
  using folder = makeDirectory()
  const path: string = folder.write('lvs_real', text, 0o755)
  const { script } = await gather(path)
  expect([script.ok && script.value.flaw?.reason, runs(path)]).toEqual([reason, reason === undefined])
})

test('a backup is a file, or a file of the same name in a directory; the facts contain no text of the script', async () => {
  using own = makeDirectory()
  using backups = makeDirectory()
  const path: string = own.write('lvs_real', good, 0o755)
  for (const backup of [backups.write('lvs_real', ofWindows), backups.path]) {
    const facts = await gather(path, backup)
    expect(facts.backups).toMatchObject([{ answer: { value: { verdict: 'line ends' } } }])
    expect(JSON.stringify(facts)).not.toContain('192.0.2.10')
  }
})
