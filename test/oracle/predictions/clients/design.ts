/** Random pairs that serve their VIPs themselves, each with one event. */
import type { Random } from '../random.ts'

export const directors = ['d1', 'd2'] as const
export type Name = (typeof directors)[number]
export const addresses: Readonly<Record<Name, string>> = { d1: '192.0.2.2', d2: '192.0.2.3' }

/** It has a web server of its own on each director, and tracks that. */
export interface Instance {
  readonly number: number
  readonly vips: readonly string[]
  readonly favourite: Name
  readonly weight: number
  readonly lines: readonly string[]
}

const faults = [
  'stopped',
  'tracker fails',
  'server dead',
  'strict mode',
  'port filtered',
  'no instance',
  'fewer VIPs',
  'password',
  'adverts filtered',
  'server on own address',
] as const
const blindSpots = ['no login', 'no log', 'no file'] as const
const edits = ['priority', 'router id', 'fewer VIPs', 'password', 'strict mode', 'no instance'] as const
const events = ['dies', 'link', 'tracker', 'tracker', 'stop', 'restart', 'reload'] as const

/** It concerns the first instance, unless it concerns the whole director. */
interface Local<Kind> {
  readonly kind: Kind
  readonly on: Name
}

export interface Design {
  readonly instances: readonly Instance[]
  readonly prefix: 24 | 32
  /** These directors have promote_secondaries 1. */
  readonly promoting: readonly Name[]
  /** What is broken before the event. */
  readonly fault?: Local<(typeof faults)[number]>
  /** What the monitoring host or the agent cannot read. */
  readonly blindSpot?: Local<(typeof blindSpots)[number]>
  readonly event: Local<(typeof events)[number]>
  /** Of a reload. */
  readonly edit: (typeof edits)[number]
}

export function makeDesign(random: Random): Design {
  // The directors have no address in the second network.
  const network = random.pick(['192.0.2', '198.51.100', '198.51.100'])
  const instances = Array.from({ length: random.pick([1, 2, 2, 3]) }, (_, number): Instance => {
    const vips = [0, 1].slice(0, random.pick([1, 1, 2])).map(at => `${network}.${10 + 2 * number + at}`)
    return {
      number,
      vips,
      favourite: number === 0 || random.chance(0.75) ? 'd1' : 'd2',
      weight: random.pick([0, 0, 0, -60, -60, -20]),
      lines: ['nopreempt', 'promote_secondaries'].filter(() => random.chance(0.1)),
    }
  })
  const place = <Kind>(kinds: readonly Kind[], ofFirst: number): Local<Kind> => ({
    kind: random.pick(kinds),
    on: random.chance(ofFirst) ? 'd1' : 'd2',
  })
  // A keepalived without instances would end.
  const possible = faults.filter(each => each !== 'no instance' || instances.length > 1)
  const fault = random.chance(0.35) ? place(possible, 0.25) : undefined
  const event = place(events, 0.85)
  return {
    instances,
    prefix: random.chance(0.85) ? 24 : 32,
    promoting: directors.filter(() => random.chance(0.25)),
    fault,
    blindSpot: random.chance(0.2) ? place(blindSpots, 0.3) : undefined,
    // These faults leave nothing that could fail or reload.
    event:
      fault?.on === event.on && ['stopped', 'no instance'].includes(fault.kind)
        ? { ...event, kind: 'dies' }
        : event,
    edit: random.pick(instances.length > 1 ? edits : edits.slice(0, -1)),
  }
}

export const portOf = ({ number }: Pick<Instance, 'number'>): number => 8080 + number

export function listTargets({ instances }: Design): string[] {
  return instances.flatMap(each => each.vips.map(vip => `${vip}:${portOf(each)}`))
}

export function renderSite(design: Design): string {
  const hosts = directors.map(name => `  - { name: ${name}, address: ${addresses[name]} }\n`)
  const services = listTargets(design).map(target => `  "${target}": { check: http }\n`)
  return `cluster: shop\ntransport: ssh\nssh: { user: nobody }\ndirectors:\n${hosts.join('')}services:\n${services.join('')}`
}

export function renderConfig(
  { instances, prefix, fault }: Design,
  name: Name,
  edit?: Design['edit'],
): string {
  const own = fault?.on === name ? fault.kind : undefined
  const blocks = instances.map(({ number, vips, favourite, weight, lines }) => {
    const has = (kind: typeof edit): boolean => number === 0 && (own === kind || edit === kind)
    if (has('no instance')) return ''
    const more = has('password')
      ? [...lines, 'authentication {', 'auth_type PASS', 'auth_pass new', '}']
      : lines
    const priority = has('priority') ? (favourite === name ? 70 : 180) : favourite === name ? 150 : 100
    return `vrrp_script web${number} {
  script "/usr/bin/test -e /run/web${number}/up"
  timeout 30
  weight ${weight}
}
vrrp_instance VI_${number} {
  state BACKUP
  interface eth0
  virtual_router_id ${has('router id') ? 99 : number + 1}
  priority ${priority}
  virtual_ipaddress {
${(has('fewer VIPs') ? vips.slice(0, 1) : vips).map(vip => `    ${vip}/${prefix}\n`).join('')}  }
  track_script {
    web${number}
  }
${more.map(line => `  ${line}\n`).join('')}}
`
  })
  const strict = own === 'strict mode' || edit === 'strict mode' ? '  vrrp_strict\n' : ''
  // Without router_id, keepalived first asks a name server for the name of its host.
  return `global_defs {\n  router_id ${name}\n  script_user root\n  enable_script_security\n${strict}}\n${blocks.join('')}`
}
