import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type LogProbes, readLog } from '../../../../lib/host/log/probe/log.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { writeJournal } from '../../../support/journald.ts'
import { need } from '../../../support/need.ts'
import { minute, request } from './log-request.ts'

const texts = async (reading: ReturnType<typeof readLog>) => {
  const outcome = await reading
  return outcome.ok ? outcome.value.lines.map(({ text }) => text) : outcome
}

need('journald', 'setpriv')('a journal written by journald', () => {
  let journal: ReturnType<typeof writeJournal>
  const nobody = ['--reuid=65534', '--regid=65534', '--clear-groups']

  beforeAll(() => {
    journal = writeJournal([
      { identifier: 'cron', text: 'a line of another program' },
      { identifier: 'Keepalived', text: 'Starting Keepalived v2.2.7 (01/16,2022)' },
      { identifier: 'Keepalived_vrrp', text: '(VI_1) Entering BACKUP STATE (init)' },
      { identifier: 'Keepalived_vrrp', text: 'Unable to do it \u001b[31m', priority: 'daemon.err' },
      { identifier: 'Keepalived_healthcheckers', text: 'x'.repeat(3000) },
      { identifier: 'Keepalived_vrrp', text: '(VI_1) Entering MASTER STATE' },
    ])
  })
  afterAll(() => journal[Symbol.dispose]())

  const ask = (probes: LogProbes = realProbes) =>
    within(20, until =>
      readLog({ since: Date.now() - 5 * minute, kernel: false, journal: journal.path }, probes, until),
    )

  test('is read: only lines of keepalived, oldest first, with their priorities', async () => {
    expect(await ask()).toMatchObject({
      ok: true,
      value: {
        knowsKeepalived: true,
        lines: [
          { text: 'Starting Keepalived v2.2.7 (01/16,2022)', priority: 6, source: 'keepalived' },
          { text: '(VI_1) Entering BACKUP STATE (init)' },
          { text: 'Unable to do it \u001b[31m', priority: 3 },
          { text: 'x'.repeat(2000) },
          { text: '(VI_1) Entering MASTER STATE' },
        ],
      },
    })
    expect((await texts(ask())) as string[]).toHaveLength(5)
  })

  test('is searched for the states behind a flood', async () => {
    const states = ['Starting Keepalived v2.2.7', 'VRRP_Script(chk) timed_out']
    const flood = { text: 'Track script chk is already running', times: 2_050 }
    const lines = [...states.map(text => ({ text })), flood, { text: 'the last line' }]
    using long = writeJournal(lines.map(each => ({ identifier: 'Keepalived_vrrp', ...each })))
    const lastRun = { pids: [], since: 0, isSearched: true }
    const found = await texts(
      within(60, until =>
        readLog({ since: 0, kernel: false, journal: long.path, lastRun }, realProbes, until),
      ),
    )
    expect(found).toEqual([...states, ...Array(1_999).fill(flood.text), 'the last line'])
  })

  test('is denied for the user nobody', async () => {
    const asNobody: LogProbes = {
      ...realProbes,
      command: (program, argv, until) => realProbes.command('setpriv', [...nobody, program, ...argv], until),
    }
    expect(await ask(asNobody)).toMatchObject({ ok: false, kind: 'denied' })
  })

  test('a missing directory is a failure', async () => {
    const outcome = await within(5, until =>
      readLog({ ...request, journal: join(journal.path, 'none') }, realProbes, until),
    )
    expect(outcome).toMatchObject({ ok: false })
  })
})
