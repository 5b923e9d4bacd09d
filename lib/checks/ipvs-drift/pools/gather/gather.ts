import { formatEndpoint } from '@lvs/host/addresses'
import { failure, noteGap, type Outcome, type Probes, pause, success } from '@lvs/host/probes'
import { findCheckNrpe, pluginDirectories, runNrpe } from '@lvs/host/requests'
import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { readSummary } from '#runtime/summary.ts'
import { listAnswers, listFailed, listFaults, listReported } from '../evidence.ts'
import type { DirectorAnswer, DirectorPools, OwnRequest, RemoteFacts } from '../facts.ts'
import type { DirectorOption, HealthCheckOption, RemoteOptions } from '../options.ts'
import { hasJustReturned } from './returned.ts'
import { askDirector } from './shared-answer.ts'

/** The longest wait for a real server, in seconds. */
const serverSeconds: number = 5

/** The time that is left for the last question to a director, in milliseconds. */
const lastQuestionMs: number = 3_000

/** Gathers what the directors say about one pool or one real server, and repeats the health checks of that server. */
export async function gatherRemote(
  options: RemoteOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RemoteFacts> {
  const program = await findCheckNrpe(options['check-nrpe'], pluginDirectories, 'Install it here', probes)
  const ask = async (director: DirectorOption, maxAge: number): Promise<DirectorAnswer> => {
    const answer = program.ok ? await askDirector(director, program.value, maxAge, probes, deadline) : program
    return { name: director.name, answer: answer.ok ? selectSubject(answer.value, options) : answer }
  }
  const [directors, requests] = await Promise.all([
    Promise.all(options.director.map(director => ask(director, options['max-age']))),
    Promise.all(options['health-check'].map(checker => sendRequest(checker, probes, deadline))),
  ])
  let facts: RemoteFacts = { directors, requests }
  const isReported = (): boolean => listAnswers(facts).flatMap(listReported).length > 0
  // A silent director takes long, so it is only asked again if no other one answers.
  const askAgain = (maxAge: number): Promise<DirectorAnswer[]> => {
    const isBlind: boolean = listAnswers(facts).length === 0
    return Promise.all(
      options.director.map((director, at) => {
        const last: DirectorAnswer | undefined = facts.directors[at]
        return !isBlind && last?.answer.ok === false ? last : ask(director, maxAge)
      }),
    )
  }
  // The directors only add a returned server with their next health check. After its host was down, Nagios would notify that
  // delay at once, so the check waits. `maxAge` counts from the start of the check, so this value means "at most 0.5 s old".
  if (await hasJustReturned(facts, probes))
    for (let wait = 0; isReported() && remaining(deadline) > wait + lastQuestionMs; wait = 1_000) {
      await pause(wait, deadline)
      facts = { ...facts, directors: await askAgain(0.5 - deadline.elapsed() / 1000) }
    }
  if (program.ok && (isReported() || listFaults(facts).length > 0))
    facts = { ...facts, agent: await askServer(program.value, options, probes, deadline) }
  // If the directors and the requests disagree, the shared answer may be from before a failure, or from before its repair.
  if (listAnswers(facts).length === 0 || isReported() !== listFaults(facts).length > 0)
    facts = { ...facts, directors: await askAgain(options['max-age'] / 4) }
  noteGaps(facts, probes)
  return facts
}

function selectSubject(
  { isCutOff, pools, servers }: DirectorPools,
  { pool, realserver }: RemoteOptions,
): Outcome<DirectorPools> {
  return success({
    isCutOff,
    pools: pools.filter(({ name }) => name === pool),
    servers: servers.filter(({ address }) => realserver.includes(address)),
  })
}

async function sendRequest(
  checker: HealthCheckOption,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnRequest> {
  const { repeatCheck } = await import('@lvs/host/keepalived')
  const began: number = deadline.elapsed()
  const verdict = await repeatCheck(checker, serverSeconds, probes, deadline)
  const seconds: number = (deadline.elapsed() - began) / 1000
  return { endpoint: formatEndpoint(checker.address, checker.port), seconds, verdict }
}

/** Runs the checks on the real server. Returns undefined unless one is CRITICAL, or all have a result. */
async function askServer(
  program: string,
  { nrpe, 'nrpe-port': port, realserver: [address = ''] }: RemoteOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RemoteFacts['agent']> {
  const soon: Deadline = withinSeconds(2 * serverSeconds, deadline)
  const runs = await Promise.all(
    nrpe.map(command => runNrpe(program, { address, port, command, seconds: soon.seconds }, probes, soon)),
  )
  const outputs: string[] = runs.map(run => (run.ok ? run.value.stdout : ''))
  const critical: string | undefined = outputs.find(output => output.startsWith('LVS REALSERVER CRITICAL'))
  if (critical !== undefined) {
    const [, rule] = /lvs-checks explain (\S+)/.exec(critical) ?? []
    const hints: string[] = critical.match(/(?<=^hint: ).*/gm) ?? []
    return {
      isCritical: true,
      text: readSummary(critical),
      rule,
      hints: hints.map(hint => `On ${address}: ${hint}`),
    }
  }
  const isWell: boolean =
    outputs.length > 0 && outputs.every(output => output.startsWith('LVS REALSERVER OK'))
  return isWell ? { isCritical: false, text: '' } : undefined
}

function noteGaps(facts: RemoteFacts, probes: Probes): void {
  const [answers, faults] = [listAnswers(facts), listFaults(facts)]
  for (const { name, answer } of facts.directors)
    if (!answers.some(each => each.name === name))
      noteGap(
        `the view of ${name}`,
        answer.ok ? failure('unreachable', 'it reaches no real server') : answer,
        probes,
      )
  for (const request of listFailed(facts))
    if (!faults.includes(request))
      noteGap(`${request.endpoint} from this host`, failure('denied', request.verdict.text), probes)
}
