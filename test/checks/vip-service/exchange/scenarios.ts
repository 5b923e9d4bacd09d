import type { TcpAttempt } from '../../../../lib/checks/shared/requests/facts.ts'
import type { DatabaseHealth } from '../../../../lib/host/requests/handshake/parse/condition.ts'
import type {
  HandshakeProtocol,
  HandshakeResult,
} from '../../../../lib/host/requests/handshake/parse/handshake-result.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { greeting, status, vip } from '../attempts.ts'

const ports: Readonly<Record<HandshakeProtocol, number>> = {
  postgresql: 5432,
  mysql: 3306,
  redis: 6379,
  smtp: 25,
}

/** @param direct the answers of real servers */
function ask(
  protocol: HandshakeProtocol,
  through: readonly HandshakeResult[],
  argv: readonly string[] = [],
  direct: readonly HandshakeResult[] = [],
): Pick<Scenario, 'argv' | 'facts'> {
  const attempt = (host: string, standing: HandshakeResult): TcpAttempt =>
    greeting({ endpoint: `${host}:${ports[protocol]}`, received: '', bytes: 0, found: [], standing })
  return {
    argv: ['--tcp', `${vip}:${ports[protocol]}`, '--protocol', protocol, ...argv],
    facts: {
      vip: through.map(each => attempt(vip, each)),
      realServers: direct.map((each, at) => attempt(`192.0.2.2${at + 1}`, each)),
    },
  }
}

const primary: HandshakeResult = { kind: 'serves', isReadOnly: false }
const replica: HandshakeResult = { kind: 'serves', isReadOnly: true }
const noEntry: HandshakeResult = { kind: 'refuses us', words: 'no pg_hba.conf entry' }
const login = ['--auth-file', 'login']

const withCondition = (standing: HandshakeResult, condition: DatabaseHealth): HandshakeResult => ({
  ...standing,
  condition,
})
const stopped: DatabaseHealth = { replication: { state: 'stopped', reason: 'error', code: 1062 } }

function reject(protocol: HandshakeProtocol, words: string, hint: string): Scenario {
  const call = ask(protocol, [{ kind: 'rejects clients', words }])
  return { ...call, state: 'CRITICAL', rules: ['clients-rejected'], names: [words], hints: [hint] }
}

export const exchangeScenarios: Scenarios = {
  'a writable database': { ...ask('redis', [primary]), state: 'OK', names: ['writable'] },
  'a full database': reject('postgresql', 'sorry, too many clients already', 'max_connections'),
  'a blocked proxy': reject('mysql', "Host '192.0.2.1' is blocked", 'flush-hosts'),
  'Redis cannot save': reject('redis', 'MISCONF Errors writing to the AOF file', 'disk'),
  'Redis is protected': reject('redis', 'DENIED Redis is running in protected mode', 'protected-mode'),
  'Redis is loading': reject('redis', 'LOADING Redis is loading the dataset in memory', 'Wait'),
  'a mail server shuts down': reject('smtp', '421 4.3.2 Service shutting down', 'log'),
  'a replica at the VIP': { ...ask('redis', [replica]), state: 'CRITICAL', rules: ['read-only'] },
  'a replica at the VIP, --read-only': { ...ask('redis', [replica], ['--read-only']), state: 'OK' },
  'Redis is full': {
    ...ask('redis', [withCondition(primary, { refusal: 'memory' })]),
    state: 'CRITICAL',
    rules: ['writes-refused'],
    hints: ['maxmemory'],
  },
  'Redis lacks replicas': {
    ...ask('redis', [withCondition(primary, { refusal: 'replicas' })]),
    state: 'CRITICAL',
    rules: ['writes-refused'],
    hints: ['min-replicas-to-write'],
  },
  'Redis is full, --read-only': {
    ...ask('redis', [withCondition(primary, { refusal: 'memory' })], ['--read-only']),
    state: 'OK',
  },
  'Redis is nearly full': {
    ...ask('redis', [withCondition(primary, { memory: { used: 1e9, limit: 2 ** 30 } })]),
    state: 'WARNING',
    rules: ['database-nearly-full'],
    names: ['93 %'],
  },
  'Galera is not ready': {
    ...ask('mysql', [withCondition(primary, { refusal: 'galera' })], login),
    state: 'CRITICAL',
    rules: ['clients-rejected'],
  },
  'few connections are left': {
    ...ask('postgresql', [withCondition(primary, { connections: { used: 90, limit: 97 } })], login),
    state: 'WARNING',
    rules: ['database-nearly-full'],
  },
  'only the connections of the check fill the server': {
    ...ask('redis', Array(2).fill(withCondition(primary, { connections: { used: 9, limit: 10 } })), [
      '--connections',
      '2',
    ]),
    state: 'OK',
  },
  'Redis rejects other clients': {
    ...ask('redis', [withCondition(primary, { connections: { used: 99, limit: 100 }, isRejecting: true })]),
    state: 'CRITICAL',
    rules: ['database-nearly-full'],
  },
  'clients wait for a lock': {
    ...ask('mysql', [withCondition(primary, { waiting: { clients: 2, seconds: 47 } })], login),
    state: 'WARNING',
    rules: ['clients-wait-for-lock'],
  },
  'commits hang, and keep their locks': {
    ...ask(
      'postgresql',
      [
        withCondition(primary, {
          stall: { cause: 'replica', clients: 5 },
          waiting: { clients: 2, seconds: 47 },
        }),
      ],
      login,
    ),
    state: 'CRITICAL',
    rules: ['commits-hang'],
    hints: ['synchronous_standby_names'],
  },
  'a commit waits for disk space': {
    ...ask('mysql', [withCondition(primary, { stall: { cause: 'disk', clients: 1 } })], login),
    state: 'CRITICAL',
    rules: ['commits-hang'],
    names: ['disk'],
  },
  'an idle primary lacks its synchronous replica': {
    ...ask('mysql', [withCondition(primary, { lacksSyncReplica: true })], login),
    state: 'WARNING',
    rules: ['commits-hang'],
  },
  'readers need no synchronous replica': {
    ...ask('mysql', [withCondition(primary, { lacksSyncReplica: true })], [...login, '--read-only']),
    state: 'OK',
  },
  'a real server has stopped replicating': {
    ...ask('mysql', [primary], login, [primary, withCondition(replica, stopped)]),
    state: 'WARNING',
    rules: ['replication-stopped'],
    names: ['192.0.2.22', '1062'],
  },
  'a promoted server keeps its old source': {
    ...ask('mysql', [withCondition(primary, stopped)], login),
    state: 'OK',
  },
  'a replica has just lost its link': {
    ...ask(
      'redis',
      [withCondition(replica, { replication: { state: 'interrupted', seconds: 3 } })],
      ['--read-only'],
    ),
    state: 'OK',
  },
  'a real server may be a replica': { ...ask('redis', [primary], [], [primary, replica]), state: 'OK' },
  'the VIP leads to the replica among its real servers': {
    ...ask('redis', [replica, replica], ['--connections', '2'], [primary, replica]),
    state: 'CRITICAL',
    rules: ['connections-failed'],
    names: ['read-only'],
    hints: ['writable server'],
  },
  'no line in pg_hba.conf': {
    ...ask('postgresql', [noEntry]),
    state: 'OK',
    rules: ['login-refused'],
    hints: ['host postgres lvs_checks'],
  },
  'a refused login': { ...ask('postgresql', [noEntry], login), state: 'UNKNOWN', rules: ['login-refused'] },
  'an error that may concern only this host': {
    ...ask('smtp', [{ kind: 'unclear', words: '554 Access denied' }]),
    state: 'UNKNOWN',
    rules: ['login-refused'],
  },
  'a login that may not read the role': {
    ...ask('redis', [{ kind: 'serves' }], login),
    state: 'UNKNOWN',
    rules: ['login-refused'],
  },
  'a part of Kubernetes has failed': {
    argv: ['-H', vip],
    facts: {
      vip: [status(500, 'Internal Server Error', { failedParts: '[-]etcd failed' })],
      realServers: [],
    },
    state: 'CRITICAL',
    rules: ['status'],
    names: ['[-]etcd failed'],
    hints: ['kubectl'],
  },
}
