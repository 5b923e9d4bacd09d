import { renderFacts } from '../../core/render.ts'
import { splitWords } from '../../core/shell-word.ts'
import { exitCodes } from '../../core/state.ts'
import { waitUntilIdle } from '../../probe/concurrency.ts'
import { waitAtMost } from '../../probe/pause.ts'
import type { Probes } from '../../probe/probes.ts'
import { version } from '../../runtime/version.ts'
import { agentCommands } from '../site/options/agent-commands.ts'
import type { ClusterOptions } from '../site/options/options.ts'
import type { Look } from '../wire/look.ts'
import { type Output, versionCall } from '../wire/outputs.ts'
import type { Section } from '../wire/settings/schema.ts'
import { addAnswers, addSettings, type MoreAnswers, writeAnswer } from '../wire/write-answer.ts'
import { readAgentCalls, readNrpe } from './nrpe-calls.ts'
import { gatherOwnHost, headStart } from './own-host.ts'
import { type Checked, type Context, secondsLeft } from './run-check.ts'
import { gatherSettings } from './settings/gather.ts'
import { Readings } from './settings/readings.ts'

/** The results of this host. It adds its settings and the output of each check, and a director its description and its own services. So one call is enough. */
export async function answerAll(options: ClusterOptions, own: Context): Promise<Look> {
  const readings = new Readings()
  const context: Context = { ...own, probes: readings.record(own.probes) }
  const { probes, deadline } = context
  const outputs: Output[] = [[versionCall, exitCodes.UNKNOWN, `${versionCall[0]} ${version}\n`]]
  // The words of a request to a service may be secret.
  const onResult: Context['onResult'] = (words, { exitCode, stdout }) =>
    void (words[0] !== 'check_vip_service' && outputs.push([words, exitCode, stdout]))
  const gather = async (
    given: ClusterOptions,
    more?: Pick<Context, 'onResult' | 'onChecked'>,
  ): Promise<Look> => {
    const began: number = deadline.today()
    return { ...(await gatherOwnHost(given, { ...context, ...more })), began, ended: deadline.today() }
  }
  const answer = async (call: string): Promise<MoreAnswers> => {
    if (splitWords(call)[0] !== 'check_lvs_director')
      return { services: writeAnswer(await gather({ ...options, call: [call], since: undefined })) }
    const { describeSelf } = await import('./describe/describe-self.ts')
    return { describe: await describeSelf(call, probes, deadline) }
  }
  // The results must not be lost for an addition. The monitoring host asks for a missing one, and then sees the error.
  const tolerate = <Part>(adding: Promise<Part>): Promise<Part | undefined> =>
    waitAtMost(secondsLeft(deadline) * 1000 + 100, adding).catch(() => undefined)
  let settings: Promise<Section[] | undefined> | undefined
  const onChecked: Context['onChecked'] = (host, checked) => {
    if (checked.some(({ report, options }) => isOfHost(report.check, options)))
      settings = tolerate(
        gatherSettings(checked, readings, { ...own, host, probes: readings.replay(own.probes) }),
      )
  }
  const running: Promise<Look> = gather(options, { onResult, onChecked })
  const isNrpe: boolean = probes.environment('NRPE_PROGRAMVERSION').ok
  const calls = isNrpe ? await findInNrpe(options.call, probes) : options.with
  if (calls.length > 0) await waitUntilIdle(headStart, running, deadline)
  const more = calls.map(call => tolerate(answer(call)))
  const [look, ...added] = await Promise.all([running, ...more])
  const all: MoreAnswers = Object.assign({}, ...added, { outputs: renderFacts(outputs) })
  const sections: Section[] = (await settings) ?? []
  const reserved: number = isNrpe ? JSON.stringify([all, sections]).length : 0
  const sent: string = addAnswers(writeAnswer(look, reserved), all, isNrpe)
  return { ...look, description: addSettings(sent, sections, isNrpe) }
}

/** The other calls of a look only ask about services. */
function isOfHost(check: string, options: Checked['options']): boolean {
  return (
    check === 'check_lvs_director' ||
    (check === 'check_lvs_realserver' && `${options?.['local-service']}` === '')
  )
}

/** NRPE takes no arguments. Its other commands only count if its files have the running call too. */
async function findInNrpe(running: readonly string[], probes: Probes): Promise<string[]> {
  const { commands } = await readNrpe(probes)
  const callsOf = (name: keyof typeof agentCommands) => readAgentCalls(commands[agentCommands[name]])
  const describe = callsOf('describe')
  if (describe === undefined || callsOf('status')?.join('\n') !== running.join('\n')) return []
  return [describe[0] ?? 'check_lvs_director', ...(callsOf('services') ?? [])]
}
