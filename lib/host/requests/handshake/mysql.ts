import type { ConnectionOptions, RowDataPacket } from 'mysql2'
import { answerBytes } from '../greeting/mysql.ts'
import type { HandshakeRequest } from '../target.ts'
import type { HandshakeConnection } from './handshake-connection.ts'
import { confirmStall } from './parse/condition.ts'
import { describeError, type HandshakeResult, handshakeOk } from './parse/handshake-result.ts'
import { classifyMysql, quit, readMysqlGreeting } from './parse/mysql.ts'
import { askMysqlCondition, type Query } from './parse/mysql-condition.ts'

type AuthPlugins = NonNullable<ConnectionOptions['authPlugins']>

/** The authentication plugins that always send the password: in clear, or encrypted with a key of the same server. */
const disclosing: readonly string[] = ['sha256_password', 'mysql_clear_password']
/** With this packet, caching_sha2_password asks for the password itself, because its cache lacks the account. */
const fullAuthentication: Buffer = Buffer.of(4)

/**
 * Dummy responses for authentication plugins with which mysql2 would abort the handshake.
 * The server counts aborted handshakes, but not wrong responses.
 */
const dummyPlugins: AuthPlugins = Object.fromEntries(
  [...answerBytes]
    .filter(([name]) => !disclosing.includes(name))
    .map(([name, bytes]) => [name, () => () => Buffer.alloc(bytes)]),
)

/** Makes plugins that answer a challenge, but call `withhold` where the server asks for the password itself. */
function makeGuardedPlugins(cachingSha2: AuthPlugins[string], withhold: () => void): AuthPlugins {
  const sendEmptyPassword = (): Buffer => {
    withhold()
    return Buffer.alloc(1)
  }
  return {
    ...Object.fromEntries(disclosing.map(name => [name, () => sendEmptyPassword])),
    caching_sha2_password: context => {
      const respond = cachingSha2(context)
      return data => (fullAuthentication.equals(data) ? sendEmptyPassword() : respond(data))
    },
  }
}

/**
 * Runs the MySQL handshake.
 * Without a password, the greeting is all that the server shows, and hang-up.ts completes the handshake.
 */
export async function runMysqlHandshake(
  session: HandshakeConnection,
  request: HandshakeRequest,
): Promise<HandshakeResult> {
  const offer: boolean | HandshakeResult = await session.read(heard =>
    readMysqlGreeting(heard, session.ownAddress),
  )
  // `offer` says whether the server offers TLS, or is its error. If TLS is demanded but missing, `secure` sets `distrust`.
  // The caller reports `distrust` instead of the result.
  if (typeof offer !== 'boolean') return offer
  if (!offer) await session.secure(false)
  if (session.distrust !== undefined || (request.password ?? session.target.tls) === undefined)
    return handshakeOk
  const result: HandshakeResult = await logIn(session, request, offer)
  return request.password === undefined && result.kind === 'refuses us' ? handshakeOk : result
}

/** Logs in with mysql2. `mayDisclose` lets the server get the password itself, and `asksCondition` adds the health queries. */
async function logIn(
  session: HandshakeConnection,
  request: HandshakeRequest,
  offersTls: boolean,
): Promise<HandshakeResult> {
  const { user = '', password, mayDisclose, asksCondition } = request
  const { authPlugins: builtIn, createConnection } = await import('mysql2')
  const guarded: AuthPlugins = makeGuardedPlugins(builtIn.caching_sha2_password({}), () => {
    if (password !== undefined) session.withholdPassword()
  })
  // This plugin of mysql2 does not notice the TLS below our stream.
  const sendPassword = (): Buffer => Buffer.from(`${session.distrust === undefined ? password : ''}\0`)
  const trusting: AuthPlugins = offersTls ? { sha256_password: () => sendPassword } : {}
  const authPlugins: AuthPlugins = { ...dummyPlugins, ...(mayDisclose ? trusting : guarded) }
  const [greeting, stream] = [session.heard, session.lend()]
  const connection = createConnection({
    ...{
      stream,
      user,
      password,
      authPlugins,
      allowPublicKeyRetrieval: mayDisclose,
      enableCleartextPlugin: mayDisclose,
    },
    ...{ ssl: offersTls ? {} : undefined, flags: ['-LOCAL_FILES'], connectTimeout: 0, disableEval: true },
  })
  const startTLS = (done: () => void): Promise<void> =>
    session
      .secure(true)
      .then(() => {
        // The handshake must end even with a server that is not trusted.
        if (session.distrust !== undefined)
          Object.assign(connection.config, { user: '', password: undefined })
        done()
      })
      .catch(error => session.reportInvalid(error))
  Object.assign(connection, { startTLS })
  const query: Query = statement =>
    new Promise((resolve, reject) => {
      connection.query<RowDataPacket[]>(statement, (error, rows) => (error ? reject(error) : resolve(rows)))
    })
  const result: HandshakeResult = await new Promise(resolve => {
    const fail = ({ errno, message }: Error & { errno?: number }): void =>
      resolve(errno ? classifyMysql(errno, message, session.ownAddress) : describeError('unclear', message))
    connection.on('error', fail).once('connect', () => {
      session.lastWords = quit
    })
    // A rule of ProxySQL may send each SELECT to a replica.
    connection.query<RowDataPacket[]>("SHOW GLOBAL VARIABLES LIKE 'read_only'", (error, rows) => {
      if (error) return fail(error)
      const flag: unknown = rows?.[0]?.Value
      resolve({ ...handshakeOk, isReadOnly: flag === undefined ? undefined : `${flag}` !== 'OFF' })
    })
    stream.emit('data', greeting)
  })
  if (!asksCondition || password === undefined || result.kind !== 'serves') return result
  return session.addCondition(result, () =>
    confirmStall(
      () => askMysqlCondition(query, result.isReadOnly),
      ms => session.wait(ms),
    ),
  )
}
