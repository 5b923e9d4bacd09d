/** What one run of `setup --classic` knows about its hosts, and the files that follow from that. */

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

  /** Generates all files from what is known now. Throws `UserError` if the site file does not fit the cluster. */
  async generate(): Promise<Generated> {
    const { format, folder, main } = this.monitoring
    const names: string[] = namesOf(nameDirectors(this.discovery.sources))
    const active = this.discovery.sources.filter((_, at) => !this.withoutAgent.has(names[at] ?? ''))
    const { site: own, sources } = toClassicCluster(
      { site: this.#completeSite(), sources: active },
      [],
      'debian',
    )
    const earlier = new Set(namesOf(this.defined.hosts.filter(({ isOurs }) => isOurs)))
    const regeneration = { format, writeCommand: () => this.#command }
    const whole: SixChecksPlan = planClassic({ site: own, sources }, regeneration, this.checks, earlier)
    const planned = new Set(whole.services.map(({ host, name }) => `${host};${name}`))
    const existing = this.defined.services.filter(
      each => !each.isOurs && planned.has(`${each.host};${each.name}`),
    )
    const byHost = { ...own['existing-services'] }
    for (const { host, name } of existing) byHost[host] = [...(byHost[host] ?? []), name]
    const site: Site = { ...own, 'existing-services': byHost }
    using deadline = startDeadline(lookUpSeconds, this.#session.signal)
    const place = { out: folder, classic: false, main }
    const { plan, file: secrets } = await separateSecrets(whole, format, place, deadline)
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
