import { fix } from '@lvs/host/findings'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { HandshakeProtocol, HandshakeRequest } from '@lvs/host/requests'
import { hideEchoes } from '@lvs/host/secrets'
import { quote } from '@lvs/plugin/text'
import type { TcpAttempt } from '../facts.ts'
import { addPastedCause } from '../http/gather/secret-line.ts'
import { readSource } from '../http/gather/secrets.ts'
import { isVerified, type TcpGiven, usesLogin } from '../tcp/options.ts'

/**
 * Builds the settings for the protocol handshake, with the login from --auth-file.
 * The result contains the password, so it must not become a part of the facts.
 */
export async function readHandshakeRequest(
  protocol: HandshakeProtocol,
  options: TcpGiven,
  probes: Probes,
): Promise<Outcome<HandshakeRequest>> {
  const { user, database, 'auth-file': file = '' } = options
  const exchange: HandshakeRequest = protocol === 'postgresql' ? { protocol, user, database } : { protocol }
  const line = usesLogin(options) ? await readSource(file, undefined, probes) : undefined
  if (line === undefined) return success(exchange)
  if (!line.ok) return line
  const at: number = line.value.indexOf(':')
  // The password itself only goes to a verified server, or with --cleartext-password.
  const mayDisclose: boolean = options['cleartext-password'] || isVerified(options)
  if (at >= 0)
    return success({
      ...exchange,
      user: line.value.slice(0, at),
      password: line.value.slice(at + 1),
      mayDisclose,
    })
  return failure(
    'malformed',
    `${quote(file)} does not contain USER:PASSWORD${addPastedCause(line.value, /:/)}`,
    [fix('Write USER:PASSWORD into its first line. For Redis without users, write :PASSWORD')],
  )
}

/** Removes the password from the error of an attempt. The client library of a database may repeat it there. */
export function hidePassword(attempt: TcpAttempt, { password }: HandshakeRequest): TcpAttempt {
  const { trouble } = attempt
  if (!password || trouble === undefined) return attempt
  return { ...attempt, trouble: { ...trouble, text: hideEchoes([password])(trouble.text) } }
}
