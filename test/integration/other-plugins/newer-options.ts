import type { Peer } from './case.ts'

/** Options that monitoring-plugins has added between 2.3.3 and 3.0.3, and what to use instead. Our checks refuse them. */
export const newerOptions: readonly (readonly [peer: Peer, option: string, instead: string])[] = [
  ['check_http', '--state-regex', '`--state content=warning`. It also applies to `-s` and `-d`.'],
  ['check_http', '--timeout-result', '`--state no-answer=STATE`'],
  ['check_tcp', '--output-format', '`--output json`, which has other keys'],
  ['check_curl', '--output-format', '`--output json`, which has other keys'],
  ['check_curl', '--proxy', '`-I PROXY -p PORT -u http://HOST/`'],
  ['check_curl', '-x', 'The same as for `--proxy`.'],
  ['check_curl', '--noproxy', 'Nothing: our check ignores the proxy variables of the environment.'],
]
