import type { Failure, FailureKind } from '../../outcome.ts'

/** The result of a health check that was repeated. Plain JSON without secrets. */
export type Verdict =
  | { readonly result: 'passed' }
  | {
      readonly result: 'failed'
      /** `answer`: the server answers, but not as expected. */
      readonly kind: FailureKind | 'answer'
      /** `/health answers 404`, `connection refused` */
      readonly text: string
      readonly expected?: string
      readonly hint?: string
      /** The error of the system, such as `EINVAL`. */
      readonly code?: string
      /** The URL that failed, without secrets. */
      readonly url?: string
      /** The host name that the check sends, if it is not that of the URL. */
      readonly host?: string
    }
  /** The check was not repeated, or its result proves nothing. */
  | { readonly result: 'unknown'; readonly text: string }

/** The text if a real server does not react at all. */
export const noAnswerText = 'no answer'

export const passed: Verdict = { result: 'passed' }

export function unknown(text: string): Verdict {
  return { result: 'unknown', text }
}

export function wrongAnswer(text: string, expected?: string): Verdict {
  return { result: 'failed', kind: 'answer', text, expected }
}

/** Errors of this host, with a sentence about a real server. */
const ownErrors: Readonly<Record<string, readonly [text: string, hint: string]>> = {
  EINVAL: ['this host has a blackhole route to it', 'Show the route: ip route show type blackhole'],
  EADDRNOTAVAIL: [
    'this host has no free port for the connection',
    'Look for what uses them: ss -s; sysctl net.ipv4.ip_local_port_range',
  ],
}

/** The verdict for a probe without an answer. */
export function failedWith({ kind, text, hint, code = '' }: Failure): Verdict {
  const own = ownErrors[code]
  if (own !== undefined) return { result: 'failed', kind, text: own[0], hint: own[1], code }
  // How long the check waited depends on its own deadline.
  const short = kind === 'timeout' ? noAnswerText : text.replace(/^no answer within [\d.]+ s, but /, '')
  return { result: 'failed', kind, text: short, hint }
}
