import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Host } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { first, kernel, onHost, real, second, titles, vip, virtual } from './situations.ts'

const page = (status: number, body = 'hello'): string => `HTTP/1.1 ${status} Status\r\n\r\n${body}`
const refused = failure('refused', 'connection refused')

/** keepalived has removed the first real server. Its health check asks port 8008 for this path. */
function askFor(
  path: string,
  answers: Host['answers'],
  used: readonly string[] = [second],
  ...argv: string[]
) {
  const check = ['HTTP_GET {', 'connect_port 8008', 'url {', `path ${path}`, 'status_code 200', '}', '}']
  const config = virtual('192.0.2.10 80', real('192.0.2.11 80', ...check), real('192.0.2.12 80', ...check))
  const commands = { 'ipvsadm -Sn': { stdout: kernel(`-t ${vip} -s rr`, ...used) } }
  return onHost(
    { config, files: { '/proc/net/ip_vs': titles }, commands, answers },
    '--ipvsadm',
    '-t',
    '60',
    ...argv,
  )
}

const replica = {
  '192.0.2.11:8008': page(503, '{"state": "running", "role": "replica"}'),
  [first]: page(200),
}
const silent = { ...replica, '192.0.2.11:8008': page(503) }
const primary = { '192.0.2.12:8008': page(200), [second]: page(200) }

export const standbys: Scenarios = {
  'a replica fails the health check for the primary': {
    ...askFor('/primary', { ...replica, ...primary }),
    state: 'OK',
    rules: [],
  },
  'a real server fails the health check for the primary, but reports no role': {
    ...askFor('/primary', { ...silent, ...primary }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    hints: ['--role-checks'],
  },
  '--role-checks declares that it is a standby': {
    ...askFor('/primary', { ...silent, ...primary }, [second], '--role-checks'),
    state: 'OK',
  },
  'a replica fails the health check for replicas': {
    ...askFor('/replica', { ...replica, ...primary }),
    state: 'WARNING',
    rules: ['real-server-missing'],
  },
  'a path only begins like a role': {
    ...askFor('/masterdata', { ...replica, ...primary }),
    state: 'WARNING',
    rules: ['real-server-missing'],
  },
  'the service of a replica is dead, but its health check answers': {
    ...askFor('/primary', { ...replica, ...primary, [first]: refused }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['connection refused'],
  },
  'the health check of a replica is refused': {
    ...askFor('/primary', { ...replica, ...primary, '192.0.2.11:8008': refused }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['connection refused on port 8008'],
  },
  'no real server is the primary': {
    ...askFor('/primary', { ...replica, ...primary, '192.0.2.12:8008': page(503) }, []),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    hints: ['Keep the health check'],
  },
}
