import { describe, expect, test } from 'vitest'
import type { Finding } from '../../../lib/checks/findings.ts'
import { check as config } from '../../../lib/checks/keepalived-config/check.ts'
import { check as director } from '../../../lib/checks/lvs-director/check.ts'
import type { Check } from '../../../lib/checks/runtime/check.ts'
import { check as ping } from '../../../lib/checks/vip-ping/check.ts'
import { runCheck } from '../../../lib/cluster/agent/run-check.ts'
import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import { type Failure, failure } from '../../../lib/host/probes/outcome.ts'
import { state } from '../../../lib/plugin/result/finding.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { Monitor } from '../../cluster/pager/monitor.ts'
import { healthy, reportOf, withReports } from '../../cluster/support.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const stopped = failure('closed', 'it is not running', [fix('Start it again')])
const well = state('OK', 'all is well')

/** What an agent prints and sends, if a check finds this without its door. */
async function ask(check: Check, found: Finding, argv: string[] = [], whyNoHelper: Failure = stopped) {
  const modes: Check['modes'] = [{ ...check.modes[0], gather: async () => ({}), judge: () => found }]
  using deadline = startDeadline(60, new AbortController().signal)
  let output = ''
  const { report } = await runCheck([check.name, ...argv], {
    checks: { [check.name]: async () => ({ ...check, modes }) },
    probes: { ...probesThatAnswer(failure('missing', 'no such file')), whyNoHelper },
    deadline,
    onResult: (_, { stdout }) => {
      output = stdout
    },
  })
  return { output, report, rules: report.problems.map(({ rule }) => rule) }
}

describe('a check whose door fails', () => {
  test.each([
    ['OK', 'UNKNOWN - the privileged helper on this host fails'],
    ['UNKNOWN', 'UNKNOWN - the privileged helper on this host fails'],
    ['WARNING', 'WARNING - its own result'],
    ['CRITICAL', 'CRITICAL - its own result'],
  ] as const)('turns %s into "%s", and names the way out', async (found, line) => {
    const { output, rules } = await ask(director, state(found, 'its own result'))
    expect(output).toMatch(new RegExp(`^LVS DIRECTOR ${line}[^]*it is not running[^]*hint: Start it again`))
    expect(rules).toContain('door-failed')
  })

  test('stays OK if it does not need the privileged helper, or if --state accepts the loss', async () => {
    expect((await ask(config, well)).report.state).toBe('OK')
    expect((await ask(ping, well, ['-H', '192.0.2.10'])).report.state).toBe('OK')
    expect((await ask(director, well, ['--state', 'door-failed=ok'])).report.state).toBe('OK')
  })

  test('needs the privileged helper for a script in a closed directory', async () => {
    expect((await ask(config, { ...well, rule: 'script-unseen' })).rules).toEqual(['door-failed'])
  })

  test('only adds a note if the privileged helper is not meant for the call', async () => {
    const { output } = await ask(
      director,
      well,
      [],
      failure('denied', 'the privileged helper does not allow it'),
    )
    expect(output).toMatch(/^LVS DIRECTOR OK.*\nnote: .*because the privileged helper does not allow it\n$/)
  })

  test('ends no alarm of its host', async () => {
    const { report } = await ask(director, well)
    const blocked = reportOf({ host: 'd2', check: director.name }, 'firewall-refuses', 'it drops adverts', {
      clients: 'nothing yet',
    })
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(withReports(healthy, blocked))).toHaveLength(1)
    const mails: string[] = monitor.settle(withReports(healthy, { ...report, host: 'd2' }))
    expect(mails.join()).toContain('The privileged helper on d2 fails')
    expect(mails.join()).not.toMatch(/RECOVERY|has ended/)
    const { told: notified = [] } = readMemory(monitor.services[0]?.output ?? '') ?? {}
    expect(notified.flatMap(each => [...each.keys()])).toContain('d2\tfirewall-refuses')
  })
})
