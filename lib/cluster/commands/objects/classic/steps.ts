/** Writes the steps from the files of `objects --classic` to working checks. */

import { basename, dirname, join } from 'node:path'
import { familyOf } from '@lvs/host/addresses'
import { type DistributionProfile, install, systems } from '@lvs/host/system'
import { type Plan, type PlanHost, systemOf } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { prefixOf } from '@lvs/objects/write'
import { joinWords, quoteWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { siteDirectory } from '#load/file/site-directory.ts'
import { secretsExtension } from '../files.ts'
import type { Publication, PublishReport } from '../publish/publication.ts'
import type { SecretsFile } from '../secrets.ts'
import { findAgentAddress } from './files.ts'

/** What to do and where, and the commands for it. */
type Step = readonly [title: string, ...commands: string[]]

interface Run {
  readonly plan: Plan
  readonly site: Site
  readonly publication: Publication
  readonly report: PublishReport
  /** The texts of the earlier files, by their paths. */
  readonly old: ReadonlyMap<string, string>
  readonly secrets: SecretsFile | undefined
  /** Also list the steps for the files that have not changed. */
  readonly showsAll: boolean
}

const pathOf = (host: string): string => `nrpe/${host}.cfg`

/**
 * Returns the numbered steps for the files that have changed.
 * Their order: install the packages on new hosts, copy and install the NRPE files, then install the secrets and the objects,
 * and finally remove the files from the hosts that have left the cluster.
 * @param local the system of the monitoring host
 * @param isNaemon true for Naemon, whose directory and commands are unknown
 */
export function describeSteps(run: Run, local: DistributionProfile, isNaemon: boolean): string {
  const { plan, site, publication, report, old, secrets, showsAll } = run
  const duePaths = new Set(showsAll ? publication.files.map(({ path }) => path) : report.written)
  const changedHosts: PlanHost[] = plan.hosts.filter(({ name }) => duePaths.has(pathOf(name)))
  const newHosts: PlanHost[] = changedHosts.filter(({ name }) => showsAll || !old.has(pathOf(name)))
  const bySystem = (all: readonly PlanHost[]) => [
    ...Map.groupBy(all, ({ name }) => systems[systemOf(name, site) ?? 'debian']),
  ]
  const monitoredAddresses = new Set(plan.hosts.map(({ address }) => address))
  // The earlier NRPE files for addresses that the monitoring does not use any more. Their installed copies must be removed.
  const ofFormerAddresses = [...report.written, ...report.removed].flatMap(path => {
    const address: string | undefined = findAgentAddress(path, old.get(path))
    return address === undefined || monitoredAddresses.has(address) ? [] : { path, address }
  })
  const obsoleteFiles: string[] = ofFormerAddresses.map(({ address }) => nameOnHost(address, site))
  const allAddresses = new Set(plan.hosts.flatMap(host => host.addresses))
  // A host is not gone if it gets a new file, or if its old address is still a further address of some host.
  const goneHosts: string[] = ofFormerAddresses.flatMap(({ path, address }) =>
    duePaths.has(path) || allAddresses.has(address) ? [] : basename(path, '.cfg'),
  )
  const hasObjects: boolean = duePaths.values().some(path => /^(?:nagios|icinga2)\//.test(path))
  const steps: Step[] = [
    ...bySystem(newHosts).map(([system, own]) => describePackageStep(own, system)),
    ...(changedHosts.length > 0 ? [describeCopyStep(changedHosts, run)] : []),
    ...bySystem(changedHosts).map(([system, own]) => describeAgentStep(own, system, obsoleteFiles, site)),
    ...(secrets && duePaths.has(secrets.path) ? [describeSecretsStep(secrets, publication.folder)] : []),
    ...(hasObjects ? [describeObjectsStep(publication, local, isNaemon)] : []),
    ...(goneHosts.length > 0 ? [describeRemovalStep(goneHosts, obsoleteFiles, site)] : []),
  ]
  const aboutAllSteps: string =
    duePaths.size < publication.files.length
      ? '\nTo see the steps for the other files too, add --all-steps.\n'
      : ''
  if (steps.length === 0)
    return `\nNo file needs to be installed again. To see the steps anyway, add --all-steps.\n`
  const lines = steps.map(([title, ...commands], at) => [`${at + 1}. ${title}`, ...commands].join('\n     '))
  return `\nNext steps. With ssh to the hosts, lvs-checks setup --classic does all this for you.\n\n${lines.join('\n')}\n${aboutAllSteps}`
}

/** The name of the file on its host contains the address, because one machine may be two hosts. */
function nameOnHost(address: string, site: Site): string {
  return `${prefixOf(site)}-checks-${address}.cfg`
}

function listHosts(hosts: readonly PlanHost[]): string {
  const names = hosts.map(({ name, alias }) =>
    alias.includes('sorry server') ? `the sorry server ${name}` : name,
  )
  return joinWords(names, 20)
}

function describePackageStep(hosts: readonly PlanHost[], system: DistributionProfile): Step {
  // SELinux confines a binary outside the plugin directory.
  const packages: string =
    system === systems.redhat
      ? 'the .rpm of lvs-checks, and NRPE from EPEL:'
      : `NRPE, and the package of lvs-checks. Or copy its binary to /usr/local/bin, and run: sudo lvs-checks install ${system.plugins}`
  return [
    `On ${listHosts(hosts)} (${system.title}, see --system), install ${packages}`,
    // The package of NRPE has the name of its unit.
    `sudo ${system.installer} install -y ${system.nrpe.unit}`,
  ]
}

/** Returns the step with the scp commands. scp gets the address if the name is generated (`lvs-rs-192.0.2.21`) or has a colon. */
function describeCopyStep(hosts: readonly PlanHost[], { site, publication }: Run): Step {
  return [
    'On this host, copy the NRPE files. If ssh does not know a name, use the address.',
    ...hosts.map(({ name, address }) => {
      const host: string = name.endsWith(`-rs-${address}`) || name.includes(':') ? address : name
      const target = `${familyOf(host) === 6 ? `[${host}]` : host}:${nameOnHost(address, site)}`
      return quoteWords(['scp', join(publication.folder, pathOf(name)), target])
    }),
  ]
}

/**
 * Returns the step that installs the NRPE files on their hosts.
 * @param obsolete the names of installed files that may be on these hosts, and that no new file overwrites
 */
function describeAgentStep(
  hosts: readonly PlanHost[],
  system: DistributionProfile,
  obsolete: readonly string[],
  site: Site,
): Step {
  const { unit, folder } = system.nrpe
  // The sudo of Red Hat does not search /usr/local/bin.
  const program: string = system === systems.redhat ? '"$(command -v lvs-checks)"' : 'lvs-checks'
  const user: string[] = site.nrpe.user === undefined ? [] : ['--user', site.nrpe.user]
  const permissions = `sudo ${program} ${quoteWords(['permissions', '--no-door', ...user])}`
  return [
    `On ${listHosts(hosts)}, install the file, and grant NRPE its permissions. That also adds the monitoring host to your allowed_hosts. It must reach each host by ping and on TCP port ${site.nrpe.port}.`,
    ...(obsolete.length > 0 ? [renderRemoval(obsolete, folder)] : []),
    `sudo install -m 644 ${prefixOf(site)}-checks-*.cfg ${folder}/`,
    `${permissions} | sudo sh -e`,
    // The pipe hides a failure of its first command, so the second call must find nothing missing.
    `${permissions} && sudo systemctl enable ${unit} && sudo systemctl restart ${unit}`,
  ]
}

/** Returns the command that removes NRPE files, also from the home directory: a later step would install those copies again. */
function renderRemoval(names: readonly string[], directory: string): string {
  return `sudo rm -f ${quoteWords(uniq(names).flatMap(name => [name, join(directory, name)]))}`
}

/** Returns the step for the hosts that have left the cluster, with one command for each of their distributions. */
function describeRemovalStep(hosts: readonly string[], obsolete: readonly string[], site: Site): Step {
  const used = uniq(hosts.map(host => systems[systemOf(host, site) ?? 'debian'].nrpe))
  return [
    `On ${joinWords(hosts, 20)}, remove the checks, unless the host is gone:`,
    ...used.map(
      ({ folder, unit }) => `${renderRemoval(obsolete, folder)} && sudo systemctl try-restart ${unit}`,
    ),
  ]
}

function describeSecretsStep({ path, groupName }: SecretsFile, folder: string): Step {
  const words: string[] = ['-g', groupName, join(folder, path), join(siteDirectory, path)]
  return [
    'On the monitoring host, install the secrets of the site file:',
    `sudo install -D -m 640 ${quoteWords(words)}`,
  ]
}

/**
 * Returns the step for the monitoring host: install the objects, include them in the main file, verify them, and reload.
 * The last of `paths` is the file of this cluster.
 */
function describeObjectsStep(
  { folder, format, files }: Publication,
  local: DistributionProfile,
  isNaemon: boolean,
): Step {
  const paths: string[] = files.flatMap(file =>
    file.format === 'nrpe' || file.path.endsWith(secretsExtension) ? [] : join(folder, file.path),
  )
  const step: Step = [
    'On the monitoring host, which needs lvs-checks too, install the objects in a directory that it reads:',
    `sudo ${install('ping', 'check_nrpe')(local).replace(' install ', ' install -y ')}`,
  ]
  if (isNaemon) return step
  const { directory, main, included, include, verify, trace, unit } =
    format === 'nagios' ? describeNagios(local) : icinga
  return [
    ...step,
    `sudo install -D -m 644 -t ${directory} ${quoteWords(paths)}`,
    `sudo grep -Eq '${included}' ${main} || sudo sed -i '$a ${include}' ${main}`,
    // The second run fails if the monitoring system does not read the file.
    `sudo ${verify} && sudo ${trace} | grep -F /${basename(paths.at(-1) ?? '')} && sudo systemctl reload-or-restart ${unit}`,
  ]
}

/** How a monitoring system gets to read the objects. */
interface Inclusion {
  readonly directory: string
  readonly main: string
  /** Matches a line of the main file that includes them. `include` is such a line. */
  readonly included: string
  readonly include: string
  readonly verify: string
  /** Like `verify`, but it names each file that it reads. */
  readonly trace: string
  readonly unit: string
}

/** Returns the paths and commands for Nagios. It may need a cfg_dir line, because the Nagios of Red Hat reads no conf.d. */
function describeNagios({ nagios: { folder, main, program, unit } }: DistributionProfile): Inclusion {
  return {
    directory: folder,
    main,
    included: `^cfg_(dir=(.*conf.d|${dirname(main)})/?$|file=.*/lvs.*-checks.cfg)`,
    include: `cfg_dir=${folder}`,
    verify: `${program} -v ${main}`,
    trace: `${program} -vv ${main}`,
    unit,
  }
}

/** The same for Icinga 2. `icinga2 node wizard` turns conf.d off, so `include` names only our files: the others must stay off. */
const icinga: Inclusion = {
  directory: '/etc/icinga2/conf.d',
  main: '/etc/icinga2/icinga2.conf',
  included: '^ *include.*conf.d(/?"|/[*]|/lvs-)',
  include: 'include "conf.d/lvs-*.conf"',
  verify: 'icinga2 daemon -C',
  trace: 'icinga2 daemon -C -x notice',
  unit: 'icinga2',
}
