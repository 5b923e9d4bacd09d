/**
 * The steps of `setup --classic` on the monitoring host: check_nrpe and the objects.
 * `Generated` is the wanted state: the hosts and services in `plan`, and their files in `publication`.
 * `cluster.defined` is the installed state: our files, and all objects of the monitoring system, where `isOurs` means generated.
 * `cluster.withoutAgent` has the hosts that have never got the checks, and so get no services.
 */

import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { namesOf } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { findFamily } from '@lvs/host/probes'
import { systems } from '@lvs/host/system'
import { agentServices, type PlanService } from '@lvs/objects/plan'
import { UserError } from '@lvs/objects/site'
import { joinWords, quoteWords } from '@lvs/plugin/text'
import { type GeneratedFile, secretsExtension } from '../../objects/files.ts'
import { isUsedSecretsFile } from '../../objects/publish/compare-directory.ts'
import { readHeader, withHeader } from '../../objects/publish/header.ts'
import { callAsRoot } from '../internal-calls.ts'
import { reloadIfChanged } from '../objects.ts'
import type { SetupSession, SetupStep } from '../session.ts'
import type { ServiceToVerify } from '../verify/verify-services.ts'
import type { ClassicCluster, Generated } from './cluster.ts'
import type { DefinedObjects } from './defined-objects.ts'
import { isEdited, limitLines, listChangedLines, reportKept } from './file-changes.ts'

type ServiceName = Pick<PlanService, 'host' | 'name'>

/** Plans the installation of check_nrpe on this host, if it is missing. */
export function planNrpePlugin(session: SetupSession): SetupStep[] {
  const { plugins, installer, file, packages } = systems[findFamily() ?? 'debian']
  if (existsSync(`${plugins}/check_nrpe`)) return []
  const script = `run env DEBIAN_FRONTEND=noninteractive ${installer} ${file.install} ${packages.check_nrpe}`
  return [
    {
      title: `Install ${packages.check_nrpe} on this host. The undo keeps it, because your own services may use it by then`,
      run: async () => void (await session.runHere(script, [fix('Install this package yourself')])),
    },
  ]
}

/** Plans the step that writes the objects, and knows afterwards which services the monitoring system must have. */
export class ObjectsPlanner {
  services: ServiceToVerify[] = []
  /** True if an edited file stays. It may still have services of hosts that are gone. */
  keepsEdits: boolean = false
  readonly #session: SetupSession
  readonly #cluster: ClassicCluster
  readonly #replace: boolean

  constructor(session: SetupSession, cluster: ClassicCluster, replace: boolean) {
    this.#session = session
    this.#cluster = cluster
    this.#replace = replace
  }

  /** Throws `UserError` if the objects would lose services while a director does not answer. */
  plan(generated: Generated): SetupStep {
    const { title, folder, isRunning } = this.#cluster.monitoring
    this.#refuseUnprovenRemovals(generated)
    const details: string[] = this.#describeChanges(generated)
    return {
      title:
        details.length === 0
          ? `Make sure that ${title} runs with the objects in ${folder}, which are up to date`
          : `Write the objects to ${folder}. If they are valid, ${isRunning ? 'reload' : 'start'} ${title}`,
      details,
      run: () => this.#write(),
    }
  }

  #findInstalled({ path }: GeneratedFile): string | undefined {
    return this.#cluster.defined.files.find(file => file.path === path)?.text
  }

  /**
   * Lists the services that earlier runs have generated for this cluster. With Nagios, `isOurs` is also true for the generated
   * services of other clusters. So the host must be in the plan, or be a word in one of our installed files.
   */
  #listInstalledServices({ plan }: Generated): ServiceName[] {
    const { files, services } = this.#cluster.defined
    const names = new Set([
      ...plan.services.map(({ host }) => host),
      ...files.flatMap(({ text }) => text.split(/[\s",]+/)),
    ])
    return files.length === 0 ? [] : services.filter(({ isOurs, host }) => isOurs && names.has(host))
  }

  /**
   * Throws if services would be removed while a director is silent: it may have virtual servers that the others lack.
   * A director that has never got the checks does not count.
   */
  #refuseUnprovenRemovals(generated: Generated): void {
    const { discovery, withoutAgent } = this.#cluster
    const [name, failure] = [...discovery.failures].find(([name]) => !withoutAgent.has(name)) ?? []
    const lost = describeServices('On', this.#listInstalledServices(generated), generated.plan.services)
    if (failure === undefined || lost.length === 0) return
    throw new UserError(
      `only ${name} can tell whether these services are gone, but ${failure.message}`,
      [
        fix(`Run this command again when ${name} answers`),
        fix(`If ${name} is gone for good, remove it from the site file and from this command`),
      ],
      lost,
    )
  }

  /** Returns the lines of the plan: the changed files, the removed files, and the added and removed services. */
  #describeChanges(generated: Generated): string[] {
    const { plan, publication } = generated
    const { files, hosts, services } = this.#cluster.defined
    const plannedPaths = new Set(publication.files.map(({ path }) => path))
    const isKept = (text: string | undefined): boolean => !this.#replace && isEdited(text)
    const keptTexts: string[] = files.flatMap(({ path, text }) =>
      plannedPaths.has(path) && isKept(text) ? text : [],
    )
    // A file whose header names no cluster is shared by all clusters, and stays.
    const obsolete = files.filter(
      ({ path, text }) =>
        !plannedPaths.has(path) &&
        readHeader(text)?.cluster &&
        !isKept(text) &&
        !isUsedSecretsFile(path, keptTexts),
    )
    const installedServices: ServiceName[] = this.#listInstalledServices(generated)
    // A host that `exists` is defined by the user. `clusterHost` carries the services that belong to no real host.
    const generatedHosts = new Set([plan.clusterHost, ...namesOf(plan.hosts.filter(({ exists }) => !exists))])
    const gone: string[] = hosts.flatMap(({ name, isOurs }) =>
      isOurs && !generatedHosts.has(name) ? name : [],
    )
    const serviceLines: string[] = [
      ...describeServices('Add to', plan.services, [
        ...installedServices,
        ...services.filter(each => !each.isOurs),
      ]),
      ...describeServices('Remove from', installedServices, plan.services),
      ...(gone.length === 0 ? [] : [`Remove these hosts: ${joinWords(gone, 20)}.`]),
    ]
    const fileLines: string[] = publication.files.flatMap(file => {
      const installed: string | undefined = this.#findInstalled(file)
      if (installed === withHeader(file, publication)) return []
      if (installed === undefined) return `Add the file ${file.path}.`
      if (isKept(installed)) return `Keep ${file.path}, because it was changed by hand.`
      // Show the changed lines only if no line about services explains them, and never for a shared file or for secrets.
      if (serviceLines.length > 0 || file.isShared || file.path.endsWith(secretsExtension))
        return `Change ${file.path}.`
      return [`Change ${file.path}:`, ...listChangedLines(installed, file.text).map(line => `  ${line}`)]
    })
    const lines: string[] = [...fileLines, ...obsolete.map(({ path }) => `Remove the file ${path}.`)]
    // The services do not change if their file stays as it is.
    const objects = publication.files.find(file => !file.isShared && !file.path.endsWith(secretsExtension))
    return lines.length === 0 || isKept(objects && this.#findInstalled(objects))
      ? lines
      : [...lines, ...serviceLines]
  }

  /** Generates the files again, because the steps before may have surveyed or given up hosts. Then it writes and reloads them. */
  async #write(): Promise<void> {
    const [session, cluster] = [this.#session, this.#cluster]
    const { monitoring, discovery, withoutAgent, checks } = cluster
    if (discovery.hosts.every(({ name, isDirector }) => !isDirector || withoutAgent.has(name)))
      throw new UserError('no director has the checks, so the objects stay as they are')
    const { plan, site, publication, existing } = await cluster.generate()
    const settings = { verify: true, replace: this.#replace, keepsEdits: true }
    const { written, removed, kept, remarks } = await callAsRoot(session, 'publish', {
      publication,
      settings,
    })
    const locate = (path: string): string => join(monitoring.folder, path)
    session.hasChanged ||= written.length + removed.length > 0
    session.report(
      ...written.map(path => `+ write ${locate(path)}`),
      ...removed.map(path => `+ rm ${locate(path)}`),
      // Only the first run shows the advice for Nagios. That for Icinga 2 is only about objects that it does not need.
      ...(monitoring.format === 'nagios' && cluster.defined.files.length === 0 ? remarks : []),
    )
    for (const file of publication.files.filter(({ path }) => kept.includes(path)))
      reportKept(session, locate(file.path), this.#findInstalled(file) ?? '', file, monitoring.format, checks)
    // `existing` are the user's services with the name of one of ours. The service that only tests NRPE gets no note.
    for (const { host, name } of existing.filter(({ name }) => name !== agentServices.nrpe))
      session.notes.push(
        `${host} has a service ${name} already, so it gets none of that name from the setup.`,
      )
    if (monitoring.format === 'icinga2') await this.#refuseUnread(site.cluster)
    this.keepsEdits = kept.length > 0
    this.services = plan.services
      .filter(({ host, name }) => !site['existing-services']?.[host]?.includes(name))
      .map(({ host, name }) => ({ host, service: name, mayBeMissing: this.keepsEdits }))
    const paths: string[] = publication.files.map(({ path }) => locate(path))
    await reloadIfChanged(session, monitoring, site.cluster, paths)
  }

  /**
   * Throws if Icinga 2 does not read our files. `icinga2 node wizard` turns conf.d off, and the verification then still passes.
   */
  async #refuseUnread(cluster: string): Promise<void> {
    const { monitoring, defined } = this.#cluster
    const { main, folder } = monitoring
    const hasOurs = ({ hosts }: DefinedObjects): boolean => hosts.some(({ isOurs }) => isOurs)
    if (hasOurs(defined) || hasOurs(await callAsRoot(this.#session, 'list', { monitoring, cluster }))) return
    const include: string = `$a include ${JSON.stringify(join(relative(dirname(main), folder), 'lvs-*.conf'))}`
    throw new UserError(`${main} does not include ${folder}`, [
      fix('Let Icinga 2 read the generated files', quoteWords(['sudo', 'sed', '-i', include, main])),
    ])
  }
}

/** Names, for each host, the services that the other list lacks. */
function describeServices(
  verb: string,
  services: readonly ServiceName[],
  others: readonly ServiceName[],
): string[] {
  const known = new Set(others.map(({ host, name }) => `${host};${name}`))
  const byHost = Map.groupBy(
    services.filter(({ host, name }) => !known.has(`${host};${name}`)),
    ({ host }) => host,
  )
  return limitLines(
    [...byHost].map(
      ([host, own]) =>
        `${verb} ${host}: ${joinWords(
          own.map(({ name }) => name),
          10,
        )}.`,
    ),
  )
}
