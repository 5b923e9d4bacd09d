/** Builds the response of an agent to the status request of the monitoring host. */

import { version } from '@lvs/checks/runtime'
import { type Probes, waitAtMost, waitUntilIdle } from '@lvs/host/probes'
import { exitCodes, type Gap } from '@lvs/plugin'
import { renderFacts, stateDirectoryGap } from '@lvs/plugin/runner'
import { splitWords } from '@lvs/plugin/text'
import { agentCommands } from '#load/options/agent-commands.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import { type Output, versionCall } from '#wire/outputs.ts'
import type { SettingsSection } from '#wire/settings/schema.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { addAnswers, addSettings, type MoreAnswers, writeAnswer } from '#wire/write-answer.ts'
import { readAgentCalls, readNrpe } from './nrpe-calls.ts'
import { gatherOwnHost, headStartMs } from './own-host.ts'
import { type Context, secondsLeft } from './run-check.ts'
import { type SettingsWatch, saveSentSettings, watchSettings } from './settings/watch.ts'

/**
 * Runs the checks of this host and builds the response. The response also has the settings of the host and the output of
 * each check, and on a director its description and the results of its own services. So one request is enough.
 * These two are extra calls: ssh names them with --with. The text to print is in `description` of the returned snapshot.
 */
export async function answerAll(options: ClusterOptions, caller: Context): Promise<Snapshot> {
  const gaps: Gap[] = []
  const gapNoting: Context = { ...caller, probes: { ...caller.probes, noteGap: gap => void gaps.push(gap) } }
  const watch: SettingsWatch = watchSettings(gapNoting)
  const context: Context = { ...gapNoting, probes: watch.probes }
  const { probes, deadline } = context
  // The command line, exit code and output of each check, for the services with --relay. The first entry shows the version.
  const outputs: Output[] = [[versionCall, exitCodes.UNKNOWN, `${versionCall[0]} ${version}\n`]]
  // The output of check_vip_service, or of a call with a URL (-u), is not sent: its arguments may contain secrets.
  const onResult: Context['onResult'] = (words, { exitCode, stdout }) =>
    void (
      !words.some(word => /^(?:check_vip_service$|-u|--ur)/.test(word)) &&
      outputs.push([words, exitCode, stdout])
    )
  const gather = async (
    given: ClusterOptions,
    more?: Pick<Context, 'onResult' | 'onChecked'>,
  ): Promise<Snapshot> => {
    const began: number = deadline.today()
    return { ...(await gatherOwnHost(given, { ...context, ...more })), began, ended: deadline.today() }
  }
  // An extra call of check_lvs_director asks for the description of this director. Any other one checks its own services.
  const answerExtraCall = async (call: string): Promise<MoreAnswers> => {
    if (splitWords(call)[0] !== 'check_lvs_director')
      return { services: writeAnswer(await gather({ ...options, call: [call], since: undefined })) }
    const { describeSelf } = await import('./describe/describe-self.ts')
    return { describe: await describeSelf(call, probes, deadline) }
  }
  const running: Promise<Snapshot> = gather(options, { onResult, onChecked: watch.onChecked })
  const isNrpe: boolean = probes.environment('NRPE_PROGRAMVERSION').ok
  const extraCalls = isNrpe ? await findInNrpe(options.call, probes) : options.with
  // The extra calls wait a moment, so that check_vip_conflict can send its requests first.
  if (extraCalls.length > 0) await waitUntilIdle(headStartMs, running, deadline)
  // A failed extra part must not cost the results.
  // The monitoring host requests a missing part separately, and then sees the error.
  const more = extraCalls.map(call =>
    waitAtMost(secondsLeft(deadline) * 1000 + 100, answerExtraCall(call)).catch(() => ({})),
  )
  const [snapshot, ...added] = await Promise.all([running, ...more])
  const all: MoreAnswers = Object.assign({}, ...added, { outputs: renderFacts(outputs) })
  const sections: SettingsSection[] = await watch.finish()
  await saveSentSettings(snapshot.layout.name, snapshot.began, sections, gapNoting)
  // NRPE limits the size of a response. So the main part is compressed if the others would not fit otherwise.
  const reserved: number = isNrpe ? JSON.stringify([all, sections]).length : 0
  const sent: string = addAnswers(writeAnswer(addStateDirectoryGap(snapshot, gaps), reserved), all, isNrpe)
  return { ...snapshot, description: addSettings(sent, sections, isNrpe) }
}

/**
 * Adds a gap about the state directory to the first report, unless a report has one.
 * The agent also saves files outside of its checks, but only the report of a check can carry a gap.
 */
function addStateDirectoryGap(snapshot: Snapshot, gaps: readonly Gap[]): Snapshot {
  const isOfStateDirectory = ({ kind }: Gap): boolean => kind === stateDirectoryGap.kind
  const gap: Gap | undefined = gaps.find(isOfStateDirectory)
  const [first, ...others] = snapshot.reports
  if (!gap || !first || snapshot.reports.some(report => report.unchecked?.some(isOfStateDirectory)))
    return snapshot
  return { ...snapshot, reports: [{ ...first, unchecked: [...(first.unchecked ?? []), gap] }, ...others] }
}

/**
 * Returns the extra calls (description and services) from the NRPE configuration, because NRPE takes no arguments.
 * They only count if that configuration also defines the running call.
 */
async function findInNrpe(running: readonly string[], probes: Probes): Promise<string[]> {
  const { commands } = await readNrpe(probes)
  const callsOf = (name: keyof typeof agentCommands) => readAgentCalls(commands[agentCommands[name]])
  const describe = callsOf('describe')
  if (describe === undefined || callsOf('status')?.join('\n') !== running.join('\n')) return []
  return [describe[0] ?? 'check_lvs_director', ...(callsOf('services') ?? [])]
}
