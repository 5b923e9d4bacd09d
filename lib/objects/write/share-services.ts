/** Groups the hosts and services of the six checks, so that their file is short enough to read. */

import { groupAlike, namesOf } from '@lvs/host/data'
import { type Checks, checkOf } from '#plan/call.ts'
import type { Plan, PlanService, WrittenHost } from '#plan/plan.ts'
import type { SixChecksPlan } from '#plan/six-checks.ts'
import { emptySite, type Site } from '#site/site.ts'
import { findOwnPort } from '#site/ssh-login.ts'
import { splitAddress } from './nagios-commands.ts'

export interface HostGroup {
  readonly name: string
  readonly alias: string
  readonly members: readonly string[]
}

/** One definition of a service for all hosts that have it. */
export interface SharedService extends PlanService {
  readonly hosts: readonly string[]
  /** The host group that consists of exactly these hosts. */
  readonly group: string | undefined
  /** The port of NRPE on these hosts, if it differs from that of the cluster. */
  readonly port: number | undefined
}

/** Returns the prefix for the names of files, templates and commands. */
export function prefixOf({ cluster }: Pick<Site, 'cluster'>): string {
  return cluster === emptySite.cluster ? cluster : `lvs-${cluster}`
}

export function listHostGroups({ hosts, cluster }: Plan): HostGroup[] {
  return groupAlike(hosts, ({ kind }) => kind).map(alike => ({
    name: `${cluster}-${alike[0].kind.toLowerCase().replace(' ', '-')}s`,
    alias: `${alike[0].kind}s of ${cluster}`,
    members: namesOf(alike),
  }))
}

/**
 * Joins the services that differ only in their host.
 * Those run by NRPE (with `command`) may also differ in their options, which are in the NRPE file.
 */
export function shareServices(plan: Plan, site: Site, checks: Checks): SharedService[] {
  // The commands take the address of their host.
  const services = plan.services.map(({ call, ...service }) => ({
    ...service,
    call: call && splitAddress(call, checkOf(call, checks)).rest,
  }))
  const groups: HostGroup[] = listHostGroups(plan)
  const groupOf = new Map(groups.flatMap(group => group.members.map(host => [host, group])))
  const keyOf = ({ host, name, call, command, attempts, owner }: PlanService): string =>
    JSON.stringify([groupOf.get(host)?.name, name, command ?? call, attempts, owner, findOwnPort(host, site)])
  return groupAlike(services, keyOf).map(alike => {
    const [first] = alike
    const group = groupOf.get(first.host)
    // A service that is checked from the monitoring host gets no host group: the next VIP will have other services.
    const isRemote: boolean = first.call !== undefined && first.command === undefined
    return {
      ...first,
      hosts: alike.map(({ host }) => host),
      group: !isRemote && group?.members.length === alike.length ? group.name : undefined,
      port: findOwnPort(first.host, site),
    }
  })
}

/** Returns the plan without the services that the configuration of the user defines already. */
export function omitExisting(plan: Plan, site: Site): Plan {
  return { ...plan, services: plan.services.filter(({ host, name }) => !hasService(host, name, site)) }
}

/** True if the site file says that the monitoring system already has this service. */
export function hasService(host: string, name: string, { 'existing-services': existing }: Site): boolean {
  return Object.hasOwn(existing, host) && existing[host]?.includes(name) === true
}

/** The output of the host check of a VIP or the cluster. Such a host is always up, because a host that is down silences its services. */
export const aboutVipHost = 'No host check: the services show its state'

/** Returns the host of the whole cluster, which the files define like that of a VIP. */
export function toClusterHost({ clusterHost, cluster }: SixChecksPlan): WrittenHost {
  return { name: clusterHost, alias: `LVS ${cluster}`, address: '', groups: [], parents: [] }
}
