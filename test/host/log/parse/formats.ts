/** A message as keepalived sends it. */
export interface Message {
  readonly time: number
  readonly tag: string
  readonly text: string
}

const iso = (time: number) => new Date(time).toISOString()
const utc = (time: number) => new Date(time).toUTCString().split(/,? /)
const bsd = (time: number) => `${utc(time)[2]} ${utc(time)[1]} ${utc(time)[4]}`
const ctime = (time: number) => `${utc(time)[0]} ${bsd(time)} ${utc(time)[3]}`
/** The container has another time zone than its host. */
const printed = ({ time, text }: Message) => `${ctime(time - 8 * 3_600_000)}: ${text}`
const syslog = ({ tag, text }: Message) => `d1 ${tag}[31]: ${text}`
const journal = ({ time, tag, text }: Message) => ({
  __CURSOR: `s=${'0'.repeat(32)};i=1`,
  __REALTIME_TIMESTAMP: `${time}000`,
  SYSLOG_IDENTIFIER: tag,
  _PID: '31',
  MESSAGE: text,
})
const assign = (message: Message, indent: string) =>
  Object.entries(journal(message)).map(([name, value]) => `${indent}${name}=${value}\n`)

/** How each format writes a message, without the line end. Times without a zone are UTC. */
export const formats: Readonly<Record<string, (message: Message) => string>> = {
  syslog: each => `${bsd(each.time)} ${syslog(each)}`,
  'RFC 3164': each => `<30>${bsd(each.time)} ${syslog(each)}`,
  'RFC 5424': ({ time, tag, text }) =>
    `<30>1 ${iso(time)} d1 ${tag} 31 - [meta note="a\\] \\"b"][origin ip="192.0.2.2"] \ufeff${text}`,
  'Chinese months': each =>
    `${bsd(each.time).replace(/^\w+/, `${Number(iso(each.time).slice(5, 7))}月`)} ${syslog(each)}`,
  colours: each =>
    `\u001b[0;1m${bsd(each.time)}\u001b[0m d1 ${each.tag}[31]: \u001b[1;31m${each.text}\u001b[0m\r`,
  OpenWrt: ({ time, tag, text }) => `${ctime(time)} daemon.info ${tag}[31]: ${text}`,
  console: ({ time, text }) => `${ctime(time)}: ${text}`,
  '--log-file': ({ time, text }) => `${ctime(time).replace(/ (?=\d{4}$)/, '.000000123 ')}: ${text}`,
  'docker compose logs': ({ time, text }) => `keepalived-1  | ${ctime(time)}: ${text}`,
  'docker logs -t': each => `${iso(each.time)} ${printed(each)}`,
  "Docker's json-file": each =>
    JSON.stringify({ log: `${printed(each)}\r\n`, stream: 'stderr', time: iso(each.time) }),
  "Docker's syslog driver": each => `${bsd(each.time)} d1 3f2a9c1b77de[900]: ${printed(each)}`,
  'a container that prints no time': ({ time, text }) => `${iso(time)} stderr F ${text}`,
  CRI: each => `${iso(each.time)} stderr F ${printed(each)}`,
  'CRI in two parts': each =>
    `${iso(each.time)} stderr P ${printed(each).slice(0, 9)}\n${iso(each.time)} stderr F ${printed(each).slice(9)}`,
  'short-full': each =>
    `${utc(each.time)[0]} ${iso(each.time).slice(0, 19).replace('T', ' ')} UTC ${syslog(each)}`,
  'short-unix': each => `${each.time / 1000}.000000 ${syslog(each)}`,
  'with-unit': ({ time, text }) => `${iso(time)} d1 keepalived.service[31]: ${text}`,
  json: each => JSON.stringify(journal(each)),
  'json-pretty': each => JSON.stringify(journal(each), undefined, '\t'),
  export: each => assign(each, '').join(''),
  verbose: each =>
    `${iso(each.time)} [${journal(each).__CURSOR}]\n${assign(each, '    ').slice(2).join('').trimEnd()}`,
  Fluentd: ({ time, tag, text }) =>
    JSON.stringify({ time: time / 1000, ident: tag, pid: '31', message: text }),
  Filebeat: each =>
    JSON.stringify({ '@timestamp': iso(each.time + 9_000), message: `${bsd(each.time)} ${syslog(each)}` }),
  ECS: ({ time, tag, text }) =>
    JSON.stringify({ '@timestamp': iso(time), process: { name: tag, pid: 31 }, message: text }),
}
