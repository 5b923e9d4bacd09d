/** Declares what nginx may write for each variable of a `log_format`. */

/** The variables that contain each field, the best one first. */
export const fields = {
  time: ['msec', 'time_iso8601', 'time_local'],
  status: ['status'],
  client: ['remote_addr'],
  request: ['request_uri', 'request', 'uri', 'document_uri'],
  agent: ['http_user_agent'],
  host: ['host', 'http_host'],
  serverName: ['server_name'],
  port: ['server_port'],
  upstream: ['upstream_addr'],
  proxyHost: ['proxy_host'],
  headerTime: ['upstream_header_time'],
  responseTime: ['upstream_response_time'],
  requestTime: ['request_time'],
  bytes: ['body_bytes_sent', 'bytes_sent'],
} as const
export type Field = keyof typeof fields

/** True if all possible splits of a line must agree on this variable. The other values only describe the client and its request. */
export function needsProof(name: string): boolean {
  return /^(?:status|msec|time_\w+|request_time|upstream_(?:addr|header_time|response_time))$/.test(name)
}

/**
 * The patterns for the values of a variable. They must admit each value that nginx can write.
 * Otherwise a forged split of a line could be the only one.
 */
export interface VariableShape {
  /** Matches one of its characters. undefined if all values have the same length. */
  readonly letter: RegExp | undefined
  readonly longest: RegExp
  readonly whole: RegExp
  /** True if the value has one item for each server that nginx has tried. */
  readonly isList?: true
}

export interface Variable {
  /** The patterns for its values. undefined if a client may choose any text. */
  readonly shape?: VariableShape
  /** An ordinary text of a client is at least as long as this match. */
  readonly usual?: RegExp
  readonly example: string
}

function makeShape({ source }: RegExp, letter?: RegExp): VariableShape {
  return { letter, longest: new RegExp(source, 'y'), whole: new RegExp(`^(?:${source})$`) }
}

function makeList({ source }: RegExp, letter: RegExp): VariableShape {
  return { ...makeShape(new RegExp(`(?:${source})?(?:(?:, | : )(?:${source})?)*`), letter), isList: true }
}

const number: VariableShape = makeShape(/\d+/, /\d/)
const seconds: VariableShape = makeShape(/\d+\.\d+/, /[\d.]/)
const word: VariableShape = makeShape(/[\w.-]*/, /[\w.-]/)
const capitals: VariableShape = makeShape(/[A-Z_-]*/, /[A-Z_-]/)
const address: VariableShape = makeShape(
  /\d+\.\d+\.\d+\.\d+|[\da-f]*:[\da-f.]*:[\da-f.:]*|unix:[\w./-]*/,
  /[\w.:/-]/,
)
const servers: VariableShape = makeList(/[\w[-][\w.:/@~+[\]-]*/, /[\w.:/@~+[\], -]/)

/** The known variables. nginx before 1.21.1 accepts spaces in a host and in a URI, so these have no shape. */
const variables: readonly (readonly [names: RegExp, variable: Variable])[] = [
  [
    /^time_local$/,
    { shape: makeShape(/\d\d\/\w{3}\/\d{4}:[\d:]{8} [+-]\d{4}/), example: '31/Dec/2026:19:20:08 +0000' },
  ],
  [
    /^time_iso8601$/,
    { shape: makeShape(/[\d-]{10}T[\d:]{8}[+-]\d\d:\d\d/), example: '2026-12-31T19:20:08+00:00' },
  ],
  [/^msec$/, { shape: seconds, example: '1798744808.123' }],
  [/^status$/, { shape: makeShape(/\d{3}/), example: '502' }],
  [/^request_time$/, { shape: seconds, example: '0.012' }],
  [/^(?:(?:realip_)?remote|server)_addr$/, { shape: address, example: '192.0.2.1' }],
  [/^(?:remote|server)_port$/, { shape: makeShape(/\d+|-?/, /[\d-]/), example: '443' }],
  [
    /^(?:pid|(?:body_)?bytes_sent|request_length|connection(?:_requests)?)$/,
    { shape: number, example: '157' },
  ],
  [/^upstream_addr$/, { shape: servers, example: '192.0.2.21:80' }],
  [
    /^upstream_(?:connect|header|response)_time$/,
    { shape: makeList(/\d+\.\d+|-/, /[\d.,: -]/), example: '0.011' },
  ],
  [
    /^upstream_(?:status|response_length|bytes_(?:sent|received))$/,
    { shape: makeList(/\d+|-/, /[\d,: -]/), example: '504' },
  ],
  [
    /^(?:request_(?:method|completion)|(?:upstream_cache|limit_req|limit_conn)_status)$/,
    { shape: capitals, example: 'GET' },
  ],
  [/^scheme$/, { shape: makeShape(/https?/, /[htps]/), example: 'https' }],
  [/^server_protocol$/, { shape: makeShape(/HTTP\/[\d.]+ *|-?/, /[HTP/\d. -]/), example: 'HTTP/1.1' }],
  [/^(?:pipe|https|hostname|gzip_ratio|request_id|ssl_(?:protocol|cipher))$/, { shape: word, example: 'a' }],
  [/^server_name$/, { shape: makeShape(/~[^ "\t]*|[^ "\t/|]*/, /[^ "\t]/), example: 'a.example' }],
  [/^(?:http_|proxy_)?host$/, { usual: /[\w.-]*/y, example: 'b.example' }],
  [/^request$/, { usual: /[A-Z]+ \S+ HTTP\/[\d.]+/y, example: 'GET /a/b?c HTTP/1.1' }],
  [/^(?:request_|document_)?uri$/, { usual: /\/[^ ?|]*/y, example: '/a/b' }],
  [
    /^http_user_agent$/,
    { usual: /[^|"]*/y, example: 'Mozilla/5.0 (X11; Linux) (KHTML, like Gecko) Chrome/124.0' },
  ],
  [/forwarded_for$/, { usual: /(?:[\w.:]+, )*[\w.:]+/y, example: '192.0.2.2, 192.0.2.3' }],
  [/_(?:length|status|code|size|port)$/, { example: '123' }],
]

export function findVariable(name: string): Variable {
  return variables.find(([names]) => names.test(name))?.[1] ?? { example: 'text' }
}

/**
 * True if a client can put a line break into this variable.
 * A request line or a header ends at a line break, but a body or a decoded text does not.
 */
export function mayBreakLine(name: string): boolean {
  const isRaw: boolean = /^(?:request|request_uri|host|(?:http|cookie)_\w+)$/.test(name)
  return !isRaw && findVariable(name).shape === undefined
}
