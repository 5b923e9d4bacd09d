/** The work for which `lvs-checks setup` starts itself as another user. The request and the answer are JSON. */

import { json } from 'node:stream/consumers'
import type { Probes } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import { startDeadline } from '@lvs/plugin/runner'
import { quoteWords } from '@lvs/plugin/text'
import { toUserError } from '#load/user-error.ts'
import type { Publication, PublishReport, PublishSettings } from '../objects/publish/publication.ts'
import { publish } from '../objects/publish/publish.ts'
import { selfCommand } from '../serve/self.ts'
import { type DefinedObjects, readDefinedObjects } from './classic/defined-objects.ts'
import { thisMachine } from './machines.ts'
import type { MonitoringInstallation } from './monitoring.ts'
import { listLastLines } from './root-shell.ts'
import type { SetupSession } from './session.ts'
import {
  type VerificationRequest,
  type VerificationResult,
  verifyServices,
} from './verify/verify-services.ts'

export const internalFlag: string = '--internal'
const maxSeconds: number = 600

/**
 * `list` reads the objects of the monitoring system, and `publish` writes ours. `prove` waits until it has checked our services.
 */
const calls = {
  async list(
    { monitoring, cluster }: { monitoring: MonitoringInstallation; cluster: string },
    signal: AbortSignal,
  ): Promise<DefinedObjects> {
    using deadline = startDeadline(maxSeconds, signal)
    return await readDefinedObjects(monitoring, cluster, deadline)
  },
  async publish(
    { publication, settings }: { publication: Publication; settings: PublishSettings },
    signal: AbortSignal,
  ): Promise<PublishReport> {
    using deadline = startDeadline(maxSeconds, signal)
    const report: PublishReport = await publish(publication, deadline, settings)
    if (report.refused[0] !== undefined) throw report.refused[0]
    return report
  },
  prove(request: VerificationRequest, signal: AbortSignal, probes: Probes): Promise<VerificationResult> {
    return verifyServices(request, probes, signal)
  },
}

type Calls = typeof calls

/** `lvs-checks setup --internal`: reads a request on stdin, and returns the answer. */
export async function answerInternalCall(probes: Probes, signal: AbortSignal): Promise<string> {
  const { name, request } = (await json(process.stdin)) as { name: keyof Calls; request: never }
  try {
    return JSON.stringify({ answer: await calls[name](request, signal, probes) })
  } catch (error) {
    const { message, hint, details } = toUserError(error)
    return JSON.stringify({ error: [message, hint ?? [], details] })
  }
}

/** Makes a call as root. Throws `UserError` if it fails. */
export async function callAsRoot<Name extends keyof Calls>(
  session: SetupSession,
  name: Name,
  request: Parameters<Calls[Name]>[0],
): Promise<Awaited<ReturnType<Calls[Name]>>> {
  const line = `umask 022; PATH=$PATH:/usr/sbin:/sbin; exec ${quoteWords([...selfCommand, 'setup', internalFlag])}`
  const input: string = JSON.stringify({ name, request })
  const { exitCode, stdout, stderr } = await session.runAsRoot(thisMachine, { line, input })
  if (exitCode !== 0)
    throw new UserError('the work on this host was interrupted', undefined, listLastLines(stdout + stderr))
  return readAnswer<never>(stdout)
}

/** Returns the answer in the output of a call, or throws its error. */
export function readAnswer<Answer>(output: string): Answer {
  const { answer, error } = JSON.parse(output)
  if (error !== undefined) throw new UserError(...(error as ConstructorParameters<typeof UserError>))
  return answer
}
