import { join } from 'node:path'
import { makeLargeSite } from '../../test/cluster/large-site.ts'
import { builtChecks } from '../../test/daemons/nagios.ts'
import { describeMissing } from '../../test/support/requirements.ts'

/** Measures one run of `lvs-checks status` on a large, healthy cluster, and returns the lines for the results. */
export async function measureStatus(): Promise<string[]> {
  if (describeMissing(['nrpe', 'netns', 'busybox', 'time']) !== undefined)
    return ['Not measured: it requires root and `npm run test:prepare`.']
  await using large = await makeLargeSite()
  const words = [join(builtChecks, 'lvs-checks'), 'status', '--site', large.site]
  const { exitCode, stdout, seconds, cpuSeconds, megabytes } = await large.measure(words)
  if (exitCode !== 0) throw new Error(`the large cluster is not healthy:\n${stdout}`)
  return [
    'One run on a healthy cluster of 500 virtual servers and 2,000 real servers:',
    `${seconds.toFixed(1)} s, ${cpuSeconds.toFixed(1)} s of CPU, ${megabytes.toFixed(0)} MB.`,
  ]
}
