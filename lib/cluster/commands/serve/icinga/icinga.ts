/**
 * Runs checks for Icinga 2, which sends them to a local HTTPS server with the CheckCommand ifw-api.
 * A file, the offer, tells the CheckCommands the port and the password.
 */

import { constants, hash, randomUUID, timingSafeEqual } from 'node:crypto'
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
import type { IncomingMessage, RequestListener } from 'node:http'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fix } from '@lvs/host/findings'
import { type Failure, failure } from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import { state } from '@lvs/plugin'
import { AbortableSignal, type Result } from '@lvs/plugin/runner'
import { codeOf, count, quote } from '@lvs/plugin/text'
import { reportUnknown } from '#load/options/command.ts'
import type { Log } from '../log.ts'
import { icingaUser, offerDirectory, type ServeOptions } from '../options.ts'
import { type CheckReceiver, shutdownGraceMs } from '../receiver.ts'
import type { Runner } from '../runner/runner.ts'
import { runAfterDeath } from '../self.ts'
import { getIdentity, type TlsIdentity } from './identity.ts'
import { formatIcingaAnswer, parseIcingaArguments } from './request.ts'

const day = 86_400_000

/**
 * Starts the receiver for Icinga 2. Without the offer file, the CheckCommands run the plugin as a process.
 * So the file exists only while everything works.
 */
export function serveIcinga(options: ServeOptions, runner: Runner, log: Log): CheckReceiver {
  const counts = { all: 0 }
  const stopping = new AbortController()
  const { signal } = stopping
  const address = `127.0.0.1:${options.port}`
  const offers = join(options.folder, offerDirectory)
  /** Why no checks arrive; undefined while the server works. */
  let problem: Failure | undefined = failure('missing', 'the server is starting')
  withdrawOffer(offers)

  /** Listens and publishes the offer, until serve stops, or until a day before the certificate expires. */
  const work = async ({ key, cert, expires }: TlsIdentity) => {
    const isValid = () => Date.now() < expires - day
    if (!isValid()) throw new Error(`the certificate is only valid until ${new Date(expires).toISOString()}`)
    const password = `${options.port}-${randomUUID()}`
    const limits = { handshakeTimeout: 10_000, headersTimeout: 10_000, requestTimeout: 10_000 }
    // Icinga never resumes a session.
    const settings = { key, cert, secureOptions: constants.SSL_OP_NO_TICKET, ...limits }
    const server = createServer(settings, answerIcinga(password, runner, log, counts))
    // `turns.most` is --max-checks. Checks that wait for their turn keep a connection open too.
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
      // Keep listening for a moment: some checks have just read the offer, and are about to connect.
      await sleep(500)
      await Promise.race([once(server.close(), 'close'), sleep(shutdownGraceMs)])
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
      // The server has ended without a problem. Unless serve is stopping, it starts again at once, with a new certificate.
      if (problem === undefined && isInstalled()) continue
      if (problem && problem.text !== before?.text) log.event(`cannot work for Icinga 2: ${problem.text}`)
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
 * Creates the offer, which the CheckCommands search for before each check: an empty file whose name is the password and
 * begins with the port.
 * Icinga 2.14 crashes if it cannot list the directory of the offer, and a CheckCommand may list it at any time.
 * So this directory is never missing, and it is only private while it contains an offer.
 * The offer gets a new directory, because any user could have opened the public one, and could still list it.
 */
function makeOffer(directory: string, password: string): void {
  replaceDirectory(directory, fresh => writeFileSync(join(fresh, password), ''))
}

/** Replaces the directory of the offer with an empty one that everybody may list. */
function withdrawOffer(directory: string): void {
  replaceDirectory(directory, fresh => chmodSync(fresh, 0o755))
}

/**
 * Returns a failure if Icinga runs as another user, which could not list the private directory of the offer.
 * The owner of DataDir is the user of Icinga. If that directory is missing or belongs to root, the user is unknown, and passes.
 */
function refuseOtherUser(dataDir: string): Failure | undefined {
  const owner: number = statSync(dataDir, { throwIfNoEntry: false })?.uid ?? 0
  if (owner === 0 || owner === process.getuid?.()) return undefined
  return failure('refused', `${quote(dataDir)} belongs to another user`, [
    fix('Run lvs-checks serve as the user of Icinga'),
  ])
}

/** Replaces a directory with a new one that `prepare` fills. The kernel replaces an empty directory atomically. */
function replaceDirectory(directory: string, prepare: (fresh: string) => void): void {
  const fresh: string = mkdtempSync(`${directory}-`)
  try {
    prepare(fresh)
    for (const name of existsSync(directory) ? readdirSync(directory) : [])
      rmSync(join(directory, name), { recursive: true, force: true })
    renameSync(fresh, directory)
  } finally {
    rmSync(fresh, { recursive: true, force: true })
  }
}

const bodyLimit = 131_072

/** Handles the requests of the CheckCommand ifw-api. Icinga ignores the HTTP status, so each refusal is also an UNKNOWN result. */
function answerIcinga(password: string, runner: Runner, log: Log, counts: { all: number }): RequestListener {
  const digest = (text: string) => hash('sha256', text, 'buffer')
  const expected = digest(`Basic ${btoa(`${icingaUser}:${password}`)}`)
  return async (request, response) => {
    const [, name = ''] = /^\/v1\/checker\?command=([\w.-]{1,100})$/.exec(request.url ?? '') ?? []
    const reply = (status: number, { exitCode, stdout }: Result) => {
      const body = formatIcingaAnswer(name, exitCode, stdout)
      const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) }
      response.writeHead(status, { ...headers, connection: 'close' }).end(body)
    }
    const refuse = (status: number, reason: string) => {
      log.seldom(`refused a request: ${reason}`)
      reply(status, reportUnknown(`lvs-checks serve has refused the check: ${reason}`))
    }
    if (!timingSafeEqual(digest(request.headers.authorization ?? ''), expected))
      return refuse(401, 'ifw_api_username or ifw_api_password is wrong')
    if (request.method !== 'POST' || name === '') return refuse(404, 'expected POST /v1/checker?command=NAME')
    const body = await readBody(request)
    const words = body.isCut ? undefined : parseIcingaArguments(body.bytes.toString())
    if (words === undefined)
      return refuse(400, `expected a JSON object with the arguments, of at most ${bodyLimit} bytes`)
    // After check_timeout, Icinga closes the connection.
    const signal = new AbortableSignal()
    response.once('close', () => response.writableEnded || signal.abort())
    counts.all++
    reply(200, await runner.run({ name, words, signal }))
  }
}

/** Reads the body of a request, up to `bodyLimit`. The promise never settles if the client disconnects. */
function readBody(request: IncomingMessage): Promise<BoundedBytes> {
  const body = new BoundedBytes(bodyLimit)
  request.on('data', (part: Buffer) => body.add(part))
  return new Promise(resolve => request.once('end', () => resolve(body)))
}
