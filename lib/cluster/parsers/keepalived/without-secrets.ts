import { checksumOfSecret } from '@lvs/checks/core'
import {
  type Checker,
  type CheckerUrl,
  configurationSchema,
  type DescribedChecker,
  type DescribedInstance,
  type DescribedModel,
} from '@lvs/checks/parsers'
import { hidePath, isPlainPath } from '@lvs/plugin/text'
import { keepDeclared } from '../keep-declared.ts'
import { passwordLength } from './public-lines.ts'
import { findPublicQuestion } from './public-question.ts'

/**
 * A health check that may have `question` and `source`. They only exist if this host has read the file itself.
 * In a description, their absence proves nothing.
 */
export type KnownChecker = DescribedChecker & Pick<Checker, 'question' | 'source'>

const errorStatuses: readonly number[] = Array.from({ length: 200 }, (_, at) => 400 + at)

/** Replaces passwords and keys by checksums. Removes all that may contain one: scripts, queries, and most payloads of health checks. */
export function withoutSecrets(model: DescribedModel): DescribedModel {
  return keepDeclared(configurationSchema, {
    ...model,
    instances: model.instances.map(hideInInstance),
    virtualServers: model.virtualServers.map(block => ({
      ...block,
      realServers: block.realServers.map(server => ({
        ...server,
        checkers: server.checkers.map(checker => ({
          ...hideInChecker(checker),
          edition: makeEdition(checker),
        })),
      })),
    })),
  })
}

function hideInInstance({
  authentication,
  hmac,
  hmacSecrets,
  ...instance
}: DescribedInstance): DescribedInstance {
  return {
    ...instance,
    authentication: authentication && {
      ...authentication,
      password: checksumOfSecret(authentication.password.slice(0, passwordLength)),
    },
    hmac: hmac && {
      ...hmac,
      keys: hmac.keys.map(({ id, mark, bytes }) => ({ id, mark, bytes: bytes && checksumOfSecret(bytes) })),
    },
    hmacSecrets: hmacSecrets && [],
  }
}

/**
 * Removes possible secrets from a health check.
 * A path ends with `?` if a part was cut off, so that the monitoring host knows it.
 * People also put headers into the path and the virtual host.
 */
export function hideInChecker({
  subject,
  virtualHost,
  question,
  ...checker
}: KnownChecker): DescribedChecker {
  const path = /^(?:HTTP|SSL)_GET$/.test(checker.type) && subject?.startsWith('/') ? subject : undefined
  const publicQuestion = findPublicQuestion(question)
  return {
    ...checker,
    ...(publicQuestion && { publicQuestion }),
    ...(question?.kind === 'http' && {
      pageCount: question.pages.length,
      comparesPage: question.pages.some(({ digest, hasRegex }) => digest !== undefined || hasRegex === true),
      ...describeErrors(question.pages[0]),
    }),
    subject: path === undefined || isPlainPath(path) ? path : `${hidePath(path)}?`,
    virtualHost: /^[\w.:[\]-]+$/.test(virtualHost ?? '') ? virtualHost : undefined,
  }
}

function describeErrors(page: CheckerUrl | undefined): Pick<DescribedChecker, 'acceptedErrors'> {
  const acceptedErrors: number[] = errorStatuses.filter(code =>
    page?.status.some(([first, last]) => first <= code && code <= last),
  )
  return acceptedErrors.length === 0 ? {} : { acceptedErrors }
}

/** Returns a checksum of what keepalived compares in a health check at a reload, except for what a description shows anyway. */
export function makeEdition(checker: KnownChecker): string {
  const { question, source } = checker
  if (question?.kind !== 'http')
    return checksumOfSecret(
      JSON.stringify([source, question?.kind === 'udp' ? {} : { ...question, account: undefined }]),
    )
  const { subject, virtualHost } = hideInChecker(checker)
  const pages = question.pages.map(({ path, host, status, digest, hasRegex }) => [
    path === subject || path,
    host === virtualHost || host,
    status,
    digest,
    hasRegex,
  ])
  return checksumOfSecret(JSON.stringify([source, pages]))
}
