import type { ConfigFiles } from '@lvs/host/keepalived-conf'
import { noteGap, type Probes } from '@lvs/host/probes'
import { waitForClosing } from '@lvs/host/requests'
import { type Gap, remaining, statementsOf } from '@lvs/plugin'
import {
  gapLimit,
  type UnrenderedResult as PluginExamined,
  type Run,
  type Supervisor,
} from '@lvs/plugin/runner'
import { formatPhrase } from '@lvs/plugin/text'
import type { FindingOf } from '#core/finding.ts'
import type { Check } from './check.ts'
import { watchComputing } from './cpu-watchdog.ts'
import { nameHiddenCauses } from './hidden-causes.ts'

/** The result of one of our checks before it is rendered. */
export interface Examined extends PluginExamined {
  readonly finding: FindingOf
  /** The finding that an agent sends instead, if it contains an additional problem. */
  readonly forCluster?: FindingOf
}

/**
 * Supervises one run of a check. It ends computing at the deadline, and adds to the result what the probes have noted:
 * sources that were not read, remarks about keepalived.conf, and a failure of the privileged helper.
 */
export function supervise({
  call,
  surroundings,
  deadline,
  signal,
  isSlow,
  giveUp,
}: Run<Check, Probes>): Supervisor {
  const { mode, values } = call
  const { probes, exit } = surroundings
  // `exit` only exists if the check has a process of its own, which the watchdog may end.
  const watch = exit && watchComputing(probes, deadline, isSlow, () => exit(giveUp()))
  const gaps: Gap[] = []
  const configs: ConfigFiles[] = []
  let { whyNoHelper } = probes
  const watched: Probes = watch?.probes ?? probes
  // The probes that the mode gets. They collect gaps (unread sources) and configurations, and apply --keepalived-version.
  const noting: Probes = {
    ...watched,
    async configFiles(path, id, deadline, reader, ...rest) {
      const given = values['keepalived-version'] as string | undefined
      const files = await watched.configFiles(path, id, deadline, given ?? reader, ...rest)
      if (!files.ok) return files
      if ('keepalived-version' in mode.options || path === values.config) configs.push(files.value)
      if (files.value.sources.includes.size === 0) return files
      const { findLostPart } = await import('./config-notes.ts')
      return (await findLostPart(files.value, reader, call, noting)) ?? files
    },
    // A missing or forbidden ping is noted here. Most callers only ping to confirm a suspicion, and would drop the failure.
    ping: (request, deadline) =>
      watched.ping(request, deadline).then(reply => {
        if (reply.ok || (reply.kind !== 'missing' && reply.kind !== 'denied')) return reply
        return noteGap('the tests with ping', reply, noting)
      }),
    noteGap: gap => void gaps.push(gap),
    noteDistrust: problem => {
      whyNoHelper ??= problem
    },
  }
  return {
    async gather() {
      if (isSlow) await watch?.resume()
      return mode.gather(values, noting, deadline)
    },
    async judge(facts) {
      await watch?.resume()
      const judged: FindingOf = await mode.judge(facts, values)
      let finding = withGaps(nameHiddenCauses(judged, gaps, call.check.rules), gaps)
      if (configs.length > 0)
        finding = (await import('./config-notes.ts')).addConfigNotes(finding, configs, call)
      if (values['service-of'] !== undefined)
        finding = await (await import('./service-of.ts')).judgeService(finding, call, probes)
      return mode.store?.(finding, values, probes, deadline.today()) ?? finding
    },
    async conclude(examined: Examined): Promise<Examined> {
      // The caller may give up at the time limit, so the result must be printed a second earlier.
      if (exit) await waitForClosing(signal.aborted ? 0 : remaining(deadline) - 1_000)
      if (whyNoHelper === undefined) return examined
      const { addHelperFailure } = await import('./privileged-helper/result.ts')
      return { ...examined, ...(await addHelperFailure(call, examined.finding, whyNoHelper, probes)) }
    },
  }
}

/** Adds the gaps that the judge has not reported as problems, one for each subject. */
export function withGaps(finding: FindingOf, gaps: readonly Gap[]): FindingOf {
  if (gaps.length === 0) return finding
  const texts = statementsOf(finding)
    .filter(({ state }) => state !== 'OK')
    .map(({ text }) => formatPhrase(text))
  const unchecked = [...Map.groupBy(gaps, ({ subject }) => subject).values()]
    .flatMap(same => same.slice(0, 1))
    .filter(({ reason }) => !texts.some(text => text.includes(reason)))
    .toSorted((one, other) => (one.subject < other.subject ? -1 : 1))
    .slice(0, gapLimit)
  return unchecked.length === 0
    ? finding
    : { ...finding, unchecked: [...(finding.unchecked ?? []), ...unchecked].slice(0, gapLimit) }
}
