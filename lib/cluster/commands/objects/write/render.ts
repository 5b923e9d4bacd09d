import type { Check } from '@lvs/checks/runtime'
import { hasNamed } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import type { Checks } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import {
  addMailContacts,
  ownCommandName,
  renderIcingaContacts,
  renderNagiosCommands,
} from '@lvs/objects/write'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { listAgentUsers } from '../agents.ts'
import type { Format, GeneratedFile, MetricsFormat } from '../files.ts'
import { renderAgentFiles } from './agent-commands.ts'
import { renderIcinga2, renderZone } from './icinga2.ts'
import { renderIcingaCommands } from './icinga2-commands.ts'
import { renderNotifications } from './icinga2-notifications.ts'
import { nagiosAgentCommands, renderNagios } from './nagios.ts'
import { shareSnapshot } from './share-snapshot.ts'
import { renderSudoers } from './sudoers.ts'

/** The checks that the monitoring host itself runs, in some cluster. */
const remoteChecks = [
  'check_keepalived_config',
  'check_lvs_cluster',
  'check_lvs_director',
  'check_lvs_failover',
  'check_lvs_realserver',
  'check_vip_ping',
  'check_vip_service',
]

/** Renders all files of the cluster tool for one format. `site.icinga2` is set if satellites run the checks, in a zone. */
export function renderFiles(
  format: Exclude<Format, MetricsFormat>,
  plan: ClusterPlan,
  givenSite: Site,
  checks: Checks,
): GeneratedFile[] {
  const site: Site = addMailContacts(givenSite)
  const { cluster } = plan
  const all = [...checks.values()]
  const remote = all.filter(({ name }) => remoteChecks.includes(name))
  switch (format) {
    case 'nagios': {
      const commands = [renderNagiosCommands(remote, ownCommandName), nagiosAgentCommands].join('\n')
      return [
        { path: 'lvs-commands.cfg', text: commands, isShared: true },
        { path: `lvs-${cluster}.cfg`, text: renderNagios(shareSnapshot(plan, site), site, checks) },
      ]
    }
    case 'icinga2': {
      const { icinga2 } = site
      const directoryOf = (zoneText: string | undefined) =>
        zoneText === undefined ? '' : `zones.d/${zoneText}/`
      const commands = `${directoryOf(icinga2?.['commands-zone'])}lvs-commands.conf`
      const text = renderIcingaCommands(remote, ownCommandName)
      const zoneText = renderZone(site)
      // With satellites, the contacts and notifications go into the zone of the masters (`parent`).
      // Each master needs them, because the masters share the work of notifying.
      const notifications =
        icinga2 === undefined
          ? ''
          : [...renderIcingaContacts(site), ...renderNotifications(plan, site)].join('\n')
      return [
        { path: commands, text, isShared: true },
        {
          path: `${directoryOf(icinga2?.zone)}lvs-${cluster}.conf`,
          text: renderIcinga2(shareSnapshot(plan, site), site, checks),
        },
        ...(zoneText === undefined ? [] : [{ path: `conf.d/lvs-${cluster}-zone.conf`, text: zoneText }]),
        ...(notifications === ''
          ? []
          : [
              {
                path: `${directoryOf(icinga2?.parent)}lvs-${cluster}-notifications.conf`,
                text: notifications,
              },
            ]),
      ]
    }
    case 'nrpe':
      if (site.transport === 'ssh')
        throw new UserError('this cluster uses ssh, so its agents need no files', [
          fix('Set up their key instead', 'lvs-checks ssh-setup --site FILE --run'),
        ])
      return [...renderAgentFiles(plan, site, checks)].map(([host, text]) => ({ path: `${host}.cfg`, text }))
    case 'sudoers': {
      const used = runByAgents(plan, all)
      // Without virtual servers, the directors only move VIPs.
      const unused = hasNamed(used, 'check_ipvs_drift') ? [] : (['ipvs limits'] as const)
      return [
        {
          path: `lvs-${cluster}`,
          text: renderSudoers(used, listAgentUsers(plan, site), unused),
          mode: 0o440,
        },
      ]
    }
  }
}

/** The checks that run on directors and real servers: those of the services with an NRPE `command`. */
function runByAgents({ services }: ClusterPlan, checks: readonly Check[]): Check[] {
  const names = new Set(
    services.map(({ call, command }) => (command === undefined ? undefined : call?.check)),
  )
  return checks.filter(({ name }) => names.has(name))
}
