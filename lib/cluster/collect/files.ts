/** Describes a cluster only from copies of keepalived.conf, for `what-if --files-only`. No host is queried. */

import type { ConfigFacts } from '@lvs/checks/facts'
import { fix } from '@lvs/host/findings'
import { readModel } from '@lvs/host/keepalived-conf'
import { nameDirectors } from '@lvs/objects/plan'
import { UserError } from '@lvs/objects/site'
import { formatPhrase } from '@lvs/plugin/text'
import { type Context, runCheck } from '#agent/run-check.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { readCluster } from '#load/file/read-cluster.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { describeCluster } from '#load/plan/plan-layout.ts'
import { refuseUnknownTrackers } from '#load/plan/trackers.ts'
import type { Report, SentProblem } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { toSource } from './origins.ts'

/**
 * Builds a snapshot from the copies of keepalived.conf.
 * @param version of the keepalived that will read the files
 * @throws UserError
 */
export async function readFiles(
  given: ClusterOptions,
  version: string | undefined,
  context: Context,
): Promise<Snapshot> {
  const { site, named, options } = await readCluster(given, context.probes, context.deadline)
  const directors = await Promise.all(
    nameDirectors(named).map(director => readFor(version, director, context)),
  )
  refuseUnknownTrackers(directors, options, site)
  const layout = describeCluster(makeClusterPlan(directors, site), directors, site)
  const reports = await Promise.all(directors.map(director => checkFile(director, version, context)))
  const now = context.deadline.today()
  // This snapshot never leaves this host, so its models keep their passwords.
  const sources = directors.map(director => ({ ...toSource(director, now), model: director.model }))
  return {
    layout,
    began: now,
    ended: now,
    reports,
    views: [],
    sources,
    preferences: [...site.preferences, ...options.preference],
    failoverTested: site['failover-tested'],
    leaderScripts: [...site['leader-scripts'], ...options['leader-script']],
  }
}

/** Reads the copy of a director again as this version of keepalived would. Throws a `UserError` if it has no copy. */
async function readFor(
  version: string | undefined,
  director: ConfiguredDirector,
  { probes, deadline }: Context,
): Promise<ConfiguredDirector> {
  const { name, copy } = director
  if (copy === undefined)
    throw new UserError(`--files-only needs a copy of keepalived.conf for ${name}`, [
      fix('Name each file', 'lvs-checks what-if --files-only lvs1=lvs1.conf lvs2=lvs2.conf'),
    ])
  if (version === undefined) return director
  const read = await readModel(copy.path, copy.id, probes, deadline, version)
  if (!read.ok) throw new UserError(read.text, read.hint)
  return { ...director, model: read.value, copy: { ...copy, model: read.value } }
}

/** Runs check_keepalived_config on a copy, because the model of a file with an error may not be what keepalived does. */
async function checkFile(
  { name, copy }: ConfiguredDirector,
  version: string | undefined,
  context: Context,
): Promise<Report> {
  const words = [
    ...['check_keepalived_config', '--copy', `--config=${copy?.path}`],
    ...(copy?.id === undefined ? [] : [`--config-id=${copy.id}`]),
    ...(version === undefined ? [] : [`--keepalived-version=${version}`]),
  ]
  const { report, facts } = await runCheck(words, context)
  const reading = (facts as ConfigFacts | undefined)?.reading
  // `include-not-seen`: the copy lacks an included file. That is OK for the check, but on the director it may contain instances.
  const unseen = (reading?.ok ? reading.value.remarks : [])
    .filter(({ rule }) => rule === 'include-not-seen')
    .map(
      ({ rule, text, hint }): SentProblem => ({
        rule,
        state: 'UNKNOWN',
        text: formatPhrase(text),
        about: {},
        actions: hint,
      }),
    )
  return { host: name, ...report, problems: [...report.problems, ...unseen] }
}
