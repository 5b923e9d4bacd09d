import { groupAlike } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { type CheckCall, type Checks, checkOf, modeOf } from '#plan/call.ts'
import type { SixChecksPlan } from '#plan/six-checks.ts'
import type { Site } from '#site/site.ts'
import { nagiosCommandName } from './command-names.ts'
import { nagiosArgument, nagiosText } from './escape.ts'
import { renderCommand } from './nagios-commands.ts'
import {
  type Directives,
  define,
  listNotes,
  minutes,
  renderDependency,
  renderNagiosCall,
  renderNagiosContacts,
  renderNagiosHost,
  renderNagiosTemplates,
} from './nagios-objects.ts'
import {
  aboutVipHost,
  listHostGroups,
  omitExisting,
  prefixOf,
  type SharedService,
  shareServices,
  toClusterHost,
} from './share-services.ts'

/**
 * Renders all Nagios objects for the six checks as one file. Its commands have names of their own, so it works with and
 * without those of the package. A service without `call` checks NRPE itself, and one with `command` runs through NRPE.
 * A service does not notify while its `owner` (which reports a failed real server) alarms, or NRPE of one of its `agents` fails.
 */
export function renderClassicNagios(plan: SixChecksPlan, site: Site, checks: Checks): string {
  const prefix: string = prefixOf(site)
  const { port, timeout } = site.nrpe
  const hosts = plan.hosts.filter(({ exists }) => !exists)
  const services: SharedService[] = shareServices(omitExisting(plan, site), site, checks)
  // Services with the same name share their dependencies, whatever their commands are.
  const byNrpe: SharedService[] = shareServices(
    {
      ...plan,
      services: plan.services.flatMap(each => (each.command ? { ...each, command: each.name } : [])),
    },
    site,
    checks,
  )
  const nameCommand = (call: CheckCall): string => {
    const check = checkOf(call, checks)
    const name: string = nagiosCommandName(check, call.mode).replace(/^check_(?:lvs_)?/, '')
    return `${prefix}-${name.replaceAll('_', '-')}${modeOf(check, call.mode).hostCheckLimit ? '-alive' : ''}`
  }
  const defineCommand = (call: CheckCall): string => {
    const check = checkOf(call, checks)
    return renderCommand(check, modeOf(check, call.mode), () => nameCommand(call), true)
  }
  const useCommand = (call: CheckCall): string => renderNagiosCall(call, checks, [], nameCommand(call))
  const useNrpe = ({ command, port }: SharedService): string => {
    const words: string[] = [
      ...(command === undefined ? [] : ['-c', nagiosArgument(command)]),
      ...(port === undefined ? [] : ['-p', `${port}`]),
    ]
    return words.length === 0 ? `${prefix}-nrpe` : `${prefix}-nrpe!${words.join(' ')}`
  }
  const renderService = (service: SharedService): string => {
    const { name, call, command, attempts, retry } = service
    return define('service', {
      use: `${prefix}-service`,
      ...selectHosts(service),
      service_description: nagiosText(name),
      check_command: call === undefined || command !== undefined ? useNrpe(service) : useCommand(call),
      retry_interval: retry && minutes(retry),
      max_check_attempts: attempts,
      // A --remote service does not notify UNKNOWN. If no director answers, their own services and Configuration say why.
      notification_options: call?.mode === 'remote' ? 'w,c,r,f,s' : undefined,
      ...listNotes(service),
    })
  }
  const calls: CheckCall[] = [
    ...hosts.flatMap(host => (host.kind === 'VIP' ? [] : host.call)),
    ...services.flatMap(({ call, command }) => (command === undefined && call) || []),
  ]
  return [
    '# Hosts. If Nagios has one of them already, list it under existing-hosts in the site file.\n',
    ...hosts.map(host =>
      renderNagiosHost(host, prefix, host.kind === 'VIP' ? `${prefix}-vip-up` : useCommand(host.call)),
    ),
    renderNagiosHost(toClusterHost(plan), prefix, `${prefix}-vip-up`),
    ...listHostGroups(plan).map(({ name, alias, members }) =>
      define('hostgroup', { hostgroup_name: name, alias, members: members.join(',') }),
    ),
    '# Services. NRPE has fewer attempts, so that it fails before the services that depend on it.\n',
    ...services.map(renderService),
    // Without dependent hosts, a dependency applies within each host.
    ...groupAlike(byNrpe, ({ hosts }) => hosts.join()).map(alike =>
      renderDependency('NRPE', alike, selectHosts(alike[0])),
    ),
    ...groupAlike(
      byNrpe.filter(({ owner }) => owner !== undefined),
      ({ hosts }) => hosts.join(),
    ).map(alike =>
      define('servicedependency', {
        ...selectHosts(alike[0]),
        service_description: alike[0].owner,
        dependent_service_description: alike.map(({ name }) => nagiosText(name)).join(','),
        notification_failure_criteria: 'w,c',
      }),
    ),
    ...services.flatMap(service =>
      service.agents
        ? renderDependency('NRPE', [service], { host_name: service.agents.join(',') }, service.host)
        : [],
    ),
    '# Templates and commands\n',
    ...renderNagiosTemplates(site, prefix),
    ...renderNagiosContacts(site),
    define('command', {
      command_name: `${prefix}-nrpe`,
      command_line: `$USER1$/check_nrpe -H '$HOSTADDRESS$' -p ${port} -t ${timeout}:UNKNOWN $ARG1$`,
    }),
    define('command', { command_name: `${prefix}-vip-up`, command_line: `/bin/echo ${aboutVipHost}` }),
    ...uniq(calls.map(defineCommand)),
  ].join('\n')
}

function selectHosts({ hosts, group }: SharedService): Directives {
  return group === undefined ? { host_name: hosts.join(',') } : { hostgroup_name: group }
}
