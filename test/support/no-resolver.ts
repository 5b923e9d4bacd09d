import dns from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'
import { isIP } from 'node:net'

// In a process of `npm test`, only localhost has an address, and each other name is unknown.

const real = dns.lookup

function lookup(host: string, ...rest: unknown[]): void {
  const error = Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' })
  if (host === 'localhost' || isIP(host) !== 0) Reflect.apply(real, dns, [host, ...rest])
  else setImmediate(rest.at(-1) as (error: Error) => void, error)
}

Object.assign(dns, { lookup })
syncBuiltinESMExports()
