import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseCounters } from '../../lib/host/network/parse/counters.ts'
import { builtChecks } from '../integration/monitoring-systems/nagios.ts'
import { need } from '../support/need.ts'
import { makeLargeSite } from './large-site.ts'

need(
  'nrpe',
  'netns',
  'busybox',
  'time',
  'binaries',
)('500 virtual servers with 2,000 real servers', () => {
  test('take less than 400 MB and one connection to each real server, and the answer fits a screen', async () => {
    await using large = await makeLargeSite()
    await large.server.shell('ip route add unreachable 203.0.113.7 table local')
    const program = ['env', 'LVS_CHECKS_CACHE=/run/cache', join(builtChecks, 'lvs-checks')]
    const page = `${large.site}.html`
    const run = (...words: string[]) => large.measure([...program, ...words, '--site', large.site])
    // Without a last known description, a first plan would ask the services of the site file once more.
    await run('check_lvs_cluster', '--configuration')
    const { stdout, megabytes } = await run('status', '-t', '60', '--html', page)
    expect(stdout).toMatch(/^shop is CRITICAL: .*203\.0\.113\.7 /)
    // A passed health check may be older than the failure, so it does not show that the host is running.
    expect(stdout).toContain('next step: Check whether 203.0.113.7 is running')
    // Its neighbours have no agents here. They are asked early, but nothing points to them.
    expect(stdout).not.toContain('fault 2')
    expect(stdout).toContain('499 more services, all well')
    expect(stdout).toContain('the agents of 1999 real servers were not asked')
    expect(stdout.split('\n').length).toBeLessThanOrEqual(24)
    // These agents lack the command for the log, but the page gets all other results.
    expect(readFileSync(page, 'utf8')).toMatch(
      /Test requests succeed.*lvs1<\/span><b>MASTER.*1999 agents not asked/s,
    )
    expect(megabytes).toBeLessThan(400)
    // Eight through each VIP, and one to each real server that answers. `npm run bench` measures the time.
    const counters = parseCounters(await large.server.shell('cat /proc/net/snmp'))
    expect(counters.get('PassiveOpens')).toBe(8 * 500 + 1_999)
  }, 90_000)
})
