import fc from 'fast-check'
import { formatEndpoint } from '../../../lib/host/addresses/endpoint.ts'
import { type Delivery, type FaultName, faults, listDeliveries } from './faults.ts'

/** What is wrong with a cluster. Each application has its own VIPs and ports. */
export interface Outline {
  readonly applications: readonly { readonly delivery: Delivery; readonly fault?: FaultName }[]
  /** All applications are in one instance. */
  readonly isOneInstance: boolean
  /** Applications with the same forwarding method have the same real servers. */
  readonly sharesServers: boolean
}

/** The numbers of a cluster. Each list has one for each application, and a missing one is 1. */
export interface Size {
  readonly standbys: number
  readonly vips: readonly number[]
  readonly ports: readonly number[]
  /** The real servers that a fault hits, and the others. */
  readonly hitServers: readonly number[]
  readonly otherServers: readonly number[]
  /** A real server checks all VIPs of an application in one call. Otherwise each VIP has a call. */
  readonly isOneCall: boolean
}

export interface Naming {
  readonly family: 4 | 6
  /** Names of hosts, instances and scripts end with it. */
  readonly suffix: string
}

export const smallest: Size = {
  standbys: 1,
  vips: [],
  ports: [],
  hitServers: [],
  otherServers: [],
  isOneCall: true,
}
export const plain: Naming = { family: 4, suffix: '' }

function mayShare(names: readonly FaultName[], part: 'instance' | 'real server'): boolean {
  return names.every(name => faults[name].hits !== part)
}

/** The faults are hardest to tell apart if their applications share all they can. */
export function listClosest(...names: readonly FaultName[]): Outline[] {
  return (['DR', 'NAT'] as const)
    .filter(delivery => names.every(name => listDeliveries(name, names).includes(delivery)))
    .map(delivery => ({
      applications: names.map(fault => ({ delivery, fault })),
      isOneInstance: mayShare(names, 'instance'),
      sharesServers: mayShare(names, 'real server'),
    }))
}

/** One application for each fault, and perhaps a healthy one. */
export function anyOutline(...names: readonly FaultName[]): fc.Arbitrary<Outline> {
  const faulty = names.map(fault =>
    fc.constantFrom(...listDeliveries(fault, names)).map(delivery => ({ delivery, fault })),
  )
  const healthy = fc.array(fc.record({ delivery: fc.constantFrom<Delivery>('DR', 'NAT', 'TUN', 'local') }), {
    maxLength: 1,
  })
  const anySharing = (part: 'instance' | 'real server') =>
    mayShare(names, part) ? fc.boolean() : fc.constant(false)
  return fc.record({
    applications: fc.tuple(fc.tuple(...faulty), healthy).map(both => both.flat()),
    isOneInstance: anySharing('instance'),
    sharesServers: anySharing('real server'),
  })
}

const numbers = (...choices: readonly number[]) =>
  fc.array(fc.constantFrom(...choices), { minLength: 2, maxLength: 2 })

/** Sentences list 6 things, or 5 "and 2 more". */
export const anySize: fc.Arbitrary<Size> = fc.record({
  standbys: fc.integer({ min: 1, max: 2 }),
  vips: numbers(1, 2, 3, 6, 7, 8, 12),
  ports: numbers(1, 1, 2),
  hitServers: numbers(1, 1, 2),
  otherServers: numbers(1, 1, 2),
  isOneCall: fc.boolean(),
})

export const anyNaming: fc.Arbitrary<Naming> = fc.record({
  family: fc.constantFrom(4, 6),
  suffix: fc.constantFrom(
    ' 3 more',
    ' on this host',
    ' for 10.0.1.1:80',
    ': clients expired',
    ', so the other director',
  ),
})

export interface Machine {
  readonly name: string
  readonly address: string
}

export interface Instance {
  readonly name: string
  readonly script: string
  readonly vips: readonly string[]
}

export interface Application {
  readonly delivery: Delivery
  readonly fault?: FaultName
  readonly vips: readonly string[]
  readonly ports: readonly number[]
  readonly servers: readonly (Machine & { readonly fault?: FaultName })[]
}

export interface Cluster extends Pick<Size, 'isOneCall'> {
  readonly family: 4 | 6
  /** The first one is active. */
  readonly directors: readonly Machine[]
  readonly instances: readonly Instance[]
  readonly applications: readonly Application[]
  /** The VIP of the directors for real servers behind NAT. */
  readonly gateway: string
}

export function buildCluster(
  { applications, isOneInstance, sharesServers }: Outline,
  size: Size,
  { family, suffix }: Naming,
): Cluster {
  const addressOf = (network: number, group: number, host: number) =>
    family === 4 ? `10.${network}.${group}.${host}` : `fd0${network}::${group + 1}:${host}`
  const countTo = (last = 1) => Array.from({ length: last }, (_, at) => at + 1)
  const built = applications.map(({ delivery, fault }, at): Application => {
    const pool = sharesServers ? applications.findIndex(each => each.delivery === delivery) : at
    const [hit = 1, others = 1] = [size.hitServers[pool], size.otherServers[pool]]
    const isAll = fault === 'the service is stopped on all real servers'
    const servers = countTo(delivery === 'local' ? 0 : hit + others).map(number => ({
      name: `web${pool}${number}${suffix}`,
      address: addressOf(delivery === 'NAT' ? 1 : 0, 101 + pool, number),
      fault: isAll || number <= hit ? fault : undefined,
    }))
    const vips = countTo(size.vips[at]).map(number => addressOf(0, at + 1, number))
    return {
      delivery,
      fault,
      vips,
      ports: countTo(size.ports[at]).map(number => 8000 + 10 * at + number),
      servers,
    }
  })
  const gateway = addressOf(1, 0, 1)
  // An instance has one VIP without services, so that a MASTER never lacks all.
  const groups = (isOneInstance ? [built] : built.map(each => [each])).map((own, at) => [
    addressOf(0, 50, at + 1),
    ...own.flatMap(({ vips }) => vips),
  ])
  const hasNat = built.some(({ delivery }) => delivery === 'NAT')
  return {
    family,
    directors: countTo(1 + size.standbys).map(number => ({
      name: `lvs${number}${suffix}`,
      address: addressOf(0, 0, number),
    })),
    instances: [...groups, ...(hasNat ? [[gateway]] : [])].map((vips, at) => ({
      name: `VI_${at}${suffix}`,
      script: `chk_${at}${suffix}`,
      vips,
    })),
    applications: built,
    isOneCall: size.isOneCall,
    gateway,
  }
}

export function listEndpoints({
  vips,
  ports,
}: Application): { vip: string; port: number; endpoint: string }[] {
  return vips.flatMap(vip => ports.map(port => ({ vip, port, endpoint: formatEndpoint(vip, port) })))
}

export function writeConfig(
  { family, directors, instances, applications }: Cluster,
  director: Machine,
): string {
  const block = (head: string, ...lines: readonly string[]) => [`${head} {`, ...lines, '}'].join('\n')
  const vrrp = instances.flatMap(({ name, script, vips }, at) => [
    block(`vrrp_script "${script}"`, 'script /bin/true'),
    block(
      `vrrp_instance "${name}"`,
      ...[
        'interface eth0',
        `virtual_router_id ${at + 1}`,
        `priority ${150 - 25 * directors.indexOf(director)}`,
      ],
      block('track_script', `"${script}"`),
      block('virtual_ipaddress', ...vips.map(vip => `${vip}/${family === 4 ? 16 : 64}`)),
    ),
  ])
  const virtualServers = applications
    .filter(({ delivery }) => delivery !== 'local')
    .flatMap(each =>
      listEndpoints(each).map(({ vip, port }) =>
        block(
          `virtual_server ${vip} ${port}`,
          ...['lb_algo rr', `lb_kind ${each.delivery}`, 'protocol TCP'],
          ...each.servers.map(({ address }) => block(`real_server ${address} ${port}`, block('TCP_CHECK'))),
        ),
      ),
    )
  return `${[...vrrp, ...virtualServers].join('\n')}\n`
}
