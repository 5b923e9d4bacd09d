import { parseAddress } from '@lvs/host/addresses'
import { families } from '@lvs/host/system'
import * as z from 'zod'
import { normalizeSiteKey } from './service-key.ts'
import { nrpe, ssh } from './site-agents.ts'
import { director, options, service, vip, website } from './site-entries.ts'
import { type TrafficEntries, traffic } from './site-traffic.ts'
import { host, link, name, network, port, reference, satelliteHost, seconds, text } from './site-values.ts'
import type { UserError } from './user-error.ts'

/** A valid cluster name. Files, groups and templates are named after the cluster. */
export const clusterName = /^[A-Za-z0-9][A-Za-z0-9_-]{0,39}$/
/** What `clusterName` matches, for messages. */
export const aboutClusterName = 'a name of at most 40 letters, digits, _ and -'

/** A valid e-mail address. The pattern is strict, because a shell reads the address in the command of Nagios. */
export const mailAddress: RegExp = /^\w[\w.+-]*(?:@[\w.-]+)?$/

const contacts = z.strictObject({
  users: z.array(reference).default([]),
  groups: z.array(reference).default([]),
})
const interval = seconds.describe('Seconds between two checks.')
const retry = seconds.describe('Seconds between two checks after the first failure.')
const attempts = z.number().int().min(1).max(100).describe('Failed checks before an alarm.')

const notifySettings = z.strictObject({
  contacts: contacts
    .refine(({ users, groups }) => users.length + groups.length > 0, 'expected a user or a group')
    .optional()
    .describe('Who is notified. Default: the contacts of the cluster.'),
  period: reference
    .optional()
    .describe('Time period of its notifications. An alarm outside of it waits until it begins.'),
  check: z
    .strictObject({ interval, retry, attempts })
    .partial()
    .optional()
    .describe('How often it is checked. Default: like the other services.'),
})

/**
 * The site file: what keepalived.conf does not say, such as names, addresses of directors, URLs and thresholds.
 * docs/site.schema.json is generated from this schema.
 */
export const siteSchema = z.strictObject({
  cluster: z
    .string()
    .regex(clusterName, `expected ${aboutClusterName}`)
    .default('lvs')
    .describe('Name of the cluster. Its files, groups and templates are named after it.'),
  mode: z
    .enum(['classic', 'cluster'])
    .optional()
    .describe(
      'What is generated: the six checks, or the services of the cluster tool. Default: classic with --classic, otherwise cluster.',
    ),
  directors: z
    .array(director.refine(each => each.name ?? each.address ?? each.config, 'expected a name or an address'))
    .max(16)
    .optional()
    .describe('The directors, unless the command line names them.'),
  'real-servers': z
    .record(name, z.array(host).min(1).max(16))
    .default({})
    .describe('Names of real servers, each with its addresses in keepalived.conf.'),
  vips: z
    .record(text, vip)
    .default({})
    .describe(
      'Names of VIPs, by address. Use ping: false if a VIP does not answer ping, and floating: true if a script moves it.',
    ),
  services: z
    .record(text, service)
    .transform(all =>
      Object.fromEntries(Object.entries(all).map(([key, each]) => [normalizeSiteKey(key), each])),
    )
    .default({})
    .describe(
      'What is behind the VIPs, by 192.0.2.10:80, [2001:db8::10]:80, 192.0.2.10:53/udp, fwmark 1 or fwmark 1 IPv6: virtual servers, or programs on the directors.',
    ),
  websites: z
    .record(
      z.string().regex(/^(?:\*|\*?[A-Za-z\d._-]{1,253})$/, 'expected a name such as shop.example.com'),
      website,
    )
    .refine(
      all =>
        Object.entries(all).every(
          ([name, { url = '/' }]) => url.startsWith('/') || URL.parse(url)?.hostname === name.toLowerCase(),
        ),
      'each URL must contain the name of its website',
    )
    .optional()
    .describe(
      'Websites by their names. Those of HAProxy and nginx are checked without an entry. To exclude several, use *.example.com or *.',
    ),
  traffic: traffic.optional(),
  preferences: z
    .array(text.regex(/^[^\s,]+$/, 'expected the name of a tracker as in keepalived.conf, such as chk_disk'))
    .max(100)
    .default([])
    .describe(
      'Tracked scripts, processes, files and interfaces whose weight is only a preference: their failure need not move a VIP.',
    ),
  'failover-tested': z
    .array(
      text
        .max(100)
        .regex(/^[\w.:[\]/ -]+$/, 'expected a VIP or a service, such as 192.0.2.10:80')
        .transform(each => parseAddress(each)?.text ?? normalizeSiteKey(each)),
    )
    .max(1000)
    .optional()
    .describe(
      'Services, or VIPs with all their services, whose failover you have tested. Predictions then trust the steps that no check can see.',
    ),
  'set-up-at-failover': z
    .boolean()
    .optional()
    .describe(
      'A notify script starts the services, fills the IPVS table or changes the firewall of a director when it becomes MASTER.',
    ),
  'leader-scripts': z
    .array(text.regex(/^[^\s,]+$/, 'expected the name of a vrrp_script, such as chk_leader'))
    .max(100)
    .default([])
    .describe(
      'Tracked scripts that only the leader of a database passes: they fail on each standby on purpose.',
    ),
  'unused-pools': z
    .array(text.max(300))
    .max(1000)
    .optional()
    .describe(
      'Pools of HAProxy or nginx that no client uses, by their names there. They may be without a server.',
    ),
  options: z
    .record(z.string(), options)
    .default({})
    .describe('Options for every service with a check, by its name, for example check_vip_ping.'),
  hosts: z
    .record(name, z.strictObject({ options: z.record(z.string(), options).default({}) }))
    .default({})
    .describe('Settings of single hosts, by their names. Their options override the general ones.'),
  'host-check': options
    .default({})
    .describe('Options for the host checks of directors and real servers, for example timeout.'),
  'unreachable-hosts': z
    .array(name)
    .default([])
    .describe(
      'Real servers that only the directors reach, by name or address. The monitoring host does not ask them: the health checks show their state.',
    ),
  'existing-hosts': z
    .array(name)
    .default([])
    .describe('Hosts that your configuration defines already: they only get services.'),
  'existing-services': z
    .record(name, z.array(reference))
    .default({})
    .describe('For the six checks: services that your configuration defines already, by their hosts.'),
  templates: z
    .strictObject({ host: z.array(reference).default([]), service: z.array(reference).default([]) })
    .default({ host: [], service: [] })
    .describe('Your own templates, which all hosts and services use as well.'),
  contacts: contacts
    .extend({
      mail: z
        .array(text.regex(mailAddress, 'expected an e-mail address, such as you@example.com'))
        .max(100)
        .optional()
        .describe('E-mail addresses. Each gets a generated contact.'),
    })
    .optional()
    .describe('Who is notified. Default: the group admins in Nagios, icingaadmins in Icinga 2.'),
  alarms: z.enum(['checks', 'cluster']).optional().describe('Obsolete: write mode instead.'),
  notify: z
    .strictObject({
      clients: notifySettings.optional().describe('For the service Clients: do clients get their service?'),
      redundancy: notifySettings
        .optional()
        .describe('For the service Redundancy: is anything broken that does not affect clients yet?'),
      grace: z
        .number()
        .int()
        .min(0)
        .max(86_400)
        .optional()
        .describe(
          'Seconds that the notification about a lost real server or backend waits, while its pool has others. The same delay applies to a paused replica. Default: 300.',
        ),
      memory: z
        .enum(['store', 'output'])
        .optional()
        .describe(
          'Where an alarm keeps what it has reported. Use output if several hosts or users run the checks of Nagios. Default: store.',
        ),
      template: reference
        .default('mail-service-notification')
        .describe(
          'For Icinga 2: template of the notifications, if one of the two has its own contacts or period.',
        ),
    })
    .default({ template: 'mail-service-notification' }),
  period: reference.default('24x7').describe('For Nagios: time period of checks and notifications.'),
  check: z
    .strictObject({
      interval: interval.default(60),
      retry: retry.default(20),
      attempts: attempts.default(3),
    })
    .default({ interval: 60, retry: 20, attempts: 3 }),
  share: z
    .boolean()
    .default(true)
    .describe(
      'The generated services share one snapshot of the cluster. With false, each asks the hosts itself.',
    ),
  monitoring: z
    .array(network)
    .default([])
    .describe(
      'Addresses of the hosts with Nagios or Icinga 2, for allowed_hosts of the NRPE agents. Addresses of satellites are added.',
    ),
  system: z
    .enum(families)
    .optional()
    .describe(
      'Family of the distribution on the directors and real servers. Default: files and hints fit both.',
    ),
  systems: z
    .record(text, z.enum(families))
    .default({})
    .describe('The same for single directors and real servers, by their names.'),
  transport: z
    .enum(['nrpe', 'ssh'])
    .default('nrpe')
    .describe('How the monitoring host reaches the agents of the directors and real servers.'),
  ssh,
  firewall: z
    .boolean()
    .default(true)
    .describe('The agents also read the firewall, if they have the permission.'),
  nrpe,
  'notes-url': link
    .optional()
    .describe(
      'URL of your copy of docs/rules.md, with the directory rules/ beside it. Each service links to its check there.',
    ),
  icinga2: z
    .strictObject({
      zone: name.describe('Zone whose endpoints run the checks.'),
      parent: name.default('master').describe('Its parent zone.'),
      satellites: z
        .array(z.strictObject({ name, address: satelliteHost.optional(), port: port.default(5665) }))
        .default([])
        .describe('Endpoints of the zone. Leave this out if your configuration defines the zone already.'),
      'commands-zone': name.default('global-templates').describe('Global zone for the check commands.'),
    })
    .optional()
    .describe('Satellites that run the checks of this cluster, in a zone of their own.'),
})

/** The content of a site file, with its defaults. */
export type Site = z.output<typeof siteSchema> & {
  /** Advice about doubtful and skipped settings. Each sentence begins with its place in the file. */
  readonly notes?: readonly string[]
  /** The first mistake in a setting that no check result depends on. The checks skip that setting, but generated files need it. */
  readonly skipped?: UserError
  /** The `traffic` settings of websites and services. `websites` and `services` lack the entries that only have `traffic`. */
  readonly trafficEntries?: TrafficEntries
}
/** The settings in the site file for the notifications of one service of the cluster. */
export type SiteNotifySettings = z.output<typeof notifySettings>

/** The settings of a site without a site file. */
export const emptySite: Site = siteSchema.parse({})
