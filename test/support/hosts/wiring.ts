/** The plan of a network, and the commands that all drivers use to lay its cables. */

/** An interface of a host, with a cable to a segment. */
export interface Link {
  /** Default: `lan`. The switch has a bridge with this name, and a port SEGMENT-HOST: at most 15 characters. */
  readonly segment?: string
  /** With the length of the prefix. Without addresses, the interface stays down. */
  readonly addresses?: readonly string[]
  /** Default: eth0, eth1 and so on. */
  readonly device?: string
  readonly mac?: string
}

export interface HostPlan {
  readonly links?: readonly Link[]
  /** Such as `net.ipv4.ip_forward=1`. */
  readonly sysctls?: readonly string[]
  /** Commands of `ip` that run when the links are up, such as `route add default via 192.0.2.1`. */
  readonly ip?: readonly string[]
}

/** An IPv4 address stands for a host with one link in its /24. The MAC ends with the same number. */
export type Plan<Name extends string> = Readonly<Record<Name, HostPlan | string>>

/** The plan of a host with all defaults. */
export interface Wiring extends Required<HostPlan> {
  readonly name: string
  readonly links: readonly (Required<Link> & { readonly port: string })[]
}

export function completePlan(plan: Plan<string>): Wiring[] {
  return Object.entries(plan).map(([name, given], number): Wiring => {
    const { links = [], sysctls = [], ip = [] } = typeof given === 'string' ? planAddress(given) : given
    const segments: string[] = links.map(({ segment = 'lan' }) => segment)
    const complete = links.map(({ segment = 'lan', addresses = [], device, mac }, at) => ({
      segment,
      addresses,
      device: device ?? `eth${at}`,
      mac: mac ?? `02:00:00:00:${toHex(number)}:${toHex(at)}`,
      // The links of a bond lead to the same segment.
      port: `${segment}-${name}${segments.indexOf(segment) === at ? '' : `-${at}`}`,
    }))
    return { name, links: complete, sysctls, ip }
  })
}

function planAddress(address: string): HostPlan {
  const mac: string = `00:00:5e:00:53:${toHex(Number(address.split('.')[3]))}`
  return { links: [{ addresses: [`${address}/24`], mac }] }
}

function toHex(byte: number): string {
  return byte.toString(16).padStart(2, '0')
}

/** A script for the switch: it makes a bridge for each segment. */
export function makeBridges(hosts: readonly Wiring[]): string {
  const segments = new Set<string>(hosts.flatMap(({ links }) => links.map(({ segment }) => segment)))
  return batch(
    [...segments].map(name => `link add name ${name} up type bridge mcast_snooping 0 forward_delay 0`),
  )
}

/**
 * A script for the switch: it plugs a host in.
 * @param netns the name of the host's network namespace, or the pid of a process in it; it may be a variable of the shell
 */
export function layCables({ links }: Wiring, netns: string): string {
  return batch(
    links.flatMap(({ segment, port, device, mac }) => [
      `link add name ${port} type veth peer name ${device} address ${mac} netns ${netns}`,
      `link set dev ${port} master ${segment} up`,
    ]),
  )
}

/**
 * A script for the switch: it plugs a host in, and configures it. Each program costs a guest 30 ms, so it calls few.
 * @param netns as for `layCables`
 * @param target the options of nsenter for this namespace; the default fits a pid
 */
export function wire(host: Wiring, netns: string, target: string = `--target ${netns} --net`): string {
  const links = host.links.filter(({ addresses }) => addresses.length > 0)
  // Duplicate address detection would keep keepalived from sending over IPv6 for up to two seconds.
  const withoutDetection: string[] = links
    .filter(({ addresses }) => addresses.some(isIpv6))
    .map(({ device }) => `net.ipv6.conf.${device}.accept_dad=0`)
  const writes: string[] = [...withoutDetection, ...host.sysctls].map(each => {
    const [key = '', value] = each.split('=')
    return `echo ${value} >/proc/sys/${key.replaceAll('.', '/')}\n`
  })
  const commands: string[] = links.flatMap(({ device, addresses }) => [
    ...addresses.map(address => `address add ${address} dev ${device}${isIpv6(address) ? ' nodad' : ''}`),
    `link set dev ${device} up`,
  ])
  return `${layCables(host, netns)}nsenter ${target} -- sh -e <<'HOST'
${writes.join('')}${batch(['link set lo up', ...commands, ...host.ip])}HOST
`
}

export function isIpv6(address: string): boolean {
  return address.includes(':')
}

function batch(commands: readonly string[]): string {
  return `ip -batch - <<END\n${commands.join('\n')}\nEND\n`
}
