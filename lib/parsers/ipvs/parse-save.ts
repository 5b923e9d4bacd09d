import { formatService, type Service } from '../../core/service.ts'
import { quote } from '../../core/text.ts'
import type { Tunnel } from '../../core/tunnel.ts'
import { addServer, type ServiceDraft } from './drafts.ts'
import { parseDecimal, readEndpoint, readMark, readMask, splitWords } from './field.ts'
import type { Forward, TableServer } from './table.ts'
import { TableError } from './table-error.ts'

/** The long names of options in ipvsadm(8), and how ipvsadm 1.26 and 1.27 saved `-o` and `--pe`. */
const shortNames = new Map([
  ['--add-service', '-A'],
  ['--add-server', '-a'],
  ['--tcp-service', '-t'],
  ['--udp-service', '-u'],
  ['--fwmark-service', '-f'],
  ['--ipv6', '-6'],
  ['--scheduler', '-s'],
  ['--sched-flags', '-b'],
  ['--persistent', '-p'],
  ['--netmask', '-M'],
  ['--ops', '-o'],
  ['--real-server', '-r'],
  ['--gatewaying', '-g'],
  ['--ipip', '-i'],
  ['--masquerading', '-m'],
  ['--weight', '-w'],
  ['--u-threshold', '-x'],
  ['--l-threshold', '-y'],
  ['ops', '-o'],
  ['pe', '--pe'],
])
const switches = new Set(['-6', '-o', '-g', '-i', '-m', '--tun-nocsum', '--tun-csum', '--tun-remcsum'])
const targets = ['-t', '-u', '--sctp-service', '-f']
const valued = new Set([
  ...targets,
  ...['-s', '-b', '-p', '-M', '--pe', '-r', '-w', '-x', '-y', '--tun-type', '--tun-port'],
])

type Options = ReadonlyMap<string, string>

/** True if this word begins a line of `ipvsadm -Sn`. */
export function isCommand(word: string): boolean {
  return ['-A', '-a'].includes(shortNames.get(word) ?? word)
}

/**
 * Reads `ipvsadm -Sn`, or a file for `ipvsadm-restore`: one command per line, comments with `#`. It does not show
 * connections, and shows `Local` as DR.
 * A real server gets the port in its line, because ipvsadm writes the port that the kernel uses. But `ipvsadm-restore`
 * uses the port of the virtual server for DR and TUN.
 */
export function readSavedLines(lines: Iterable<string>): ServiceDraft[] {
  const drafts = new Map<string, ServiceDraft>()
  for (const line of lines) {
    const [command = '#', ...words] = splitWords(line)
    if (command.startsWith('#')) continue
    if (!isCommand(command)) throw new TableError(`unknown command ${quote(command)}, expected -A or -a`)
    const options = readOptions(words)
    const service = readTarget(options)
    const key = formatService(service)
    const draft = drafts.get(key)
    if ((shortNames.get(command) ?? command) === '-A') {
      if (draft !== undefined) throw new TableError(`virtual server ${key} is listed twice`)
      drafts.set(key, readService(options, service))
    } else if (draft === undefined) throw new TableError(`no line before this one adds ${key} with -A`)
    else addServer(draft, readServer(options, service))
  }
  return [...drafts.values()]
}

/** Reads `-s rr`, `--scheduler rr`, `--scheduler=rr`. */
function readOptions(words: readonly string[]): Options {
  const options = new Map<string, string>()
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? ''
    const [, written = word, inline] = /^(--[^=]+)=(.*)$/.exec(word) ?? []
    const name = shortNames.get(written) ?? written
    if (options.has(name)) throw new TableError(`option ${name} is given twice`)
    const next = words[at + 1]
    if (switches.has(name)) options.set(name, '')
    else if (!valued.has(name)) throw new TableError(`unknown option ${quote(word)}`)
    else if (inline !== undefined) options.set(name, inline)
    // -p may have no value.
    else if (name === '-p' && (next ?? '-').startsWith('-')) options.set(name, '')
    else if (next === undefined) throw new TableError(`option ${name} has no value`)
    else {
      options.set(name, next)
      at++
    }
  }
  return options
}

function readTarget(options: Options): Service {
  const [name, another] = targets.filter(each => options.has(each))
  const value = options.get(name ?? '')
  if (value === undefined || another !== undefined) {
    throw new TableError(`expected one of ${targets.join(', ')} to name the virtual server`)
  }
  if (name === '-f') return { kind: 'fwmark', family: options.has('-6') ? 6 : 4, mark: readMark(value) }
  const protocol = name === '-t' ? 'TCP' : name === '-u' ? 'UDP' : 'SCTP'
  return { kind: 'address', protocol, ...readEndpoint(value, 0) }
}

function readService(options: Options, service: Service): ServiceDraft {
  const time = options.get('-p')
  const mask = options.get('-M')
  const granularity = mask === undefined ? (service.family === 6 ? 128 : 32) : readMask(mask, service.family)
  // Without a value, the timeout is IP_VS_TEMPLATE_TIMEOUT of the kernel.
  const timeout = readNumber(time === '' ? '300' : time, 'persistence timeout', 0)
  return {
    service,
    scheduler: options.get('-s') ?? 'wlc',
    flags: options.get('-b')?.split(',') ?? [],
    onePacket: options.has('-o'),
    persistence: time === undefined ? undefined : { timeout, granularity, engine: options.get('--pe') },
    servers: new Map(),
  }
}

const methods: readonly (readonly [string, Forward])[] = [
  ['-m', 'NAT'],
  ['-i', 'TUN'],
  ['-g', 'DR'],
]

function readServer(options: Options, service: Service): TableServer {
  const place = options.get('-r')
  if (place === undefined) throw new TableError('the real server is missing, expected -r ADDRESS:PORT')
  const endpoint = readEndpoint(place, service.kind === 'address' ? service.port : 0)
  const [method, another] = methods.filter(([name]) => options.has(name))
  if (another !== undefined) throw new TableError(`expected only one of ${method?.[0]} and ${another[0]}`)
  const weight = readNumber(options.get('-w'), 'weight', 1)
  // ipvsadm does not save the thresholds, but people write them.
  const thresholds = options.has('-x') && {
    upper: readNumber(options.get('-x'), 'upper threshold', 0),
    lower: readNumber(options.get('-y'), 'lower threshold', 0),
  }
  return { ...endpoint, forward: method?.[1] ?? 'DR', tunnel: readTunnel(options), weight, ...thresholds }
}

/** Before 1.30, ipvsadm does not show tunnels. */
function readTunnel(options: Options): Tunnel | undefined {
  const type = options.get('--tun-type')
  if (type !== 'ipip' && type !== 'gue' && type !== 'gre') return undefined
  const port = readNumber(options.get('--tun-port'), 'tunnel port', 0) || undefined
  const checksum = (['csum', 'remcsum'] as const).find(each => options.has(`--tun-${each}`))
  return { type, port, checksum }
}

function readNumber(word: string | undefined, name: string, defaultValue: number): number {
  const value = word === undefined ? defaultValue : parseDecimal(word, 2 ** 32 - 1)
  if (value === undefined) throw new TableError(`invalid ${name} ${quote(word ?? '')}, expected a number`)
  return value
}
