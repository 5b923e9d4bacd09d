/**
 * What one run of `setup --classic` knows about its hosts, and the files that follow from that.
 * `discovery` has the site file and the configuration of each director (`sources`). `defined` has the objects that the
 * monitoring system has today, where `isOurs` marks the generated ones of this cluster.
 */

import { basename } from 'node:path'
import { namesOf } from '@lvs/host/data'
import { type Checks, nameDirectors, type SixChecksPlan } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { startDeadline } from '@lvs/plugin/runner'
import { renderClassicFiles } from '../../objects/classic/files.ts'
import { planClassic } from '../../objects/classic/plan.ts'
import { toClassicCluster } from '../../objects/classic/site.ts'
import type { GeneratedFile } from '../../objects/files.ts'
import type { Publication } from '../../objects/publish/publication.ts'
import { separateSecrets } from '../../objects/secrets.ts'
import type { MonitoringInstallation } from '../monitoring.ts'
import type { SetupSession } from '../session.ts'
import type { AgentState } from './agent.ts'
import type { DefinedObjects, DefinedService } from './defined-objects.ts'
import type { Discovery } from './discover.ts'

export interface Generated {
  readonly plan: SixChecksPlan
  readonly site: Site
  /** The files for the monitoring system. */
  readonly publication: Publication
  /** The file for NRPE of each host, by its name. */
  readonly agentFiles: ReadonlyMap<string, GeneratedFile>
  /** The services of the site that have the names of ours, and so replace them. */
  readonly existing: readonly DefinedService[]
}

const lookUpSeconds: number = 60

export class ClassicCluster {
  /** What is known about NRPE on each host, by its name. */
  readonly agents = new Map<string, Partial<Pick<AgentState, 'family' | 'port'>>>()
  /** The hosts that have never got the checks. Services for them would only alarm. */
  readonly withoutAgent = new Set<string>()
  readonly checks: Checks
  readonly discovery: Discovery
  readonly defined: DefinedObjects
  readonly monitoring: MonitoringInstallation
  readonly #session: SetupSession
  readonly #command: string

  /** @param command what the service Configuration prints after a change */
  constructor(
    session: SetupSession,
    input: Pick<ClassicCluster, 'discovery' | 'defined' | 'monitoring'>,
    command: string,
  ) {
    this.checks = new Map(session.program.checks.map(check => [check.name, check]))
    this.discovery = input.discovery
    this.defined = input.defined
    this.monitoring = input.monitoring
    this.#session = session
    this.#command = command
  }

  /**
   * Generates all files from the known facts, without writing them. It plans the services of the hosts with an agent, leaves out
   * those that the user has defined, moves secrets to a file of their own, and separates the files for NRPE from the objects.
   * Throws `UserError` if the site file does not fit the cluster.
   */
  async generate(): Promise<Generated> {
    const { format, folder, main } = this.monitoring
    const names: string[] = namesOf(nameDirectors(this.discovery.sources))
    const active = this.discovery.sources.filter((_, at) => !this.withoutAgent.has(names[at] ?? ''))
    // The setup has no --host options. Debian is the default for a host whose system is unknown.
    const { site: classicSite, sources } = toClassicCluster(
      { site: this.#completeSite(), sources: active },
      [],
      'debian',
    )
    const earlierHosts = new Set(namesOf(this.defined.hosts.filter(({ isOurs }) => isOurs)))
    const regeneration = { format, writeCommand: () => this.#command }
    const planWithSecrets: SixChecksPlan = planClassic(
      { site: classicSite, sources },
      regeneration,
      this.checks,
      earlierHosts,
    )
    const planned = new Set(planWithSecrets.services.map(({ host, name }) => `${host};${name}`))
    const existing = this.defined.services.filter(
      each => !each.isOurs && planned.has(`${each.host};${each.name}`),
    )
    const byHost = { ...classicSite['existing-services'] }
    for (const { host, name } of existing) byHost[host] = [...(byHost[host] ?? []), name]
    const site: Site = { ...classicSite, 'existing-services': byHost }
    using deadline = startDeadline(lookUpSeconds, this.#session.signal)
    // `classic: false` puts the file with the secrets beside the objects, and gives it the group of the monitoring system.
    const place = { out: folder, classic: false, main }
    const { plan, file: secrets } = await separateSecrets(planWithSecrets, format, place, deadline)
    const { nrpe = [], objects = [] } = Object.groupBy(
      renderClassicFiles(format, plan, site, this.checks),
      file => (file.format === 'nrpe' ? 'nrpe' : 'objects'),
    )
    const files = [secrets ?? [], objects.map(file => ({ ...file, path: basename(file.path) }))].flat()
    return {
      plan,
      site,
      publication: { folder, cluster: site.cluster, format, files, main },
      agentFiles: new Map(nrpe.map(file => [basename(file.path, '.cfg'), file])),
      existing,
    }
  }

  /** Adds to the site what the hosts have shown. The site file wins. */
  #completeSite(): Site {
    const { site, hosts } = this.discovery
    const collect = <Key extends 'family' | 'port'>(key: Key) =>
      Object.fromEntries(
        [...this.agents].flatMap(([name, agent]) => (agent[key] ? [[name, agent[key]]] : [])),
      )
    const skipped = hosts.filter(({ name, isDirector }) => !isDirector && this.withoutAgent.has(name))
    return {
      ...site,
      systems: { ...collect('family'), ...site.systems },
      nrpe: { ...site.nrpe, ports: { ...collect('port'), ...site.nrpe.ports } },
      'unreachable-hosts': [...site['unreachable-hosts'], ...namesOf(skipped)],
    }
  }
}
