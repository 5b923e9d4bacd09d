import { constants, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fix } from '../../../core/action.ts'
import { state } from '../../../core/finding.ts'
import { count } from '../../../core/text.ts'
import { type Failure, failure } from '../../../probe/outcome.ts'
import { codeOf } from '../../../probe/system-error.ts'
import type { Log } from '../log.ts'
import { offerFolder, type ServeOptions } from '../options.ts'
import { type Front, patienceMs } from '../receiver.ts'
import type { Runner } from '../runner/runner.ts'
import { runAfterDeath } from '../self.ts'
import { answerIcinga } from './api.ts'
import { getIdentity, type Identity } from './identity.ts'
import { makeOffer, refuseOtherUser, withdrawOffer } from './offer.ts'

const day = 86_400_000

/** Works for Icinga 2. Without our offer, the CheckCommands run the plugin. So the offer exists only while everything works. */
export function serveIcinga(options: ServeOptions, runner: Runner, log: Log): Front {
  const counts = { all: 0 }
  const stopping = new AbortController()
  const { signal } = stopping
  const address = `127.0.0.1:${options.port}`
  const offers = join(options.folder, offerFolder)
  let problem: Failure | undefined = failure('missing', 'the server is starting')
  withdrawOffer(offers)

  /** Listens until a day before the certificate expires. */
  const work = async ({ key, cert, expires }: Identity) => {
    const isValid = () => Date.now() < expires - day
    if (!isValid()) throw new Error(`the certificate is only valid until ${new Date(expires).toISOString()}`)
    const password = `${options.port}-${randomUUID()}`
    const limits = { handshakeTimeout: 10_000, headersTimeout: 10_000, requestTimeout: 10_000 }
    // Icinga never resumes a session.
    const settings = { key, cert, secureOptions: constants.SSL_OP_NO_TICKET, ...limits }
    const server = createServer(settings, answerIcinga(password, runner, log, counts))
    server.maxConnections = 2 * runner.turns.most + 1_000
    await once(server.listen({ port: options.port, host: '127.0.0.1', backlog: 4_096 }), 'listening')
    const cancel = runAfterDeath(['rm', '-f', join(offers, password)])
    try {
      makeOffer(offers, password)
      problem = undefined
      log.event(`working for Icinga 2 at ${address}`)
      while (isValid() && !signal.aborted) await sleep(60_000, 0, { signal }).catch(() => undefined)
    } finally {
      withdrawOffer(offers)
      cancel()
      // Some checks have just seen the offer.
      await sleep(500)
      await Promise.race([once(server.close(), 'close'), sleep(patienceMs)])
    }
  }
  const isInstalled = () => existsSync(options.icinga) || existsSync(options.cert)
  const tryToWork = async (): Promise<Failure | undefined> => {
    try {
      const refusal = refuseOtherUser(options.icinga)
      if (refusal !== undefined) return refusal
      const identity = await getIdentity(options)
      return identity.ok ? void (await work(identity.value)) : identity
    } catch (error) {
      const isTaken = codeOf(error) === 'EADDRINUSE'
      return isTaken
        ? failure('refused', `another program listens on ${address}`, [fix('Use another --port')])
        : failure('malformed', String(Object(error).message))
    }
  }
  const keepWorking = async () => {
    while (!signal.aborted) {
      const before = problem
      if (isInstalled()) problem = await tryToWork()
      if (problem === undefined) continue
      if (problem.text !== before?.text) log.event(`cannot work for Icinga 2: ${problem.text}`)
      await sleep(10_000, 0, { signal }).catch(() => undefined)
    }
  }
  const ended = keepWorking()
  return {
    describe: () => {
      if (!isInstalled()) return undefined
      if (problem === undefined)
        return state('OK', `Icinga 2 has sent ${count(counts.all, 'check')} to ${address}`)
      return state('WARNING', `no checks come from Icinga 2: ${problem.text}`, { actions: problem.hint })
    },
    stop: () => {
      stopping.abort()
      return ended
    },
  }
}
