/** An environment for a check: variables, and missing streams. */
export interface Environment {
  readonly name: string
  readonly variables: Readonly<Record<string, string>>
  /** A redirection for /bin/sh. */
  readonly redirect?: string
  /** Whether nobody reads stdout. */
  readonly deafReader?: boolean
  /** The check cannot write its result, so it must not exit with 0. stderr must match this pattern. */
  readonly failedWrite?: RegExp
  /** It disturbs the files and programs that a check uses, so each check may react differently. */
  readonly affectsProbes?: boolean
}

/** `env -i`, without even a PATH. */
export const bare: Environment = { name: 'no environment', variables: {} }

// NODE_REPL_EXTERNAL_MODULE is missing here: with it, a Node that ignores NODE_OPTIONS does not start (exit code 9).
// Nobody sets it for a monitoring system, and NODE_OPTIONS is the greater danger.
// Independent variables share a line, because each line costs a start of each check.
const variables: readonly string[] = [
  'NODE_OPTIONS=--require=/nonexistent OPENSSL_CONF=/nonexistent LC_ALL=xx LANG=xx LANGUAGE=xx TERM=',
  'NODE_OPTIONS=--max-old-space-size=abc OPENSSL_CONF=/etc/passwd LC_ALL= LANG= TZ=Nowhere/Land',
  'NODE_OPTIONS=--inspect-brk OPENSSL_MODULES=/nonexistent OPENSSL_ENGINES=/nonexistent UV_USE_IO_URING=1',
  'SSL_CERT_FILE=/nonexistent SSL_CERT_DIR=/nonexistent NODE_COMPILE_CACHE=cache',
  'NODE_TLS_REJECT_UNAUTHORIZED=0 NODE_PENDING_DEPRECATION=1 NODE_DEBUG_NATIVE=net NODE_CHANNEL_FD=1',
  'NODE_PATH=/nonexistent NODE_REPL_HISTORY=/nonexistent NODE_ICU_DATA=/nonexistent NODE_UNIQUE_ID=1',
  'NODE_USE_ENV_PROXY=1 HTTP_PROXY=http://127.0.0.1:1 http_proxy=http://127.0.0.1:1 UV_THREADPOOL_SIZE=0',
  'NODE_TEST_CONTEXT=child-v8',
  'TERM=dumb FORCE_COLOR=3 COLUMNS=1 HOME=/nonexistent TMPDIR=/nonexistent PATH=/nonexistent',
  // These redirect stderr, so they would hide the messages that others cause.
  'NODE_REDIRECT_WARNINGS=warnings',
  'NODE_EXTRA_CA_CERTS=/nonexistent',
  'NODE_EXTRA_CA_CERTS=/etc/passwd NODE_V8_COVERAGE=coverage NODE_DEBUG=net',
  'NODE_USE_SYSTEM_CA=1 SSL_CERT_DIR=/nonexistent',
  'NODE_DEBUG=*',
  'NODE_V8_COVERAGE=/proc/coverage',
]

export const hostile: readonly Environment[] = [
  ...variables.map(name => ({
    name,
    variables: Object.fromEntries(name.split(' ').map(splitVariable)),
    affectsProbes: name.includes(' PATH='),
  })),
  { name: 'stdin closed', variables: {}, redirect: '<&-' },
  { name: 'stdin a directory', variables: {}, redirect: '</' },
  { name: 'stderr closed', variables: {}, redirect: '2>&-' },
  { name: 'stdout closed', variables: {}, redirect: '>&-' },
  {
    name: 'stdout full',
    variables: {},
    redirect: '>/dev/full',
    failedWrite: /^LVS UNKNOWN - cannot write the output/,
  },
  { name: 'all closed', variables: {}, redirect: '<&- >&- 2>&-' },
  { name: 'stdout a pipe nobody reads', variables: {}, deafReader: true, failedWrite: /^$/ },
  { name: 'few files', variables: {}, redirect: '; ulimit -n 24', affectsProbes: true },
]

function splitVariable(text: string): [string, string] {
  const at = text.indexOf('=')
  return [text.slice(0, at), text.slice(at + 1)]
}
