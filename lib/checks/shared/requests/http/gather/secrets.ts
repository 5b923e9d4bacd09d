import type { Action } from '@lvs/host/findings'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import { hideUrl, mayHoldSecret } from '@lvs/plugin/text'
import type { HttpAttempt } from '../../facts.ts'
import { readTlsFiles, type TlsFiles } from '../../tls/gather.ts'
import type { HttpGiven } from '../options.ts'
import { pathOf } from '../request.ts'
import { addPastedCause, findSecret } from './secret-line.ts'

/** Values from files and the environment. They are never part of the facts. */
export interface Secrets {
  readonly headers: readonly (readonly [string, string])[]
  readonly query?: string
  readonly tls: TlsFiles
}

const secretLimit = 65_536
const printable = /^[\x21-\x7e]+$/

/** Reads the authorization headers, the secret query and the TLS files of an HTTP request. */
export async function readHttpSecrets(options: HttpGiven, probes: Probes): Promise<Outcome<Secrets>> {
  const tls = await readTlsFiles(options, probes)
  if (!tls.ok) return tls
  const authorization = await readAuthorization(options, probes)
  if (!authorization.ok) return authorization
  const headers: (readonly [string, string])[] = []
  if (authorization.value !== undefined) headers.push(['Authorization', authorization.value])
  const proxy = options['proxy-authorization']
  if (proxy !== undefined) headers.push(['Proxy-Authorization', basic(proxy)])
  const query = await readSource(options['query-file'], undefined, probes)
  if (query?.ok === false) return query
  if (query !== undefined && !printable.test(query.value))
    return failure(
      'malformed',
      `the query is empty, or it contains characters that need percent-encoding${addPastedCause(query.value, printable)}`,
    )
  return success({ headers, query: query?.value.replace(/^\?/, ''), tls: tls.value })
}

/** Makes a function that hides possible credentials in a server's response, because the server may repeat them. */
export async function makeHider(
  options: HttpGiven,
  secrets: Secrets,
): Promise<(attempt: HttpAttempt) => HttpAttempt> {
  const headers = [...secrets.headers, ...options.header]
  const forms = [/\?(.*)/.exec(pathOf(options))?.[1], secrets.query, options.post].flatMap(each => each ?? [])
  const segments: string[] = listSecretSegments(pathOf(options))
  if (headers.length + forms.length + segments.length === 0) return attempt => attempt
  const { hideEchoes, listSentSecrets } = await import('@lvs/host/secrets')
  // Even a short query or body may be a secret if it comes from a file.
  const whole = options['extra-opts'].length > 0 ? forms.filter(form => form !== '') : []
  const hide = hideEchoes([...listSentSecrets(headers, forms), ...whole, ...segments])
  const hideIn = (text: string | undefined) => text && hide(text)
  const hideInAction = (action: Action) => ({
    ...action,
    text: hide(action.text),
    command: hideIn(action.command),
  })
  return attempt => {
    const { statusLine, hops, trouble } = attempt
    return {
      ...attempt,
      // -e is matched here, before the status line is changed.
      isExpected: options.expect?.some(text => statusLine?.includes(text)),
      statusLine: statusLine?.replace(/(?<=^\S+ \d{3}).*/s, hide),
      headers: attempt.headers?.map(([name, value]) => [
        hide(name),
        // A date stays as it is, because -M needs it.
        /^\w{3}, [\w :]{20} GMT$/.test(value) ? value : hide(value),
      ]),
      hops: hops.map(hop => ({ ...hop, to: hide(hop.to) })),
      excerpt: hideIn(attempt.excerpt),
      failedParts: hideIn(attempt.failedParts),
      redirectProblem: hideIn(attempt.redirectProblem),
      decodeProblem: hideIn(attempt.decodeProblem),
      trouble:
        trouble && hops.length > 0
          ? { ...trouble, text: hide(trouble.text), hint: trouble.hint?.map(hideInAction) }
          : trouble,
    }
  }
}

/** Lists the segments of a path that may be secret: the first one that is not plain, and each later token. */
function listSecretSegments(target: string): string[] {
  const [page = ''] = target.split('?', 1)
  const hidden: string[] = page.slice(hideUrl(page).replace('…', '').length).split(/[/;]/)
  return hidden.filter((segment, at) => mayHoldSecret(segment) || (at === 0 && /^[\w.-]+$/.test(segment)))
}

async function readAuthorization(options: HttpGiven, probes: Probes): Promise<Outcome<string | undefined>> {
  if (options.authorization !== undefined) return success(basic(options.authorization))
  const basicSource = await readSource(options['auth-file'], options['auth-env'], probes)
  if (basicSource !== undefined) {
    if (!basicSource.ok) return basicSource
    if (basicSource.value.includes(':')) return success(basic(basicSource.value))
    return failure(
      'malformed',
      `the credentials for basic authentication must be USER:PASSWORD${addPastedCause(basicSource.value, /:/)}`,
    )
  }
  const token = await readSource(options['bearer-file'], options['bearer-env'], probes)
  if (token === undefined) return success(undefined)
  if (!token.ok) return token
  const bare = token.value.replace(/^(?:Authorization: *)?Bearer +/i, '')
  if (printable.test(bare)) return success(`Bearer ${bare}`)
  return failure(
    'malformed',
    `the bearer token is empty, or it contains spaces or control characters${addPastedCause(bare, /^[ -~]+$/)}`,
  )
}

/** The secret in a file or in an environment variable; undefined if neither option is given. */
export async function readSource(
  file: string | undefined,
  variable: string | undefined,
  probes: Probes,
): Promise<Outcome<string> | undefined> {
  if (variable !== undefined) {
    const value = probes.environment(variable)
    // The failure only names a variable that looks like a name: a wrong option, or a `$` before it, puts the secret itself here.
    return value.ok || /^[A-Z_]+\d?$/.test(variable)
      ? value
      : failure('missing', 'the environment variable is not set: give its name, not its value')
  }
  if (file === undefined) return undefined
  const bytes = await probes.readFile(file, secretLimit)
  if (bytes.ok) return findSecret(bytes.value, file)
  // Likewise, a file name that is not an absolute path may be the secret itself.
  return bytes.kind === 'denied' || /^\/.*\//.test(file)
    ? bytes
    : failure('missing', 'the file with the secret cannot be read: give its whole path, not its content')
}

function basic(credentials: string): string {
  return `Basic ${Buffer.from(credentials).toString('base64')}`
}
