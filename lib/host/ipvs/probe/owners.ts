/** Recognizes the virtual servers that kube-proxy or kube-router has added to the IPVS table. */

import type { Deadline } from '@lvs/plugin'
import { addressesOf } from '#addresses/address.ts'
import { formatService } from '#addresses/service.ts'
import { readDevices } from '#network/probe/devices.ts'
import { readInterfaces } from '#network/probe/iproute.ts'
import type { Probes } from '#probes/probes.ts'
import type { TableService } from '../parse/table.ts'

/** Another program that writes to the IPVS table of this host. */
export interface OtherIpvsOwner {
  readonly program: string
  /** Its virtual servers, as formatService() writes them. */
  readonly services: readonly string[]
}

/** These programs put the addresses of their virtual servers on an interface of their own. */
const programs = [
  { program: 'kube-proxy', device: 'kube-ipvs0' },
  { program: 'kube-router', device: 'kube-dummy-if' },
] as const

/** The default range of node ports in Kubernetes. */
const nodePorts = { first: 30_000, last: 32_767 } as const

async function findProgram(probes: Pick<Probes, 'readFile'>): Promise<(typeof programs)[number] | undefined> {
  const devices = await readDevices('/proc/self/net', probes)
  return programs.find(({ device }) => devices.ok && devices.value.has(device))
}

/** True if a program of Kubernetes writes to the IPVS table of this host. */
export async function hasKubernetes(probes: Pick<Probes, 'readFile'>): Promise<boolean> {
  return (await findProgram(probes)) !== undefined
}

/**
 * Finds the virtual servers of another program, in the network namespace of the check.
 * On a host without such a program, it starts no process.
 */
export async function findOtherOwner(
  services: readonly TableService[],
  probes: Pick<Probes, 'readFile' | 'command' | 'thisHost'>,
  deadline: Deadline,
): Promise<OtherIpvsOwner | undefined> {
  const owner = await findProgram(probes)
  const interfaces = owner && (await readInterfaces(probes, deadline))
  if (owner === undefined || interfaces?.ok !== true) return undefined
  const { addresses = [] } = interfaces.value.find(({ name }) => name === owner.device) ?? {}
  const own = selectOwned(services, new Set(addressesOf(addresses)))
  return { program: owner.program, services: own.map(({ service }) => formatService(service)) }
}

/**
 * Selects the virtual servers on these addresses, and their node ports.
 * A node port is on the addresses of the host, VIPs included. It has the same real servers as its cluster address.
 */
function selectOwned(services: readonly TableService[], addresses: ReadonlySet<string>): TableService[] {
  const isOnDevice = ({ service }: TableService) =>
    service.kind === 'address' && addresses.has(service.address)
  const pods = new Set(services.filter(isOnDevice).flatMap(({ servers }) => addressesOf(servers)))
  const isNodePort = ({ service, servers }: TableService) =>
    service.kind === 'address' &&
    servers.every(({ forward }) => forward === 'NAT' || forward === 'Local') &&
    ((service.port >= nodePorts.first && service.port <= nodePorts.last) ||
      (servers.length > 0 && servers.every(({ address }) => pods.has(address))))
  // A table without any cluster address is that of another host.
  return services.some(isOnDevice)
    ? services.filter(service => isOnDevice(service) || isNodePort(service))
    : []
}
