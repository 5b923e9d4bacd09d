import { type Action, fix } from '../../../../core/action.ts'
import { parseEndpoint } from '../../../../core/endpoint.ts'
import type { HttpAttempt, TcpAttempt } from '../../facts.ts'
import { type TlsChoice, usesTls } from '../../http/request.ts'

/** Ports with TLS from the first byte (IANA), and 8443 and its like for servers that may not open 443. */
const tlsPorts = /443$|^(?:465|563|636|853|989|99[0-5]|5061|5671|8883)$/

/** How nginx, Apache, Go and Tomcat answer a request without TLS. */
const complaint =
  /plain HTTP request was sent to HTTPS|speaking plain HTTP to an SSL|HTTP request to an HTTPS server|requires TLS/

/** The first bytes of a TLS alert. */
const tlsAlert = '\x15\x03'

/** What to do if the server seems to expect TLS, but the check did not use it. */
export function adviseTls(
  attempt: Partial<HttpAttempt> & TcpAttempt,
  options: TlsChoice,
): Action[] | undefined {
  const { endpoint, trouble, connection, excerpt, received, hops = [] } = attempt
  if (usesTls(options) || hops.length > 0) return undefined
  if (complaint.test(excerpt ?? received ?? '') || received?.startsWith(tlsAlert))
    return [fix('This port speaks TLS: add -S')]
  const port = parseEndpoint(endpoint)?.port
  const isCut = trouble !== undefined && connection !== undefined
  return isCut && tlsPorts.test(`${port}`) ? [fix(`Port ${port} usually speaks TLS: add -S`)] : undefined
}
