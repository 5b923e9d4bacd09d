import type { HttpAttempt, TcpAttempt } from '../../../lib/checks/shared/requests/facts.ts'
import { type FailureKind, failure } from '../../../lib/host/probes/outcome.ts'
import type { ConnectionFacts } from '../../../lib/host/requests/connection-facts.ts'

export const vip = '192.0.2.10'
export const connection: ConnectionFacts = { address: vip, port: 80, connectMs: 10 }

/** A connection over TLS, with a certificate that expires in so many days. */
export function secured(daysLeft: number): ConnectionFacts {
  const tls = {
    version: 'TLSv1.3',
    cipher: 'TLS_AES_256_GCM_SHA384',
    subject: 'www.example.com',
    issuer: 'Example CA',
    names: ['www.example.com'],
    validFrom: '2026-01-01T00:00:00Z',
    validTo: '2026-12-01T00:00:00Z',
    daysLeft,
  }
  return { ...connection, tlsMs: 20, tls }
}

/** The answer of a healthy web server, with these differences. */
export function page(more: Partial<HttpAttempt> = {}): HttpAttempt {
  return {
    endpoint: `${vip}:80`,
    hops: [],
    connection,
    status: 200,
    statusLine: 'HTTP/1.1 200 OK',
    headers: [],
    bodyBytes: 74,
    bodyCut: false,
    searched: { headers: [], strings: [], notStrings: [] },
    firstByteMs: 90,
    totalMs: 100,
    ...more,
  }
}

export function status(code: number, reason: string, more: Partial<HttpAttempt> = {}): HttpAttempt {
  return page({ status: code, statusLine: `HTTP/1.1 ${code} ${reason}`.trimEnd(), ...more })
}

/** The greeting of a healthy mail server, with these differences. */
export function greeting(more: Partial<TcpAttempt> = {}): TcpAttempt {
  return {
    endpoint: `${vip}:25`,
    connection,
    received: '220 mx ready\r\n',
    bytes: 14,
    found: [true],
    ended: 'found',
    totalMs: 100,
    ...more,
  }
}

/** No answer, of HTTP or of another protocol. */
export function trouble(kind: FailureKind, text: string, more: Partial<HttpAttempt> = {}): HttpAttempt {
  return { endpoint: `${vip}:80`, hops: [], trouble: failure(kind, text), ...more }
}

export const refused = trouble('refused', 'connection refused')
