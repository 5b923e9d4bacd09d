/** Lets the many checks in one process share their queries for routes, addresses and neighbours, so that ip starts less often. */

import { type CommandOutcome, type Probes, pause, success } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'

/** Milliseconds between two runs of ip for the same kind of query. */
const intervalMs = 250
/** After this many queries at once, the interval is longer. The checks of a large cluster wait for seconds anyway. */
const bigBatch = { questions: 10, intervalMs: 600 }
/** The time limit of a shared program, in seconds. If it hangs, each check runs its own query, within its own time limit. */
const sharedTimeoutSeconds = 2
const matchRoute = 'route get fibmatch'

type Answers = ReadonlyMap<string, CommandOutcome>

/**
 * Returns a `command` probe in which queries to ip that follow each other closely share one process. Each silent service queries
 * its route, the interfaces and the neighbours, and with thousands of open connections, starting a process takes 10 ms or more.
 * Nothing is cached: the shared process starts after each of its queries was made.
 */
export function batchIpQueries(probes: Probes, deadline: Deadline): Probes['command'] {
  const limit = () => withinSeconds(sharedTimeoutSeconds, deadline)
  const askRoute = makeBatches(addresses => matchRoutes(addresses, probes, limit()), deadline)
  const askList = makeBatches(async lines => {
    const answers = lines.map(
      async line => [line, await probes.command('ip', line.split(' '), limit())] as const,
    )
    return new Map(await Promise.all(answers))
  }, deadline)
  return async (program, argv, deadline) => {
    const line = program === 'ip' ? argv.join(' ') : ''
    const [, address] = new RegExp(`^-j ${matchRoute} ([\\da-f.:]+)$`).exec(line) ?? []
    const isList = /^(?:-\w )+(?:address|neigh) show$/.test(line)
    // Only `ip -j route get fibmatch ADDRESS`, and `ip address show` or `ip neigh show` with options, are shared.
    const shared = address !== undefined ? await askRoute(address) : isList ? await askList(line) : undefined
    return shared?.ok ? shared : probes.command(program, argv, deadline)
  }
}

/**
 * Returns a function that batches queries. The first is answered at once. Later ones are collected until the interval is over.
 * `answer` gets the distinct queries of a batch, and returns their results by query.
 */
function makeBatches(
  answer: (questions: readonly string[]) => Promise<Answers>,
  deadline: Deadline,
): (question: string) => Promise<CommandOutcome | undefined> {
  let openBatch: { readonly questions: string[]; readonly answers: Promise<Answers> } | undefined
  let nextStart = 0
  const startBatch = () => {
    const questions: string[] = []
    const answers = pause(Math.max(0, nextStart - deadline.elapsed()), deadline).then(() => {
      openBatch = undefined
      nextStart =
        deadline.elapsed() + (questions.length < bigBatch.questions ? intervalMs : bigBatch.intervalMs)
      return answer(uniq(questions))
    })
    return { questions, answers }
  }
  return async question => {
    openBatch ??= startBatch()
    openBatch.questions.push(question)
    return (await openBatch.answers).get(question)
  }
}

/**
 * Looks up the routes to many addresses with one call of ip. Returns an empty map if its output cannot be matched to them.
 * ip prints a line for each route, and `Command failed -:N` if query number N has none.
 */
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

/** Returns probes with which hundreds of checks share their queries to ip, and their reads of the route files in /proc. */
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
  return { ...probes, readFile, command: batchIpQueries(probes, deadline) }
}

/**
 * The files in which each check of a VIP looks up whether this host has it.
 * Checks that start within `ms` milliseconds share one read.
 */
export const sharedRoutes = { files: ['/proc/net/fib_trie', '/proc/net/ipv6_route'], ms: 100 }
