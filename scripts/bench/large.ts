/** `lvs-checks status` with 500 virtual and 2,000 real servers, beside the last release. */
import { join } from 'node:path'
import { type LargeSite, makeLargeSite } from '../../test/cluster/large-site.ts'
import { builtChecks } from '../../test/integration/monitoring-systems/nagios.ts'
import type { Measured } from '../../test/support/measure.ts'
import { describeMissing } from '../../test/support/requirements.ts'
import { makeReleaseLayer, release } from './release.ts'
import { type Case, drop, summarize } from './status.ts'
import type { Timing } from './status-report.ts'

const healthy: Case = { title: 'healthy', target: { megabytes: 200, share: 0.5 }, answer: /^shop is OK/ }
const silent: Case = {
  title: 'all VIPs silent',
  target: { seconds: 12, megabytes: 200, share: 0.5 },
  answer: /^shop is CRITICAL: .*(?:499 more|500) services/,
}
const rounds = { healthy: 3, silent: 1 } as const

/** @param given the built program of the release */
export async function measureLarge(given: string | undefined): Promise<Timing[]> {
  const missing: string | undefined = describeMissing(['netns', 'nrpe', 'nft', 'time'])
  if (missing !== undefined) throw new Error(missing)
  const released: string = join(await makeReleaseLayer(given), 'usr/lib/nagios/plugins')
  await using large = await makeLargeSite()
  const run = (directory: string): Promise<Measured> =>
    runStatus(large, directory, directory === released ? '/run/cache-of-release' : '/run/cache')
  const compare = async (each: Case, count: number): Promise<Timing[]> => {
    const [before, today]: [Measured[], Measured[]] = [[], []]
    while (today.length < count) {
      before.push(await run(released))
      today.push(await run(builtChecks))
    }
    const old: Timing = summarize({ title: `${each.title}, ${release.version}`, answer: each.answer }, before)
    const timing: Timing = summarize(each, today)
    return [old, { ...timing, share: timing.cpuSeconds / old.cpuSeconds }]
  }
  // The first run saves the descriptions of the directors.
  for (const directory of [released, builtChecks]) await run(directory)
  const timings: Timing[] = await compare(healthy, rounds.healthy)
  await drop(large.server, 'ip daddr 198.51.100.0/23')
  return [...timings, ...(await compare(silent, rounds.silent))]
}

function runStatus({ measure, site }: LargeSite, directory: string, cache: string): Promise<Measured> {
  return measure([
    'env',
    `LVS_CHECKS_CACHE=${cache}`,
    join(directory, 'lvs-checks'),
    'status',
    '--site',
    site,
  ])
}
