import { hash, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage, RequestListener } from 'node:http'
import { BoundedBytes } from '@lvs/checks/probe'
import { type Result, Switch } from '@lvs/plugin/runner'
import { reportUnknown } from '#core/command.ts'
import { formatIcingaAnswer, parseIcingaArguments } from '#parsers/monitoring/icinga-request.ts'
import type { Log } from '../log.ts'
import { icingaUser } from '../options.ts'
import type { Runner } from '../runner/runner.ts'

const bodyLimit = 131_072

/** Answers the CheckCommand ifw-api. Icinga ignores the status, so each refusal is also an UNKNOWN result. */
export function answerIcinga(
  password: string,
  runner: Runner,
  log: Log,
  counts: { all: number },
): RequestListener {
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
    const signal = new Switch()
    response.once('close', () => response.writableEnded || signal.abort())
    counts.all++
    reply(200, await runner.run({ name, words, signal }))
  }
}

/** Never ends if the client goes away. */
function readBody(request: IncomingMessage): Promise<BoundedBytes> {
  const body = new BoundedBytes(bodyLimit)
  request.on('data', (part: Buffer) => body.add(part))
  return new Promise(resolve => request.once('end', () => resolve(body)))
}
