/**
 * Evaluates the protocol handshake of --protocol: whether a database or mail server serves clients, and whether it accepts
 * writes.
 */

import { type Action, fix, inspect, orElse, type ProblemSubjects } from '@lvs/host/findings'
import { type HandshakeProtocol, type HandshakeResult, productNames } from '@lvs/host/requests'
import { quote, say } from '@lvs/plugin/text'
import { adviseMysqlUnblock, isMysqlHostBlocked } from '../../blocked-host.ts'
import type { ProbedServer, ResponseProblem } from '../connection/judge.ts'
import { type TcpGiven, usesLogin } from '../tcp/options.ts'
import { ifOnlyCheckRefused } from './rules.ts'

const subjects: Readonly<Record<HandshakeProtocol, string>> = { ...productNames, smtp: 'the mail server' }

const refusals = {
  memory: {
    because: 'it has reached maxmemory, and cannot evict keys',
    advice: 'Raise maxmemory, or delete keys. If it is a cache, set maxmemory-policy to allkeys-lru',
  },
  replicas: {
    because: 'it has fewer replicas than min-replicas-to-write demands',
    advice: 'Bring its replicas back, or lower min-replicas-to-write',
  },
} as const

/** Describes a server that serves: `answers as Redis (writable)`. */
export function describeHandshakeResult(
  protocol: HandshakeProtocol,
  { isReadOnly, condition }: HandshakeResult,
): string {
  // Redis reports that it refuses writes. The others look the same with a full disk, so the check only knows their mode.
  const mode: string = protocol === 'redis' ? 'writable' : 'read-write mode'
  const role: string =
    isReadOnly === undefined || condition?.refusal ? '' : isReadOnly ? ' (read-only)' : ` (${mode})`
  return `answers as ${productNames[protocol]}${role}`
}

/**
 * Returns the problem that the handshake shows, or undefined if the server serves. `words` is its error text.
 * The kind `refuses us` only concerns the login or the host of the check, but `unclear` may concern all clients.
 * Only the VIP must be writable, because a real server (with `about.host`) may be a replica.
 */
export function judgeHandshakeResult(
  { name, report }: ProbedServer,
  protocol: HandshakeProtocol,
  { kind, words = '', isReadOnly, condition: { refusal } = {} }: HandshakeResult,
  options: TcpGiven,
  about: ProblemSubjects,
): ResponseProblem | undefined {
  const subject: string = subjects[protocol]
  const judge = (
    rule: Parameters<ProbedServer['report']>[0],
    reason: string,
    facts: Parameters<ProbedServer['report']>[2],
  ) => ({
    finding: report(rule, say`${name}: ${reason}`, facts),
    reason,
  })
  const [error, values] = [quote(words, 110), { namesCause: true }]
  if (kind === 'rejects clients')
    return judge('clients-rejected', `${subject} rejects clients: ${error}`, {
      values,
      actions: [adviseOnRejection(protocol, words)],
    })
  if (kind !== 'serves') {
    const isHarmless: boolean = kind === 'refuses us' && !usesLogin(options)
    return judge('login-refused', `${subject} answers, but refuses the check: ${error}`, {
      case: isHarmless ? ifOnlyCheckRefused : undefined,
      values: kind === 'unclear' ? { error } : {},
      actions: [
        isMysqlHostBlocked(words)
          ? adviseMysqlUnblock('the database server')
          : adviseOnLogin(protocol, options),
      ],
    })
  }
  if (refusal === 'galera')
    return judge('clients-rejected', `${subject} rejects all statements: this node of Galera is not ready`, {
      values,
      actions: [
        inspect('Read wsrep_cluster_status and the log of this node. It may have lost the other nodes'),
      ],
    })
  if (options['read-only'] || about.host !== undefined) return undefined
  if (refusal !== undefined) {
    const { because, advice } = refusals[refusal]
    return judge('writes-refused', `${subject} refuses writes: ${because}`, {
      values,
      actions: [fix(advice)],
    })
  }
  const allow: Action = orElse(fix('If clients only read here, use the option read-only'))
  if (isReadOnly)
    return judge('read-only', `${subject} is read-only, so writes fail`, {
      values,
      actions: [fix('Move the VIP to the writable server. If all servers are read-only, promote one'), allow],
    })
  if (isReadOnly === false || !usesLogin(options)) return undefined
  return judge('login-refused', `${subject} does not show the check whether it is writable`, {
    actions: [
      fix('Allow the account to read the role of the server. In Redis, that is the command INFO'),
      allow,
    ],
  })
}

const limits: Readonly<Record<HandshakeProtocol, string>> = {
  postgresql: 'max_connections',
  mysql: 'max_connections',
  redis: 'maxclients',
  smtp: 'its limit of processes',
}

function adviseOnRejection(protocol: HandshakeProtocol, words: string): Action {
  const subject: string = subjects[protocol]
  if (isMysqlHostBlocked(words)) return adviseMysqlUnblock('the database server')
  if (/too many|slots|max number|no more conn|ports are busy/i.test(words))
    return fix(`End idle connections to ${subject}, or raise ${limits[protocol]}`)
  if (/^MISCONF/.test(words))
    return fix('Free the disk of Redis, or let it write to its directory. Its log names the error')
  if (/^DENIED/.test(words)) return fix('Give Redis a password, or turn off its protected-mode')
  if (/^LOADING|starting up|recovery|not yet/.test(words))
    return inspect(`Wait until ${subject} has started. Its log shows the progress`)
  return inspect(`Read the log of ${subject}: it shows when and why this began`)
}

function adviseOnLogin(protocol: HandshakeProtocol, options: TcpGiven): Action {
  if (usesLogin(options))
    return fix('Restore the account if it was lost or changed. Otherwise correct the file of --auth-file')
  if (protocol !== 'postgresql') return fix(`Let ${subjects[protocol]} accept connections from this host`)
  const { database = 'postgres', user = 'lvs_checks' } = options
  return fix(
    `Add 'host ${database} ${user} ADDRESS/32 scram-sha-256' at the top of pg_hba.conf, or use --user and --database`,
  )
}
