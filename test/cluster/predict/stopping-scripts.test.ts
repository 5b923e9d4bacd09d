import { expect, test } from 'vitest'
import { gatherConfig } from '../../../lib/checks/keepalived-config/gather.ts'
import { judgeConfig } from '../../../lib/checks/keepalived-config/judge.ts'
import { type ConfigGiven, configOptions } from '../../../lib/checks/keepalived-config/options.ts'
import type { Finding } from '../../../lib/cluster/rules/findings.ts'
import { writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { summarize } from '../../../lib/cluster/wire/summarize.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { defaultsOf } from '../../../lib/plugin/options/assign.ts'
import { statementsOf } from '../../../lib/plugin/result/finding.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'
import { askWhatIf } from '../../lab/runner/answers.ts'
import { configFiles, mainPath, probesOf } from '../../support/keepalived-config.ts'
import { Views } from '../agreement/views.ts'
import { instance, pair } from '../lvs-failover/cluster.ts'
import { lookAt } from '../saved-snapshots.ts'

const path: string = '/etc/keepalived/watch.sh'
const stop: string = 'systemctl stop keepalived'

/** A pair whose script has too small a weight. */
async function see(
  command: string,
  { line = path, user = 'root', mode = 0o755, isTested = false } = {},
): Promise<{ config: Finding; look: Snapshot; answer: string }> {
  const write = (priority: number): string =>
    `vrrp_script chk {\nscript "${line}"\nuser ${user}\ninterval 5\nweight 2\n}\n${instance(priority, 'track_script {\nchk\n}')}`
  const probes = probesOf({
    configs: {
      [mainPath]: success(configFiles(write(150))),
      '/peer.conf': success(configFiles(write(100), { path: '/peer.conf' })),
    },
    files: { [path]: { mode, firstLine: '#!/bin/sh\n' } },
    contents: { [path]: success(`#!/bin/sh\npgrep -x haproxy || ${command}\n`) },
  })
  const options = { ...defaultsOf(configOptions), peer: '/peer.conf' } as ConfigGiven
  const config: Finding = judgeConfig(await gatherConfig(options, probes, {} as Deadline), options)
  const report = {
    ...summarize(config),
    host: '',
    check: 'check_keepalived_config',
    target: '',
    state: 'OK',
    problems: [],
  } as const
  const snapshot: Snapshot = {
    ...(await lookAt(pair(write, { reports: [report] }, { reports: [report] }))),
    failoverTested: isTested ? ['192.0.2.10'] : [],
  }
  return {
    config,
    look: snapshot,
    answer: await askWhatIf(writeSavedSnapshot({ snapshot }), ['--fail', 'lvs1:chk']),
  }
}

const listRules = (finding: Finding): unknown[] => statementsOf(finding).map(({ rule }) => rule)

test('a script that stops keepalived moves a tested VIP, and no view blames its weight', async () => {
  const { config, look, answer } = await see(stop, { isTested: true })
  expect(answer).toMatch(/^safe: .*the script stops keepalived: 192.0.2.10 moves to lvs2.* up to 5\.6 s/)
  expect(answer).toContain('not seen: whether chk stops keepalived at each failure')
  const views = new Views(look)
  expect([views.failover?.state, views.check().state, views.check('redundancy').state]).toEqual([
    'OK',
    'OK',
    'OK',
  ])
  expect(listRules(config)).not.toContain('pair-weight')
})

test.each([
  [stop, 'root', /^cannot tell.*failover-tested/s],
  ['killall -9 keepalived', 'root', /^cannot tell/],
  [`{ ${stop}; systemctl start keepalived; }`, 'root', /^cannot tell/],
  [`sudo ${stop}`, 'nobody', /^cannot tell/],
  [stop, 'nobody', /^not safe.*stays/],
])('%s as %s may leave the VIP there', async (command, user, verdict) => {
  expect((await see(command, { user })).answer).toMatch(verdict)
})

test('for an unread script, the answer names its assumption', async () => {
  expect((await see(stop, { mode: 0o700 })).answer).toMatch(
    /^not safe.*not seen: whether chk stops keepalived itself/s,
  )
})

test('a plain test with too small a weight is not safe', async () => {
  const { config, answer } = await see('', { line: '/usr/bin/killall -0 haproxy' })
  expect(answer).toMatch(/^not safe.*stays/)
  expect(answer).not.toContain('stops keepalived')
  expect(listRules(config)).toContain('pair-weight')
})
