/** The probes of the privileged helper's worker. They send an order to its supervisor for all that needs root. */

import { Socket } from 'node:net'
import { spareSeconds } from '@lvs/checks/runtime'
import { findOutputLimit, limits } from '@lvs/host/data'
import { describeFile, explainForeignLink, followLinksOfRoot } from '@lvs/host/files'
import { fix } from '@lvs/host/findings'
import type { ConfigFileOrigin, ConfigFiles } from '@lvs/host/keepalived-conf'
import {
  type CommandOutcome,
  explainChangeable,
  explainSystemError,
  explainTimeout,
  type Failure,
  failure,
  limitTime,
  locateProgram,
  makePing,
  type Outcome,
  type Probes,
  success,
} from '@lvs/host/probes'
import type { Deadline, Signal } from '@lvs/plugin'
import { formatSize, quote, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { findRights } from './fixed-commands.ts'
import type { SupervisorReply } from './worker-requests.ts'

/** Sends an order to the supervisor. The signal ends the order, and the reply has its output until then. */
type SendToSupervisor = (order: string, signal?: Signal) => Promise<SupervisorReply>

/**
 * Returns the probes of the worker. It reads files itself, and asks the supervisor for all that needs more privileges.
 * @param decline ends this process, so that the caller runs the check with its own rights
 */
export function makeWorkerProbes(ownProbes: Probes, decline: (problem: Failure) => never): Probes {
  const ask: SendToSupervisor = connectToSupervisor(() => process.exit(3))
  const command: Probes['command'] = async (program, argv, deadline) => {
    if (program === 'sudo') return failure('denied', 'the privileged helper does not use sudo')
    const words: string[] = [program, ...argv]
    const isFixed: boolean = words.every(isWord) && findRights(words.join(' ')) !== undefined
    return isFixed ? runFixed(words, ask, demandRoot, deadline) : ownProbes.command(program, argv, deadline)
  }
  // demandRoot() declines the call if another user than root may change the file.
  // It tests each file once: only root can change its owner, and several checks read the same one.
  const ownedByRoot = new Set<string>()
  const demandRoot = (path: string): void => {
    if (ownedByRoot.has(path)) return
    const about = describeFile(path)
    const [changeable] = about.ok
      ? about.value.changeable
      : decline(
          failure('refused', `the owner of ${path} is unknown`, [
            fix('Check that it belongs to root', `namei -l ${quoteWord(path)}`),
          ]),
        )
    if (changeable !== undefined) decline(explainChangeable(changeable.path))
    ownedByRoot.add(path)
  }
  return {
    ...ownProbes,
    helper: {
      demandRoot,
      async runThrice(words, { signal }) {
        const { stdout = '' } = words.every(isWord) ? await ask(`thrice ${words.join(' ')}`, signal) : {}
        return stdout.split('\0').slice(0, -1)
      },
      // `seconds` is -t. The caller waits `spareSeconds` longer, and the supervisor kills this process after twice that margin.
      killAfter: seconds => void ask(`limit ${seconds + 2 * spareSeconds}`),
      async isSetUserId(pid) {
        const { code, stdout } = await ask(`mode ${pid}`)
        // An unknown mode counts as set-user-ID.
        return code !== 0 || (Number(stdout) & 0o4000) !== 0
      },
    },
    command,
    ping: makePing(command),
    statistics: (place, deadline) =>
      place.address.startsWith('/')
        ? askStatistics(place.address, ask, deadline)
        : ownProbes.statistics(place, deadline),
    async configFiles(path, id, deadline, reader, owner, kept) {
      const files = await ownProbes.configFiles(path, id, deadline, reader, owner, kept)
      if (files.ok) listFilesThatRootMustOwn(files.value, owner).forEach(demandRoot)
      return files
    },
  }
}

/** True if the text has no white space. A space or a line break would change the order. */
function isWord(word: string): boolean {
  return /^\S+$/.test(word)
}

/**
 * Returns the files of keepalived.conf that must belong to root, because they name other files that the worker then reads.
 * A copy from another host only names files in its includes, so one without includes may belong to anybody.
 */
function listFilesThatRootMustOwn(
  { sources: { main, includes } }: ConfigFiles,
  owner: ConfigFileOrigin | undefined,
): string[] {
  if (owner === 'another host' && includes.size === 0) return []
  return uniq(
    [...main, ...[...includes.values()].flat()].flatMap(({ path, status }) =>
      status === 'read' ? path : [],
    ),
  )
}

/**
 * Opens the channel to the supervisor, on file descriptor 3. An order is a line `ID ORDER`, and `ID end` aborts it.
 * A reply is a line of JSON with that id. Its `code` is an exit code, or the name of an error such as `ABORT_ERR`.
 */
function connectToSupervisor(onEnd: () => void): SendToSupervisor {
  const channel = new Socket({ fd: 3 }).on('error', () => undefined).once('close', onEnd)
  const waiting = new Map<string, (reply: SupervisorReply) => void>()
  // To load node:readline would cost more than all orders.
  let rest: string = ''
  channel.setEncoding('utf8').on('data', (part: string) => {
    const lines: string[] = part.split('\n')
    lines[0] = rest + lines[0]
    rest = lines.pop() ?? ''
    for (const reply of lines.map((line): SupervisorReply => JSON.parse(line))) waiting.get(reply.id)?.(reply)
  })
  let orders: number = 0
  return async (order, signal) => {
    const id: string = `${++orders}`
    const end = (): void => void channel.write(`${id} end\n`)
    channel.write(`${id} ${order}\n`)
    signal?.addEventListener('abort', end)
    if (signal?.aborted) end()
    const reply: SupervisorReply = await new Promise(resolve => waiting.set(id, resolve))
    signal?.removeEventListener('abort', end)
    waiting.delete(id)
    return reply
  }
}

/** Lets the supervisor run a command of its allowlist, and converts the reply to the outcome of an ordinary command. */
async function runFixed(
  words: readonly string[],
  ask: SendToSupervisor,
  demandRoot: (path: string) => void,
  deadline: Deadline,
): Promise<CommandOutcome> {
  const [program = ''] = words
  const path = locateProgram(program)
  if (!path.ok) return path
  const limited: Deadline = limitTime(program, deadline)
  const { code, signal, stdout = '', stderr = '' } = await ask(`run ${words.join(' ')}`, limited.signal)
  if (code === 'ABORT_ERR')
    return { ...explainTimeout(program, limited), said: { stdout, stderr }, seconds: limited.seconds }
  // The supervisor runs no program that another user may change.
  if (code === 'EPERM') demandRoot(path.value)
  if (typeof code === 'string' && stdout === '')
    return explainSystemError(`cannot run ${program}`, toError(code))
  const limit: number = findOutputLimit(words.join(' '))
  return success({
    // An error together with some output means that the output was too long.
    exitCode: typeof code === 'string' ? 0 : (code ?? undefined),
    signal: signal ?? undefined,
    stdout: stdout.slice(0, limit),
    stderr,
    cut: stdout.length > limit || typeof code === 'string',
  })
}

/** Lets the supervisor read the statistics of HAProxy from a Unix socket. Only links that root has made are followed. */
async function askStatistics(
  socket: string,
  ask: SendToSupervisor,
  deadline: Deadline,
): Promise<Outcome<string>> {
  const action: string = `cannot connect to ${quote(socket)}`
  try {
    const real: string | undefined = followLinksOfRoot(socket)?.real
    if (real === undefined || real.includes('\n')) return explainForeignLink(socket)
    const { code, stdout = '' } = await ask(`statistics ${real}`, deadline.signal)
    if (code === 'ABORT_ERR')
      return failure('timeout', `${quote(socket)} did not answer within ${deadline.seconds} s`)
    if (code !== 0) return explainSystemError(action, toError(code))
    return stdout.length > limits.statistics
      ? failure('malformed', `its statistics exceed the limit of ${formatSize(limits.statistics)}`)
      : success(stdout)
  } catch (error) {
    return explainSystemError(action, error)
  }
}

function toError(code: SupervisorReply['code']): Error {
  return Object.assign(new Error(`${code}`), { code })
}
