/** `@lvs/host/requests` sends pings and requests by TCP, TLS, UDP, DNS, HTTP and NRPE, and talks to databases. */

export { findCheckNrpe, isCutByNrpe, pluginDirectories, runNrpe } from '../requests/check-nrpe.ts'
export { waitForClosing } from '../requests/closing.ts'
export {
  type ConnectionFacts,
  findEarliestExpiry,
  type Timed,
  type TlsFacts,
} from '../requests/connection-facts.ts'
export type { DirectResult } from '../requests/direct-result.ts'
export {
  type DnsQuestion,
  type DnsRecord,
  type DnsResponse,
  identifyResponse,
  readResponse,
  writeQuery,
} from '../requests/dns-message.ts'
export { type CommitStall, isNearLimit } from '../requests/handshake/parse/condition.ts'
export {
  type HandshakeProtocol,
  type HandshakeResult,
  namesAddress,
  productNames,
  protocols,
} from '../requests/handshake/parse/handshake-result.ts'
export {
  findReplication,
  type NamedMember,
  type PatroniMember,
  readMember,
} from '../requests/handshake/parse/patroni.ts'
export {
  describePause,
  describeReplication,
  isReplicationBroken,
  maxReplicas,
  type ReplicaSeenByPrimary,
  type Replication,
  type ReplicationPause,
  replicationReasons,
  replicationStates,
} from '../requests/handshake/replication.ts'
export type { HaproxyStatsEndpoint } from '../requests/haproxy-statistics.ts'
export { BoundedBytes } from '../requests/http/bounded-bytes.ts'
export { findCharset, isAscii } from '../requests/http/charset.ts'
export { type Decoded, decode } from '../requests/http/decode.ts'
export type { HttpReply } from '../requests/http/http.ts'
export { type HttpViolation, httpViolations } from '../requests/http/parse/flaws.ts'
export { matchWithin } from '../requests/http/pattern.ts'
export type { HttpRequest } from '../requests/http/request.ts'
export { buildNrpeVersionRequest } from '../requests/nrpe.ts'
export type { PingReply, PingRequest } from '../requests/ping/ping.ts'
export { singlePing } from '../requests/ping/single-ping.ts'
export type { ProxyVersion } from '../requests/proxy-header.ts'
export { resolve } from '../requests/resolve.ts'
export type { HandshakeRequest, Target, TlsRequest, TlsVersion } from '../requests/target.ts'
export type { TcpReply, TcpRequest } from '../requests/tcp.ts'
export { findPortConvention, mayBePlainHttp, nrpePort } from '../requests/usual-ports.ts'
