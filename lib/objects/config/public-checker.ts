import { parseEndpoint, toAsciiName } from '@lvs/host/addresses'
import type { Checker, CheckerUrl, DescribedChecker } from '@lvs/host/keepalived-conf'
import { hidePath, isPlainPath } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { findPublicQuestion } from './public-question.ts'

/**
 * A health check that may have `question` (its whole request) and `source`. They only exist if this host has read the file.
 * The description that a director sends lacks them, so their absence proves nothing.
 */
export type KnownChecker = DescribedChecker & Pick<Checker, 'question' | 'source'>

const errorStatuses: readonly number[] = Array.from({ length: 200 }, (_, at) => 400 + at)

/**
 * Removes possible secrets from a health check of keepalived. `subject` is the path of HTTP_GET or SSL_GET.
 * If a part of the request was cut off, the path ends with a bare `?`: `/health?token=1` becomes `/health?`.
 * That includes a virtualhost with more than a host name, because people also put headers there.
 */
export function hideInChecker({
  subject,
  virtualHost,
  question,
  ...checker
}: KnownChecker): DescribedChecker {
  const path = /^(?:HTTP|SSL)_GET$/.test(checker.type) && subject?.startsWith('/') ? subject : undefined
  const host: string | undefined = toPublicHost(virtualHost)
  const lacksHost: boolean = host === undefined && virtualHost !== undefined
  const pages: readonly CheckerUrl[] = question?.kind === 'http' ? question.pages : []
  const otherHosts: string[] = uniq(pages.flatMap(page => toPublicHost(page.host) ?? [])).filter(
    each => each !== host,
  )
  const publicQuestion = findPublicQuestion(question)
  return {
    ...checker,
    ...(publicQuestion && { publicQuestion }),
    ...(question?.kind === 'http' && {
      pageCount: question.pages.length,
      comparesPage: question.pages.some(({ digest, hasRegex }) => digest !== undefined || hasRegex === true),
      ...describeErrors(question.pages[0]),
    }),
    ...(otherHosts.length > 0 && { otherHosts: otherHosts.slice(0, 100) }),
    subject: path === undefined || (isPlainPath(path) && !lacksHost) ? path : `${hidePath(path)}?`,
    virtualHost: host,
  }
}

/** Returns a virtualhost as clients send it, or undefined if it is more than a host and a port. */
export function toPublicHost(virtualHost = ''): string | undefined {
  const host: string = toAsciiName(virtualHost)
  return /^[\w.:[\]-]+$/.test(host) && parseEndpoint(host) !== undefined ? host : undefined
}

function describeErrors(page: CheckerUrl | undefined): Pick<DescribedChecker, 'acceptedErrors'> {
  const acceptedErrors: number[] = errorStatuses.filter(code =>
    page?.status.some(([first, last]) => first <= code && code <= last),
  )
  return acceptedErrors.length === 0 ? {} : { acceptedErrors }
}
