import type { Given } from '../../runtime/cli/common.ts'
import type { ServiceOptions, serviceOptions } from './options.ts'

/** The options of a mode without TLS, for the code that all modes share. */
export function withoutTls<T extends Given<typeof serviceOptions>>(options: T): T & ServiceOptions {
  return {
    ...options,
    ssl: undefined,
    'no-verify': false,
    'ca-cert': undefined,
    'client-cert': undefined,
    'private-key': undefined,
    certificate: undefined,
  }
}
