/** Rules that many causes explain, for the file effects.ts of each check. */

/** Connections through a VIP fail or are slow. */
export const serviceFails = [
  ...['vip-failed', 'connections-failed', 'no-answer', 'refused', 'unreachable', 'broken-off', 'slow'],
]

/** A host or a VIP does not answer ping as it should. */
export const pingFails = ['no-reply', 'unreachable', 'loss', 'slow', 'duplicates']

/** Neither the VIP nor its services answer. */
export const vipFails = [...serviceFails, ...pingFails]

/** Clients reach another program than the service. */
export const wrongAnswers = ['status', 'content', 'malformed', 'mismatch', 'certificate-untrusted']

/** More than one host answers for a VIP. */
export const twoAnswer = ['split-brain', 'duplicate-on-holder', 'hand-over']

/** keepalived has removed a real server that fails its health check. */
export const serverRemoved = ['real-server-missing', 'real-server-inhibited', 'real-server-restless']

/** A virtual server has too few real servers. */
export const serversLacking = ['no-real-server', 'sorry-server-active', 'quorum-lost', 'clients-refused']

/** A director finds that real servers do not work. */
export const healthChecksFail = [
  ...serverRemoved,
  ...serversLacking,
  ...['failed-server-used', 'clients-unanswered', 'nat-answers-lost', 'nodest-blackhole'],
  'log-errors:no-destination',
]

/** A director has another role than usual, or changes it. */
export const rolesChange = ['role-unexpected', 'flapping', 'sync-group-torn']

/** A director rejects the adverts of the other one, or finds that both are MASTER. */
export const advertsRejected = [
  ...['vrid-taken', 'passwords-differ', 'authentication-differs', 'advert-int-differs', 'version-differs'],
  ...['advert-ttl', 'peer-unknown', 'cast-differs', 'advert-refused', 'other-vips', 'advert-int-changed'],
  ...['signature-missing', 'signature-invalid', 'signing-key-unknown', 'advert-too-long'],
].map(id => `log-errors:${id}`)

export const twoMasters = ['log-errors:two-masters', 'log-errors:equal-priority', 'log-errors:two-owners']
