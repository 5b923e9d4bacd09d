import { namesOf } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { Checks } from '#plan/call.ts'
import { healthService } from '#plan/owners.ts'
import type { Plan, PlanService } from '#plan/plan.ts'
import type { SixChecksPlan } from '#plan/six-checks.ts'
import type { Site } from '#site/site.ts'
import { icingaString } from './escape.ts'
import {
  renderAgentCall,
  renderIcingaCall,
  renderIcingaContacts,
  renderIcingaHost,
  renderIcingaHosts,
  renderIcingaNotes,
  renderIcingaTemplates,
  renderParents,
  suppressingDependencyLines,
} from './icinga2-objects.ts'
import { assign, literal, object, variable } from './icinga2-syntax.ts'
import {
  aboutVipHost,
  hasService,
  listHostGroups,
  omitExisting,
  prefixOf,
  type SharedService,
  shareServices,
  toClusterHost,
} from './share-services.ts'

/**
 * Renders the Icinga 2 file for the six checks, with apply rules. They use the commands of the package, or the plain ones.
 * A service without `call` checks NRPE itself, and one with `command` runs through NRPE.
 * A service does not notify while its `owner` (which reports a failed real server) alarms, or NRPE of one of its `agents` fails.
 */
export function renderClassicIcinga2(plan: SixChecksPlan, site: Site, checks: Checks): string {
  const prefix: string = prefixOf(site)
  const { vips = [], servers = [] } = Object.groupBy(
    plan.hosts.filter(({ exists }) => !exists),
    host => (host.kind === 'VIP' ? 'vips' : 'servers'),
  )
  const importService = `import "${prefix}-service"`
  const renderService = (service: SharedService): string => {
    const { name, hosts, group, call, command, port, attempts, retry } = service
    const lines: string[] =
      call === undefined || command !== undefined
        ? [
            `import "${prefix}-nrpe"`,
            ...(command === undefined ? [] : [variable('nrpe_command', command)]),
            ...(port === undefined ? [] : [variable('nrpe_port', `${port}`)]),
          ]
        : [importService, ...renderIcingaCall(call, checks, usual => usual)]
    if (retry !== undefined) lines.push(`retry_interval = ${retry}s`)
    if (attempts !== undefined) lines.push(assign('max_check_attempts', attempts))
    const where: string =
      group === undefined ? `host.name in ${literal(hosts)}` : `${icingaString(group)} in host.groups`
    return object(
      'Service',
      name,
      [...lines, ...renderIcingaNotes(service), `assign where ${where}`],
      'apply',
    )
  }
  const renderDependency = (name: string, children: string, lines: readonly string[]): string =>
    object(
      'Dependency',
      `${prefix}-${name}`,
      [
        ...lines,
        ...suppressingDependencyLines,
        `assign where "${prefix}-service" in service.templates && ${children}`,
      ],
      'apply',
    ).replace(' {', ' to Service {')
  const [isAgent, isOwner] = ['NRPE', healthService].map(name => `service.name == "${name}"`)
  const directors = new Set(namesOf(plan.directors))
  // The dependencies of a real server are a chain: host, owner, NRPE, the others. On a director, the chain would let a failed
  // real server silence all services, and an NRPE service of the user must get no parent.
  // On such hosts, only the real server checks depend on the owner.
  const usesChain = (host: string): boolean => !directors.has(host) && !hasService(host, 'NRPE', site)
  const listOwned = (isChained: boolean): string =>
    literal(
      uniq(plan.services.flatMap(({ host, owner }) => (owner && usesChain(host) === isChained ? host : []))),
    )
  const hasOwner = `host.name in ${listOwned(true)}`
  const isOwned = `match("Real server *", service.name) && host.name in ${listOwned(false)}`
  const agentIsUp: string[] = [
    'parent_service_name = "NRPE"',
    'states = [ OK, Warning ]',
    'disable_checks = true',
  ]
  const generated: Plan = omitExisting(plan, site)
  // In Icinga 2.13, one available parent is enough, such as the NRPE of another director. But each parent must be reachable.
  // So the service also depends on a service behind this NRPE, in any state: that becomes unreachable if this NRPE fails.
  const dependOnAgent = ({ host, name }: PlanService, agent: string): string[] => {
    const child: string = `host.name == ${icingaString(host)} && service.name == ${icingaString(name)}`
    const parentHost: string = assign('parent_host_name', agent)
    const behindAgent = generated.services.find(each => each.host === agent && each.command && !each.owner)
    return [
      renderDependency(`nrpe-${agent}`, child, [parentHost, ...agentIsUp]),
      behindAgent &&
        renderDependency(`behind-nrpe-${agent}`, child, [
          parentHost,
          assign('parent_service_name', behindAgent.name),
          'states = [ OK, Warning, Critical, Unknown ]',
        ]),
    ].filter(dependency => dependency !== undefined)
  }
  return [
    '// Hosts. If Icinga has one of them already, list it under existing-hosts in the site file.\n',
    ...renderIcingaHosts(servers, prefix, checks),
    object('CheckCommand', `${prefix}-vip-up`, ['import "dummy"', assign('vars.dummy_text', aboutVipHost)]),
    ...[...vips, toClusterHost(plan)].map(host => renderIcingaHost(host, prefix, `${prefix}-vip-up`)),
    ...listHostGroups(plan).map(({ name, alias, members }) =>
      object('HostGroup', name, [
        assign('display_name', alias),
        `assign where host.name in ${literal(members)}`,
      ]),
    ),
    '// Services\n',
    ...shareServices(generated, site, checks).map(renderService),
    `// In Icinga 2.13, one available parent is enough. So the dependencies are a chain: host, ${healthService}, NRPE, the others.\n`,
    // The owner is not checked while its host is down. After the return of a real server, its directors need a moment,
    // and a hard state would notify at once.
    renderDependency('host', `(${isOwner} || ${isAgent} && !(${hasOwner}))`, [
      'states = [ Up ]',
      `disable_checks = (${isOwner})`,
    ]),
    ...(plan.services.some(({ owner }) => owner)
      ? [
          renderDependency('health', `(${isAgent} && ${hasOwner} || ${isOwned})`, [
            assign('parent_service_name', healthService),
            'states = [ OK, Unknown ]',
          ]),
        ]
      : []),
    renderDependency(
      'nrpe',
      `"${prefix}-nrpe" in service.templates && !(${isAgent} || ${isOwned})`,
      agentIsUp,
    ),
    ...plan.services.flatMap(service =>
      (service.agents ?? []).flatMap(agent => dependOnAgent(service, agent)),
    ),
    ...servers.flatMap(host => renderParents(host, [])),
    '// Templates\n',
    ...renderIcingaTemplates(site, prefix),
    object(
      'Service',
      `${prefix}-nrpe`,
      [importService, ...renderAgentCall(undefined, site.nrpe)],
      'template',
    ),
    ...renderIcingaContacts(site),
    ...renderNotification(plan, site),
  ].join('\n')
}

/**
 * Renders the notifications of the services on existing hosts. The default rules of Icinga only notify the contacts of
 * the host, so this rule adds those of the site file that the host lacks.
 */
function renderNotification({ hosts }: SixChecksPlan, site: Site): string[] {
  const existing: string[] = namesOf(hosts.filter(({ exists }) => exists))
  if (existing.length === 0) return []
  const prefix: string = prefixOf(site)
  const template: string = icingaString(site.notify.template)
  const [own, known] = ['service', 'host'].map(type => `${type}.vars.notification.mail`)
  // Icinga 2.13 crashes if it subtracts null from an array.
  const [knownUsers, knownGroups] = ['users', 'groups'].map(kind => `(${known}.${kind} || [])`)
  const shared = `intersection(get_user(user).groups || [], ${knownGroups})`
  const users = `(${own}.users - ${knownUsers}).filter((user) use (host) => len(${shared}) == 0)`
  const groups = `${own}.groups - ${knownGroups}`
  const conditions: string[] = [
    `"${prefix}-service" in service.templates`,
    `host.name in ${literal(existing)}`,
    // Without contacts in the site file, the rules of the user decide, unless the default rules would notify nobody.
    site.contacts === undefined
      ? `!${known} && get_template(Notification, ${template})`
      : `len(${users}) + len(${groups}) > 0`,
  ]
  const lines: string[] = [
    `import ${template}`,
    `users = ${users}`,
    `user_groups = ${groups}`,
    `assign where ${conditions.join(' && ')}`,
  ]
  return [object('Notification', `${prefix}-mail`, lines, 'apply').replace(' {', ' to Service {')]
}
