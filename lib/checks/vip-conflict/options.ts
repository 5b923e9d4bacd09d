import { familyOf } from '@lvs/host/addresses'
import { parseMac } from '@lvs/host/network'
import {
  chosenFamily,
  type Given,
  type IneffectiveOptions,
  inSection,
  integer,
  many,
  type OptionValueType,
  single,
  withDefault,
} from '@lvs/plugin'
import { families } from '@lvs/plugin/runner'
import { count } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { address, host, interfaceName } from '#runtime/address-kinds.ts'
import {
  checkConfigId,
  checkFamily,
  configFile,
  configIdOption,
  keepalivedVersionOption,
  noKeepalivedOption,
} from '#shared/config-options.ts'
import { planRound, usualCount } from './plan.ts'

/** A host with its MAC, or with an address or a host name that may lead to its MAC. */
export interface KnownHostOption {
  readonly name: string
  readonly mac?: string
  readonly address?: string
}

const adviseLength = (text: string): string | undefined =>
  /^[^=]{64}/.test(text) ? 'the limit for a name is 63 characters' : undefined

/** `lvs1=00:00:5e:00:53:01`, `lvs1=192.0.2.2`, `lvs1=lvs1.example.com`. */
const namedHost: OptionValueType<KnownHostOption> = {
  placeholder: 'NAME=MAC|ADDRESS',
  expected: 'NAME=MAC or NAME=ADDRESS such as lvs1=00:00:5e:00:53:01 or lvs1=192.0.2.2',
  example: 'lvs1=192.0.2.2',
  advise: adviseLength,
  parse: text => {
    const [, name = '', value = ''] = /^([A-Za-z0-9_][\w.-]{0,62})=(\S{1,254})$/.exec(text) ?? []
    const mac = parseMac(value)
    if (mac !== undefined) return { name, mac }
    // A MAC with a typing error must not pass for a host name.
    const found = /%|^(?:\w{1,2}-){4}|^(?:[\da-f]{4}\.){2}\w+$/i.test(value) ? undefined : host.parse(value)
    return name === '' || found === undefined ? undefined : { name, address: found }
  },
}

const hostName: OptionValueType<string> = {
  placeholder: 'NAME',
  expected: 'the name of a director, as in --director NAME=ADDRESS',
  example: 'lvs1',
  advise: adviseLength,
  parse: text => (/^[A-Za-z0-9_][\w.:-]{0,62}$/.test(text) ? text : undefined),
}

const vip: OptionValueType<string> = { ...address, placeholder: 'VIP' }

const program: OptionValueType<string> = {
  placeholder: 'PROGRAM',
  expected: 'the name or the full path of a program',
  example: '/usr/sbin/arping',
  parse: text => (/^(?:\/[^\0]+|[A-Za-z0-9][\w.+-]*)$/.test(text) ? text : undefined),
}

/** The option table of check_vip_conflict. */
export const conflictOptions = {
  ...inSection('Target', {
    hostname: many(vip, {
      short: 'H',
      help: 'A VIP, with or without -H.',
      main: true,
    }),
    config: single(configFile, {
      help: 'Check all VIPs of this keepalived.conf, or of a copy. Its real servers and unicast peers are known by their addresses.',
    }),
  }),
  'config-id': configIdOption('Target'),
  'keepalived-version': keepalivedVersionOption('Target'),
  'no-keepalived': {
    ...noKeepalivedOption('Target'),
    help: 'This director has no keepalived: check the VIPs of its IPVS table.',
  },
  interface: single(interfaceName, {
    short: 'I',
    help: 'Interface in the network of the VIPs. Default: the one that the kernel would use.',
    section: 'Target',
    main: true,
  }),
  ...inSection('Known hosts', {
    director: many(namedHost, {
      help: 'A director, with its MAC, its own address (not a VIP) or its host name. With --config, the address may be in another network.',
      main: true,
    }),
    realserver: many(namedHost, {
      help: 'A real server, with its MAC or its own address. Not needed with --config.',
      main: true,
    }),
    owner: single(hostName, {
      help: 'Name of the director that should hold the VIPs.',
      main: true,
    }),
    peer: single(configFile, {
      help: 'The keepalived.conf of the other director, for its name (router_id) and its address (unicast_src_ip).',
    }),
    neighbour: many(configFile, {
      help: 'The keepalived.conf of another cluster in this network. Each cluster needs its own VRIDs.',
    }),
  }),
  ...inSection('Requests', {
    count: withDefault(integer(3, 20, 'N', 'a number of requests'), `${usualCount}`, {
      help: 'Requests for each VIP, one per second. They are broadcasts, so that every host with the VIP answers.',
    }),
    listen: single(integer(1, 600, 'SECONDS', 'a time in seconds'), {
      help: 'Also listen for VRRP adverts, with tcpdump. Finds two MASTERs, no MASTER, and a VRID that two clusters use.',
      main: true,
    }),
    arping: withDefault(program, 'arping', {
      help: 'The arping to use: that of iputils, Thomas Habets or BusyBox. With any other, the check sends no ARP requests.',
    }),
    ndisc6: withDefault(program, 'ndisc6', { help: 'The ndisc6 to use.' }),
  }),
} as const

export type ConflictOptions = Given<typeof conflictOptions>

/** True if the check finds the VIPs itself, in keepalived.conf or in the IPVS table. */
function hasOwnVips(options: ConflictOptions): boolean {
  return options.config !== undefined || options['no-keepalived']
}

/** True if the check certainly probes no VIP of this family. */
function lacksFamily(options: ConflictOptions, family: 4 | 6): boolean {
  if (!hasOwnVips(options)) return options.hostname.every(each => familyOf(each) !== family)
  return (chosenFamily(options) ?? family) !== family
}

/** The options that have no effect in some calls. */
export const conflictIdle: readonly IneffectiveOptions<ConflictOptions>[] = [
  { options: families, when: 'without --config', applies: options => !hasOwnVips(options) },
  { options: ['arping'], when: 'without an IPv4 VIP', applies: options => lacksFamily(options, 4) },
  { options: ['ndisc6'], when: 'without an IPv6 VIP', applies: options => lacksFamily(options, 6) },
]

export function validateConflict(options: ConflictOptions): string | undefined {
  return validateTargets(options) ?? validateNames(options) ?? validateTime(options)
}

function validateTargets(options: ConflictOptions): string | undefined {
  const { hostname, config, peer, neighbour } = options
  if (config === undefined) {
    if (hostname.length === 0 && !options['no-keepalived'])
      return 'no VIP is given: use -H VIP or --config FILE'
    if (peer !== undefined) return '--peer requires --config FILE'
    if (neighbour.length > 0) return '--neighbour requires --config FILE'
  }
  const repeated = hostname.find((each, at) => hostname.indexOf(each) !== at)
  if (repeated !== undefined) return `-H: ${repeated} is given twice`
  return checkFamily('-H', hostname, options) ?? checkConfigId(options)
}

function validateNames({ director, realserver, owner, config }: ConflictOptions): string | undefined {
  const names = director.map(({ name }) => name)
  const both = realserver.find(({ name }) => names.includes(name))
  if (both !== undefined) return `--realserver: ${both.name} is already the name of a director`
  if (owner === undefined || config !== undefined || names.includes(owner)) return undefined
  return `--owner: the director ${owner} is unknown, use --director ${owner}=ADDRESS too`
}

/** Returns a usage error if -t is too short for the requests or for --listen. The check would otherwise be UNKNOWN in each run. */
function validateTime({ hostname, count: requests, listen, timeout }: ConflictOptions): string | undefined {
  const { enough, needed } = planRound(hostname.length, requests, timeout)
  if (!enough) {
    const vips = count(Math.max(1, hostname.length), 'VIP')
    return `-t: ${timeout} s is too short for ${vips} with ${requests} requests each, use -t ${needed}`
  }
  if (listen === undefined || listen + 1 <= timeout) return undefined
  return `-t: ${timeout} s is too short for --listen ${listen}, use -t ${listen + 2}`
}

/** The VIPs of the command line, then those of --config, each once. */
export function listVips(options: ConflictOptions, configured: readonly string[]): string[] {
  return selectFamily(uniq([...options.hostname, ...configured]), options)
}

export function selectFamily(vips: readonly string[], options: ConflictOptions): string[] {
  const family = chosenFamily(options)
  return vips.filter(vip => family === undefined || familyOf(vip) === family)
}
