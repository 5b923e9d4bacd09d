import type { ConnectionOptions, RowDataPacket } from 'mysql2'
import { answerBytes } from '#parsers/greeting/mysql.ts'
import { confirmStall } from '#parsers/handshake/condition.ts'
import { describeError, type HandshakeResult, handshakeOk } from '#parsers/handshake/handshake-result.ts'
import { classifyMysql, quit, readMysqlGreeting } from '#parsers/handshake/mysql.ts'
import { askMysqlCondition, type Query } from '#parsers/handshake/mysql-condition.ts'
import type { HandshakeRequest } from '../target.ts'
import type { HandshakeConnection } from './handshake-connection.ts'

/**
 * Dummy responses for authentication plugins with which mysql2 would abort the handshake.
 * The server counts aborted handshakes, but not wrong responses.
 */
const authPlugins: ConnectionOptions['authPlugins'] = Object.fromEntries(
  [...answerBytes]
    .filter(([name]) => name !== 'sha256_password')
    .map(([name, bytes]) => [name, () => () => Buffer.alloc(bytes)]),
)

/**
 * Runs the MySQL handshake.
 * Without a password, the greeting is all that the server shows, and hang-up.ts completes the handshake.
 */
export async function runMysqlHandshake(
  line: HandshakeConnection,
  exchange: HandshakeRequest,
): Promise<HandshakeResult> {
  const offer: boolean | HandshakeResult = await line.read(heard => readMysqlGreeting(heard, line.ownAddress))
  if (typeof offer !== 'boolean') return offer
  if (!offer) await line.secure(false)
  if (line.distrust !== undefined || (exchange.password ?? line.target.tls) === undefined) return handshakeOk
  const standing: HandshakeResult = await logIn(line, exchange, offer)
  return exchange.password === undefined && standing.kind === 'refuses us' ? handshakeOk : standing
}

async function logIn(
  line: HandshakeConnection,
  exchange: HandshakeRequest,
  offersTls: boolean,
): Promise<HandshakeResult> {
  const { user = '', password, asksCondition } = exchange
  const { createConnection } = await import('mysql2')
  const [greeting, stream] = [line.heard, line.lend()]
  const connection = createConnection({
    ...{ stream, user, password, authPlugins, allowPublicKeyRetrieval: true },
    ...{ ssl: offersTls ? {} : undefined, flags: ['-LOCAL_FILES'], connectTimeout: 0, disableEval: true },
  })
  const startTLS = (done: () => void): Promise<void> =>
    line
      .secure(true)
      .then(() => {
        // The handshake must end even with a server that is not trusted.
        if (line.distrust !== undefined) Object.assign(connection.config, { user: '', password: undefined })
        done()
      })
      .catch(error => line.reportInvalid(error))
  Object.assign(connection, { startTLS })
  const query: Query = statement =>
    new Promise((resolve, reject) => {
      connection.query<RowDataPacket[]>(statement, (error, rows) => (error ? reject(error) : resolve(rows)))
    })
  const standing: HandshakeResult = await new Promise(resolve => {
    const fail = ({ errno, message }: Error & { errno?: number }): void =>
      resolve(errno ? classifyMysql(errno, message, line.ownAddress) : describeError('unclear', message))
    connection.on('error', fail).once('connect', () => {
      line.lastWords = quit
    })
    // A rule of ProxySQL may send each SELECT to a replica.
    connection.query<RowDataPacket[]>("SHOW GLOBAL VARIABLES LIKE 'read_only'", (error, rows) => {
      if (error) return fail(error)
      const flag: unknown = rows?.[0]?.Value
      resolve({ ...handshakeOk, isReadOnly: flag === undefined ? undefined : `${flag}` !== 'OFF' })
    })
    stream.emit('data', greeting)
  })
  if (!asksCondition || password === undefined || standing.kind !== 'serves') return standing
  return line.addCondition(standing, () =>
    confirmStall(
      () => askMysqlCondition(query, standing.isReadOnly),
      ms => line.wait(ms),
    ),
  )
}
