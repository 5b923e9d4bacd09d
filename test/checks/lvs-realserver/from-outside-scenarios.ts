import type { RemoteServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import type { TcpAttempt } from '../../../lib/checks/shared/requests/facts.ts'
import { type Failure, type FailureKind, failure, success } from '../../../lib/host/probes/outcome.ts'
import type { PingReply } from '../../../lib/host/requests/ping/ping.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { good, silent } from '../vip-ping/replies.ts'

const rip = '192.0.2.11'
const argv = ['-H', rip]
const http = [...argv, '-u', '/health']

const remote = (facts: Partial<RemoteServerFacts>): { readonly remote: RemoteServerFacts } => ({
  remote: { ports: [], ...facts },
})
const ping = (answer: Partial<PingReply> | Failure): Pick<RemoteServerFacts, 'ping'> => ({
  ping: {
    target: rip,
    answer: 'ok' in answer ? answer : success({ ...good, address: rip, ...answer }),
  },
})
const onLoopback = { address: rip, interface: 'lo', quiet: true, ordinary: false }
const noRoute = failure('unreachable', 'this host has no route to it')
const open = (port: number): TcpAttempt => ({ endpoint: `${rip}:${port}`, bytes: 0, totalMs: 4 })
const fails = (port: number, kind: FailureKind, text: string): TcpAttempt => ({
  endpoint: `${rip}:${port}`,
  trouble: failure(kind, text),
})
const page = (statusLine: string, found = true): Pick<RemoteServerFacts, 'page'> => ({
  page: {
    endpoint: `${rip}:80`,
    hops: [],
    status: Number(statusLine.split(' ')[1]),
    statusLine,
    headers: [],
    bodyBytes: 7,
    searched: { headers: [], strings: [{ text: 'welcome', found }], notStrings: [] },
    totalMs: 4,
  },
})

/** From the monitoring host: check_vip_ping and check_vip_service have the rules and the sentences. */
export const remoteScenarios: Scenarios = {
  '-H: ping, two ports and a page are well': {
    argv: http,
    facts: remote({ ...ping({}), ports: [open(443), open(8080)], ...page('HTTP/1.1 200 OK') }),
    state: 'OK',
    names: [rip, '443', '8080', '200 OK'],
  },
  '-H: ping alone': { argv, facts: remote(ping({})), state: 'OK', names: [rip, '0.09 ms'] },
  '-H: the address is a VIP on lo of this host': {
    argv: [...argv, '-p', '80'],
    facts: remote({ ...ping({}), ports: [open(80)], own: onLoopback }),
    state: 'UNKNOWN',
    rules: ['asked-itself'],
    names: [rip, 'lo'],
    hints: [`check_lvs_realserver --vip ${rip} -p 80`],
  },
  '-H: the address is a VIP or a second address on eth0 of this host': {
    argv,
    facts: remote({ ...ping({}), own: { ...onLoopback, interface: 'eth0', quiet: false } }),
    state: 'OK',
    rules: ['asked-itself'],
    names: [rip, 'eth0'],
  },
  '-H: a port is closed at a VIP of this host': {
    argv,
    facts: remote({ ...ping({}), ports: [fails(80, 'refused', 'connection refused')], own: onLoopback }),
    state: 'CRITICAL',
    rules: ['refused'],
  },
  '-H: one port is closed': {
    argv,
    facts: remote({ ...ping({}), ports: [open(80), fails(81, 'refused', 'connection refused')] }),
    state: 'CRITICAL',
    rules: ['refused'],
    names: [`${rip}:81`],
  },
  '-H: the host is down: one problem': {
    argv,
    facts: remote({
      ...ping({ ...silent, address: rip }),
      ports: [fails(80, 'timeout', 'no answer within 10 s'), fails(443, 'timeout', 'no answer within 10 s')],
    }),
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: [rip],
  },
  '-H: ping is filtered, the service answers': {
    argv,
    facts: remote({ ...ping({ ...silent, address: rip }), ports: [open(80)] }),
    state: 'CRITICAL',
    rules: ['no-reply'],
    names: [rip],
  },
  '-H: packets are lost, late and answered twice': {
    argv,
    facts: remote(ping({ received: 1, rta: 300, duplicates: 1 })),
    state: 'CRITICAL',
    rules: ['loss', 'slow', 'duplicates'],
    names: [rip, '80 %'],
  },
  ...Object.fromEntries(
    (
      [
        ['unreachable', 'UNKNOWN', 'own-network'],
        ['unresolved', 'UNKNOWN', 'name-not-resolved'],
        ['missing', 'UNKNOWN', 'no-ping'],
        ['denied', 'UNKNOWN', 'not-permitted'],
        ['timeout', 'UNKNOWN', 'ping-hung'],
        ['malformed', 'UNKNOWN', 'ping-failed'],
      ] as const
    ).map(([kind, state, rule]) => [
      `-H: ping fails: ${kind}`,
      { argv, facts: remote(ping(failure(kind, 'as ping reports it'))), state, rules: [rule] },
    ]),
  ),
  '-H: a router reports that it is unreachable': {
    argv,
    facts: remote(ping({ ...silent, notices: [{ from: '192.0.2.1', text: 'host unreachable', count: 5 }] })),
    state: 'CRITICAL',
    rules: ['unreachable'],
  },
  '-H: this host has no route, so its ports are not a second problem': {
    argv,
    facts: remote({
      ...ping(noRoute),
      ports: [{ endpoint: `${rip}:80`, trouble: { ...noRoute, code: 'ENETUNREACH' } }],
    }),
    state: 'UNKNOWN',
    rules: ['own-network'],
  },
  '-H: a service fails in every way': {
    argv,
    facts: remote({
      ports: [
        fails(1, 'timeout', 'no answer within 10 s'),
        fails(2, 'refused', 'connection refused'),
        fails(3, 'closed', 'connection closed'),
        fails(4, 'malformed', 'not an HTTP answer'),
        fails(5, 'untrusted', 'the certificate has expired'),
        fails(6, 'unresolved', 'the name has no address'),
      ],
    }),
    state: 'CRITICAL',
    rules: ['no-answer', 'refused', 'broken-off', 'malformed', 'certificate-untrusted', 'cannot-ask'],
    names: [`${rip}:1`],
  },
  '-H: the page has an error': {
    argv: http,
    facts: remote({ ...ping({}), ...page('HTTP/1.1 503 Service Unavailable') }),
    state: 'CRITICAL',
    rules: ['status'],
    names: [`${rip}:80`, '503'],
  },
  '-H: the page has another text': {
    argv: [...http, '-s', 'welcome'],
    facts: remote({ ...ping({}), ...page('HTTP/1.1 200 OK', false) }),
    state: 'CRITICAL',
    rules: ['content'],
    names: [`${rip}:80`, 'welcome'],
  },
}
