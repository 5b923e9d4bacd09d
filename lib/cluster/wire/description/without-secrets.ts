import { checksumOfSecret } from '@lvs/host/data'
import { configurationSchema, type DescribedInstance, type DescribedModel } from '@lvs/host/keepalived-conf'
import { hideInChecker, type KnownChecker, toPublicHost } from '@lvs/objects/plan'
import { keepDeclared } from './keep-declared.ts'
import { passwordLength } from './public-lines.ts'

/** Replaces passwords and keys by checksums. Removes all that may contain one: scripts, queries, and most payloads of health checks. */
export function withoutSecrets(model: DescribedModel): DescribedModel {
  return keepDeclared(configurationSchema, {
    ...model,
    instances: model.instances.map(hideInInstance),
    virtualServers: model.virtualServers.map(block => ({
      ...block,
      virtualHost: toPublicHost(block.virtualHost),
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
 * Returns the `edition` of a health check: a checksum of the parts that keepalived compares at a reload, but that a description
 * omits. `question` is the request of the check, and `source` its own source address.
 */
export function makeEdition(checker: KnownChecker): string {
  const { question, source } = checker
  if (question?.kind !== 'http')
    return checksumOfSecret(
      JSON.stringify([source, question?.kind === 'udp' ? {} : { ...question, account: undefined }]),
    )
  const { subject, virtualHost } = hideInChecker(checker)
  // A path or a host that the description shows anyway counts as `true`.
  const pages = question.pages.map(({ path, host, status, digest, hasRegex }) => [
    path === subject || path,
    host === virtualHost || host,
    status,
    digest,
    hasRegex,
  ])
  return checksumOfSecret(JSON.stringify([source, pages]))
}
