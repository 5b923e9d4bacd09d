/** Reads one line of a rules file or of `ipvsadm -Sn`, as parse_options() and process_options() in ipvsadm.c of 1.31 do. */

import { quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Protocol, ServiceId } from '#addresses/service.ts'
import type { Tunnel } from '../tunnel.ts'
import { type NumericEndpoint, readMark, readMask, splitWords } from './field.ts'
import { OptionError, type RuleOption, readOptions } from './rule-options.ts'
import { type RuleContext, readHost, readNumber, readRuleEndpoint } from './rule-values.ts'
import type { TableServer, TableService } from './table.ts'
import { TableError } from './table-error.ts'

export interface IpvsadmRule {
  /** The shortest name of the command: `-A`, `--set`. */
  readonly command: string
  /** The virtual server that the rule names. */
  readonly entry?: Omit<TableService, 'servers'>
  /** The real server that the rule names, with the port as it is written. */
  readonly server?: TableServer
  /** The value of `--pe`. The kernel also needs it without persistence. */
  readonly engine?: string
}

const ofService: string = '-t -s -p -M -o --pe -b'
const ofServer: string = '-t -r -g -w -x -y --tun-type --tun-port --tun-nocsum --tun-csum --tun-remcsum'
/** The commands that a rules file may have, each with its allowed options. `-t` and `-g` stand for their `alternatives` too. */
const commands: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    '-A': ofService,
    '-E': ofService,
    '-D': '-t',
    '-a': ofServer,
    '-e': ofServer,
    '-d': '-t -r',
    '-C': '',
    '-Z': '-t',
    '-S': '-n',
    '-L': '-t -n -c -X --timeout --daemon --stats --rate --thresholds --persistent-conn --nosort --tun-info',
    '--set': '',
    '--start-daemon': '--syncid --mcast-interface --mcast-group --mcast-port --mcast-ttl --sync-maxlen',
    '--stop-daemon': '--syncid',
  }).map(([command, options]) => [command, options.split(' ')]),
)

/** Options that replace each other count as the same one. */
const alternatives: Readonly<Record<string, string>> = {
  '-u': '-t',
  '--sctp-service': '-t',
  '-f': '-t',
  '-m': '-g',
  '-i': '-g',
}

/** Options that exclude each other. */
const conflicts: readonly (readonly string[])[] = [
  '--tun-nocsum --tun-csum --tun-remcsum',
  '-t -c --timeout --daemon',
  '--timeout --daemon --persistent-conn',
  ...['--stats', '--rate', '--thresholds'].map(column => `-c --timeout --daemon ${column}`),
].map(options => options.split(' '))

const maxTimeout: number = 31 * 86_400
const ranges: Readonly<Record<string, readonly [min: number, max: number]>> = {
  '-p': [1, maxTimeout],
  '-w': [0, 2 ** 31 - 1],
  '-x': [0, 2 ** 31 - 1],
  '-y': [0, 2 ** 31 - 1],
  '--tun-port': [1, 65_535],
  '--syncid': [0, 255],
  '--mcast-port': [1, 65_535],
  '--mcast-ttl': [1, 255],
  '--sync-maxlen': [1, 65_507],
}
const patterns: Readonly<Record<string, RegExp>> = {
  '--start-daemon': /^(?:master|backup)$/,
  '--stop-daemon': /^(?:master|backup)$/,
  '--tun-type': /^(?:ipip|gue|gre)$/,
  '--mcast-group': /^(?:2(?:2[4-9]|3\d)(?:\.\d{1,3}){3}|ff[\da-f]{2}:[\da-f:]+)$/i,
}

/** The options of a rule, as far as they have been read. Their order matters: `-r` takes its default port from an earlier `-t`. */
interface ParsedRuleOptions {
  readonly given: Map<string, RuleOption>
  readonly numbers: Map<string, number>
  service?: ServiceId
  endpoint?: NumericEndpoint
  family: 4 | 6
  granularity?: number
}

/**
 * Parses one ipvsadm rule; undefined for an empty line. Throws a TableError if the meaning of the line is unclear.
 * A mistake that leaves the meaning clear goes to `context.refuse`, which throws only if the caller is strict.
 */
export function readRule(line: string, context: RuleContext): IpvsadmRule | undefined {
  // config_stream.c skips this word wherever it stands.
  const words: string[] = splitWords(line.replaceAll('\r', ' ')).filter(word => word !== 'ipvsadm')
  if (words.length === 0) return undefined
  const operands: string[] = []
  const options = readOptions(words, operands)
  const [command, role] = readCommand(options) ?? ['']
  // The rest of a line such as `PASSWORD=x` may be a secret.
  const allowed =
    commands.get(command) ??
    fail(`unknown command ${quote(words[0]?.split('=')[0] ?? '')}, expected -A or -a`)
  const values: ParsedRuleOptions = { given: new Map(), numbers: new Map(), family: 4 }
  readValue([command, role], values, context)
  for (const option of options) {
    if (commands.has(option[0]) || /^-[hvR]$/.test(option[0])) fail(`${option[0]} is a second command`)
    readValue(option, values, context)
  }
  if (command === '--set')
    for (let left = 3; left > 0; left--) readNumber(operands.shift() ?? '', command, 0, maxTimeout, context)
  if (operands[0] !== undefined) fail(`unexpected word ${quote(operands[0].split('=')[0] ?? '')}`)
  const { given, service, endpoint } = values
  for (const [key, [name]] of given)
    if (key !== command && !allowed.includes(key)) context.refuse(`${command} has no option ${name}`)
  // Conflicts are only tested where they can occur, to save time with a large table.
  for (const options of command === '-L' || given.has('--tun-type') ? conflicts : []) {
    const [one, other] = options.filter(option => given.has(option))
    if (other !== undefined) context.refuse(`${one} and ${other} exclude each other`)
  }
  if (service === undefined)
    return /^-[AEDaed]$/.test(command)
      ? fail('the virtual server is missing, expected -t, -u or -f')
      : { command }
  const entry = readEntry(command, service, values, context)
  if (!allowed.includes('-r')) return { command, entry, engine: given.get('--pe')?.[1] || undefined }
  const server = readServer(
    endpoint ?? fail('the real server is missing, expected -r ADDRESS:PORT'),
    values,
    context,
  )
  if (command !== '-d' && server.forward !== 'TUN' && server.family !== service.family)
    fail(`the real server is IPv${server.family} but its virtual server is not, which only a tunnel allows`)
  return { command, entry, server }
}

function fail(text: string): never {
  throw new TableError(text)
}

/** Reads the first option as the command; undefined if it is unknown. ipvsadm stops then. */
function readCommand(options: Iterator<RuleOption, undefined>): RuleOption | undefined {
  try {
    return options.next().value
  } catch (error) {
    if (error instanceof OptionError) return undefined
    throw error
  }
}

const protocols: Readonly<Record<string, Protocol>> = { '-t': 'TCP', '-u': 'UDP', '--sctp-service': 'SCTP' }

function readValue(option: RuleOption, values: ParsedRuleOptions, context: RuleContext): void {
  const [name, value = ''] = option
  const { given, service } = values
  const key: string = alternatives[name] ?? name
  const earlier: RuleOption | undefined = given.get(key)
  if (earlier !== undefined)
    fail(
      earlier[0] === name ? `option ${name} is given twice` : `${earlier[0]} and ${name} exclude each other`,
    )
  if (name !== '-6' && name !== '--sort') given.set(key, option)
  const [range, protocol] = [ranges[name], protocols[name]]
  if (patterns[name]?.test(value) === false) context.refuse(`invalid value ${quote(value)} of ${name}`)
  // Without a value, -p is IPVS_SVC_PERSISTENT_TIMEOUT of libipvs.h. The manual wrongly says 300.
  if (range) values.numbers.set(name, readNumber(option[1] ?? '360', name, ...range, context))
  else if (protocol) {
    values.service = { kind: 'address', protocol, ...readRuleEndpoint(value, protocol, 0, context) }
    values.family = values.service.family
    if (values.family === 6) values.granularity = undefined
  } else if (name === '-f') {
    // ipvsadm saves a large mark as a negative number, but cannot load that.
    if (value.startsWith('-')) context.refuse(`the firewall mark ${quote(value)} is negative`)
    values.service = { kind: 'fwmark', family: values.family, mark: readMark(value.replace(/^\+(?=\d)/, '')) }
  } else if (name === '-6') {
    if (service?.kind === 'fwmark') values.service = { ...service, family: 6 }
    else context.refuse('-6 must follow -f')
    values.family = 6
    values.granularity = undefined
  } else if (name === '-M') {
    // atoi(3) reads the mask of IPv6.
    const mask = values.family === 6 ? /^\+?(\d+)/.exec(value)?.[1] : readHost(value, context)
    values.granularity = readMask(mask ?? value, values.family)
  } else if (name === '-r') {
    const { protocol, port } =
      service?.kind === 'address' ? service : { protocol: service && ('TCP' as const), port: 0 }
    values.endpoint = readRuleEndpoint(value, protocol, port, context)
  }
}

function readEntry(
  command: string,
  service: ServiceId,
  values: ParsedRuleOptions,
  context: RuleContext,
): NonNullable<IpvsadmRule['entry']> {
  const { given, numbers, granularity = service.family === 6 ? 128 : 32 } = values
  const scheduler: string = given.get('-s')?.[1] || 'wlc'
  const [timeout, onePacket] = [numbers.get('-p'), given.has('-o')]
  if (/^-[AE]$/.test(command) && service.kind === 'address') {
    if (service.port === 0 && timeout === undefined)
      context.refuse('a virtual server without a port needs -p')
    if (onePacket && service.protocol !== 'UDP') context.refuse('-o is only for UDP')
  }
  const engine: string | undefined = given.get('--pe')?.[1] || undefined
  const persistence = timeout === undefined ? undefined : { timeout, granularity, engine }
  return {
    service,
    scheduler,
    flags: readFlags(given.get('-b')?.[1], scheduler, context),
    onePacket,
    persistence,
  }
}

/** Parses scheduler flags into the names that ipvsadm prints: with sh, `flag-1` is `sh-fallback`. */
function readFlags(list: string | undefined, scheduler: string, context: RuleContext): string[] {
  if (!list) return []
  const isHash: boolean = scheduler === 'sh' || scheduler === 'mh'
  const names: string[] = isHash ? [`${scheduler}-fallback`, `${scheduler}-port`] : []
  const flags: string[] = (list.match(/[^,]+/g) ?? [list]).map(flag => {
    const [, number] = /^flag-([123])$/.exec(flag) ?? []
    if (number === undefined && !names.includes(flag))
      context.refuse(`the scheduler ${quote(scheduler)} has no flag ${quote(flag)}`)
    return names[Number(number) - 1] ?? flag
  })
  return uniq(flags)
}

function readServer(
  endpoint: NumericEndpoint,
  { given, numbers }: ParsedRuleOptions,
  context: RuleContext,
): TableServer {
  const method: string | undefined = given.get('-g')?.[0]
  const forward = method === '-m' ? 'NAT' : method === '-i' ? 'TUN' : 'DR'
  const type: string | undefined = given.get('--tun-type')?.[1]
  const port: number | undefined = numbers.get('--tun-port') || undefined
  for (const name of given.keys()) {
    if (!name.startsWith('--tun-')) continue
    const fits: boolean =
      name === '--tun-type' || type === 'gue' || (type === 'gre' && /-(?:no)?csum/.test(name))
    if (forward !== 'TUN' || !fits) context.refuse(`${name} needs ${fits ? '-i' : 'another --tun-type'}`)
  }
  if (type === 'gue' && port === undefined) context.refuse('--tun-type gue needs --tun-port')
  const checksum = (['csum', 'remcsum'] as const).find(each => given.has(`--tun-${each}`))
  // Before 1.30, ipvsadm does not show tunnels.
  const tunnel: Tunnel | undefined =
    type === 'ipip' || type === 'gue' || type === 'gre' ? { type, port, checksum } : undefined
  // ipvsadm does not save the thresholds, but people write them.
  const thresholds = (given.has('-x') || given.has('-y')) && {
    upper: numbers.get('-x') ?? 0,
    lower: numbers.get('-y') ?? 0,
  }
  return { ...endpoint, forward, tunnel, weight: numbers.get('-w') ?? 1, ...thresholds }
}

/** Removes what only a shell accepts: a comment, and the path of ipvsadm. */
export function removeShellSyntax(line: string): string {
  return line.replace(/(?:^|[ \t])#[^\n]*/, '').replace(/^[ \t]*\S{0,40}\/ipvsadm(?=[ \t])/, '')
}

/** Corrects what ipvsadm saves, but cannot load: `ops` and `pe` of 1.26 and 1.27, and `-b` alone for the third flag of mh. */
export function correctSaved(line: string): string {
  return line.replace(/(?<=[ \t])(?:ops|pe)(?!\S)/g, '--$&').replace(/ -b ?$/, '')
}
