/**
 * Finds the virtual servers that are not in keepalived.conf. ipvsadm, a notify script or ldirectord may fill the IPVS table
 * too.
 */

import { formatService } from '@lvs/host/addresses'
import {
  explainIncomplete,
  findOtherOwner,
  hasKubernetes,
  readBootRules,
  readProcTable,
  type TableService,
  toModel,
  toVirtualServer,
} from '@lvs/host/ipvs'
import { findKeepalived, type Keepalived } from '@lvs/host/keepalived'
import type { Model, VirtualServer } from '@lvs/host/keepalived-conf'
import { noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { compare } from '../drift/compare.ts'
import { findOtherKeepalived } from './other-keepalived.ts'

/** The file in which the kernel shows the IPVS table. */
export const kernelTable: string = '/proc/net/ip_vs'

/** The configuration and the running keepalived of a director. Without keepalived, the model is empty. */
export interface DirectorSetup {
  readonly model: Model
  readonly running: Keepalived | undefined
}

/** The setup of a director that has no keepalived. */
export const noKeepalived: DirectorSetup = { model: toModel([]), running: undefined }

/** True if `--no-keepalived` is given and no running keepalived is found. The option has no effect while keepalived runs. */
export async function lacksKeepalived(isDeclared: boolean, probes: Probes): Promise<boolean> {
  if (!isDeclared) return false
  const reading = await findKeepalived({}, probes)
  if (!reading.ok) noteGap('whether keepalived runs', reading, probes)
  return !reading.ok || reading.value.running === undefined
}

/**
 * True if keepalived has no virtual server: none in its file, none from an earlier load, and none hidden by a mistake in the
 * file.
 */
export function leavesTableToOthers({ model, running }: DirectorSetup): boolean {
  const hasCheckers: boolean = running?.children.some(({ role }) => role === 'checkers') === true
  return model.virtualServers.length === 0 && !hasCheckers && sharesTable({ model, running })
}

/**
 * True if the IPVS table in the network namespace of the check is that of this director.
 * False if that is unknown, because a mistake such as a lost brace may hide a part of keepalived.conf.
 */
export function sharesTable({ model: { global, mayHideInstances }, running }: DirectorSetup): boolean {
  const namespace: string | undefined = global.netNamespace ?? global.ipvsNamespace
  return namespace === undefined && running?.network !== 'other' && !mayHideInstances
}

export interface OtherServers {
  /** The virtual servers of the rules file that is loaded at boot. */
  readonly declared: readonly VirtualServer[]
  /** The entries of the table that no file declares. */
  readonly entries: readonly TableService[]
}

/**
 * Finds the virtual servers that keepalived does not manage.
 * Returns undefined if the table is unknown, which check_ipvs_drift reports.
 */
export async function findOtherServers(
  director: DirectorSetup,
  probes: Probes,
  deadline: Deadline,
): Promise<OtherServers | undefined> {
  const found = sharesTable(director) ? await readProcTable(undefined, probes) : undefined
  if (!found?.ok) return undefined
  const services: TableService[] = found.value === 'no-module' ? [] : [...found.value.table.services.values()]
  const rules = leavesTableToOthers(director) ? await readBootRules(services, probes, deadline) : undefined
  const unread = rules?.ok ? explainIncomplete(rules.value) : rules
  if (unread !== undefined) noteGap('the rules file of IPVS', unread, probes)
  const declared: readonly VirtualServer[] = rules?.ok ? rules.value.virtualServers : []
  const { global, virtualServers } = director.model
  const configured = { global, virtualServers: [...virtualServers, ...declared] }
  const { strays } = compare(configured, { source: 'proc', services })
  return { declared, entries: await selectUnowned(strays, director, probes, deadline) }
}

/** Lists the virtual servers of a director whose keepalived has none. A rules file takes precedence over the table. */
export async function listOtherServers(
  director: DirectorSetup,
  probes: Probes,
  deadline: Deadline,
): Promise<VirtualServer[]> {
  const found = leavesTableToOthers(director) ? await findOtherServers(director, probes, deadline) : undefined
  const { declared = [], entries = [] } = found ?? {}
  return [...declared, ...entries.map(entry => toVirtualServer(entry, 'table', kernelTable))]
}

/** The configuration that a director without keepalived has in effect. */
export async function readWithoutKeepalived(probes: Probes, deadline: Deadline): Promise<Model> {
  return toModel(await listOtherServers(noKeepalived, probes, deadline))
}

/** Removes the entries of Kubernetes, and of another keepalived. Docker keeps its entries in network namespaces of its own. */
export async function selectUnowned(
  entries: readonly TableService[],
  { model, running }: DirectorSetup,
  probes: Probes,
  deadline: Deadline,
): Promise<TableService[]> {
  if (entries.length === 0) return []
  const isNode: boolean = await hasKubernetes(probes)
  const program = isNode ? await findOtherOwner(entries, probes, deadline) : undefined
  if (isNode && program === undefined) return []
  const keepalived = await findOtherKeepalived(entries, running?.parent.pid, probes, deadline)
  const owned = new Set([...(program?.services ?? []), ...(keepalived?.services ?? [])])
  // On a Kubernetes node, only entries on our VIPs count, because kube-proxy leaves entries behind while their connections end.
  const vips = new Set(model.instances.flatMap(instance => instance.vips.map(({ address }) => address)))
  return entries.filter(
    ({ service }) =>
      !owned.has(formatService(service)) &&
      (!isNode || (service.kind === 'address' && vips.has(service.address))),
  )
}
