import { constants, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fix } from '@lvs/checks/core'
import { type Failure, failure } from '@lvs/checks/probe'
import { state } from '@lvs/plugin'
import { codeOf, count, quote } from '@lvs/plugin/text'
import type { Log } from '../log.ts'
import { offerFolder, type ServeOptions } from '../options.ts'
import { type Front, patienceMs } from '../receiver.ts'
import type { Runner } from '../runner/runner.ts'
import { runAfterDeath } from '../self.ts'
import { answerIcinga } from './api.ts'
import { getIdentity, type TlsIdentity } from './identity.ts'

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
  const work = async ({ key, cert, expires }: TlsIdentity) => {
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

/**
 * Before each check, the CheckCommands look for our offer: an empty file whose name is the password and begins with the port.
 * Icinga 2.14 crashes if it cannot list the folder of the offer, and the CheckCommands before 0.12.0 always list it.
 * So this folder is never missing, and it is only private while it contains an offer.
 * The offer gets a new folder, because any user could have opened the public one, and could still list it.
 */
function makeOffer(folder: string, password: string): void {
  replaceFolder(folder, fresh => writeFileSync(join(fresh, password), ''))
}

function withdrawOffer(folder: string): void {
  replaceFolder(folder, fresh => chmodSync(fresh, 0o755))
}

/** Icinga could not list the private folder of another user. The owner of its DataDir is its user. */
function refuseOtherUser(dataDir: string): Failure | undefined {
  const owner: number = statSync(dataDir, { throwIfNoEntry: false })?.uid ?? 0
  if (owner === 0 || owner === process.getuid?.()) return undefined
  return failure('refused', `${quote(dataDir)} belongs to another user`, [
    fix('Run lvs-checks serve as the user of Icinga'),
  ])
}

/** The kernel replaces an empty folder in one step. */
function replaceFolder(folder: string, prepare: (fresh: string) => void): void {
  const fresh: string = mkdtempSync(`${folder}-`)
  try {
    prepare(fresh)
    for (const name of existsSync(folder) ? readdirSync(folder) : [])
      rmSync(join(folder, name), { recursive: true, force: true })
    renameSync(fresh, folder)
  } finally {
    rmSync(fresh, { recursive: true, force: true })
  }
}
