import { unique } from '@lvs/checks/core'
import { type CommandOutcome, type Probes, pause, success } from '@lvs/checks/probe'
import { type Deadline, withinSeconds } from '@lvs/plugin'

/** Milliseconds between two programs that answer the same kind of question. */
const intervalMs = 250
/** After so many questions at once, the interval is longer. The checks of a large cluster wait for seconds anyway. */
const crowd = { questions: 10, intervalMs: 600 }
/** Seconds. If such a program hangs, each check asks for itself, within its own time limit. */
const patience = 2
const matchRoute = 'route get fibmatch'

type Answers = ReadonlyMap<string, CommandOutcome>

/**
 * Each silent service asks ip for its route, the interfaces and the neighbours. With thousands of open connections, starting a
 * program blocks this process for 10 ms or more. So questions that follow each other closely wait for one common program.
 * Each answer is still read after its question.
 */
export function batchQuestions(probes: Probes, deadline: Deadline): Probes['command'] {
  const limit = () => withinSeconds(patience, deadline)
  const askRoute = makeBatches(addresses => matchRoutes(addresses, probes, limit()), deadline)
  const askList = makeBatches(async lines => {
    const answers = lines.map(
      async line => [line, await probes.command('ip', line.split(' '), limit())] as const,
    )
    return new Map(await Promise.all(answers))
  }, deadline)
  return async (program, argv, own) => {
    const line = program === 'ip' ? argv.join(' ') : ''
    const [, address] = new RegExp(`^-j ${matchRoute} ([\\da-f.:]+)$`).exec(line) ?? []
    const isList = /^(?:-\w )+(?:address|neigh) show$/.test(line)
    const shared = address !== undefined ? await askRoute(address) : isList ? await askList(line) : undefined
    return shared?.ok ? shared : probes.command(program, argv, own)
  }
}

/** The first question is answered at once. Later ones are collected until the interval is over. */
function makeBatches(
  answer: (questions: readonly string[]) => Promise<Answers>,
  deadline: Deadline,
): (question: string) => Promise<CommandOutcome | undefined> {
  let open: { readonly questions: string[]; readonly answers: Promise<Answers> } | undefined
  let earliest = 0
  const collect = () => {
    const questions: string[] = []
    const answers = pause(Math.max(0, earliest - deadline.elapsed()), deadline).then(() => {
      open = undefined
      earliest = deadline.elapsed() + (questions.length < crowd.questions ? intervalMs : crowd.intervalMs)
      return answer(unique(questions))
    })
    return { questions, answers }
  }
  return async question => {
    open ??= collect()
    open.questions.push(question)
    return (await open.answers).get(question)
  }
}

/** ip prints a line for each route, and names the number of each question that has none. */
async function matchRoutes(
  addresses: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<Answers> {
  const script = `printf '${matchRoute} %s\\n' "$@" | ip -j -force -batch -`
  const run = await probes.command('sh', ['-c', script, 'sh', ...addresses], deadline)
  if (!run.ok) return new Map()
  const errors = new Map(
    [...run.value.stderr.matchAll(/^(.*\n)Command failed -:(\d+)$/gm)].map(([, text = '', line]) => [
      Number(line) - 1,
      text,
    ]),
  )
  const routes = run.value.stdout.match(/^\[\{.*\n/gm) ?? []
  if (routes.length + errors.size !== addresses.length) return new Map()
  const remaining = routes.values()
  return new Map(
    addresses.map((address, at) => {
      const stderr = errors.get(at)
      const printed =
        stderr === undefined
          ? { exitCode: 0, stdout: remaining.next().value ?? '', stderr: '' }
          : { exitCode: 2, stdout: '', stderr }
      return [address, success({ ...run.value, ...printed })]
    }),
  )
}

/** Hundreds of services share the routes of the monitoring host. */
export function shareRoutes(probes: Probes, deadline: Deadline): Probes {
  const kept = new Map<string, { readonly until: number; readonly read: ReturnType<Probes['readFile']> }>()
  const readFile: Probes['readFile'] = (path, limit, piece) => {
    if (!sharedRoutes.files.includes(path)) return probes.readFile(path, limit, piece)
    const known = kept.get(path)
    if (known !== undefined && deadline.elapsed() < known.until) return known.read
    const read = probes.readFile(path, limit, piece)
    kept.set(path, { until: deadline.elapsed() + sharedRoutes.ms, read })
    return read
  }
  return { ...probes, readFile, command: batchQuestions(probes, deadline) }
}

/** Each check of a VIP looks in these files whether this host has it. Checks that start within so many milliseconds share one look. */
export const sharedRoutes = { files: ['/proc/net/fib_trie', '/proc/net/ipv6_route'], ms: 100 }
