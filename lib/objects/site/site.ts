import { families, parseAddress } from '@lvs/checks/core'
import { protocols } from '@lvs/checks/parsers'
import * as z from 'zod'
import { normalizeSiteKey } from './service-key.ts'
import { nrpe, ssh } from './site-agents.ts'
import { type TrafficEntries, traffic } from './site-traffic.ts'
import {
  host,
  link,
  localPath,
  name,
  network,
  port,
  reference,
  remotePath,
  satelliteHost,
  seconds,
  text,
} from './site-values.ts'
import type { UserError } from './user-error.ts'

/** A valid cluster name. Files, groups and templates are named after the cluster. */
export const clusterName = /^[A-Za-z0-9][A-Za-z0-9_-]{0,39}$/
/** What `clusterName` matches, for messages. */
export const aboutClusterName = 'a name of at most 40 letters, digits, _ and -'

/** A valid e-mail address. The pattern is strict, because a shell reads the address in the command of Nagios. */
export const mailAddress: RegExp = /^\w[\w.+-]*(?:@[\w.-]+)?$/

const word = z.union([z.string(), z.number().transform(String)])
const options = z
  .record(z.string(), z.union([z.boolean(), word, z.array(word)]))
  .describe(
    'Options of a check, by their long names as in its --help. Use yes or no for a flag, and a list for a repeatable option.',
  )

const director = z.strictObject({
  name: name
    .optional()
    .describe(
      'Name of its host object. Default: its address. With config: its router_id, or the name of its file or directory.',
    ),
  file: remotePath
    .optional()
    .describe('Path of keepalived.conf on this director. Default: the file of its running keepalived.'),
  keepalived: z
    .boolean()
    .optional()
    .describe(
      'Use false if it has no keepalived: ipvsadm, ldirectord or another program fills its IPVS table.',
    ),
  config: localPath
    .optional()
    .describe(
      'A copy of its keepalived.conf, relative to the directory of this site file. It is only used if the director does not report its configuration, and never by the generated services.',
    ),
  'config-id': text
    .regex(/^\S+$/, 'expected one word')
    .optional()
    .describe('Value of @ID lines in keepalived.conf, as for keepalived -i.'),
  address: host
    .optional()
    .describe(
      'Address that the monitoring host uses. Default: its name. With config: its address in unicast_src_ip or unicast_peer.',
    ),
  copy: localPath
    .optional()
    .describe(
      'A copy that a backup job keeps up to date, relative to the directory of this site file. If both directors have one, a service compares them.',
    ),
})

const service = z.strictObject({
  check: z
    .enum(['http', 'https', 'tcp', 'dns', 'udp', ...protocols, 'kubernetes', 'none'])
    .optional()
    .describe(
      'How to check the service. Default: like the health check that all real servers have on its port: http for HTTP_GET, https for SSL_GET, dns for DNS_CHECK, udp for UDP_CHECK, smtp for SMTP_CHECK. Otherwise dns, mysql, redis or smtp on their usual ports, or else tcp. Without a virtual server: http on port 80, https on port 443, otherwise tcp. tcp only connects; postgresql, mysql, redis, smtp and kubernetes show whether the server serves.',
    ),
  address: host.optional().describe('For a firewall mark: a VIP whose packets have this mark.'),
  port: port.optional().describe('For a firewall mark: a port whose packets have this mark.'),
  'ask-real-servers': z
    .boolean()
    .optional()
    .describe(
      'Send the request to the real servers too. Default of the cluster tool: only with DR or TUN, if the health checks use the same port. With false, the monitoring host neither repeats their health checks nor reads their certificates. Without a virtual server: check each director directly, which is the default.',
    ),
  options: options.optional(),
  pool: options
    .optional()
    .describe(
      'For the six checks: the thresholds of its service Pool, as options of check_ipvs_drift --remote, such as warning: "75:".',
    ),
  traffic: traffic.optional(),
})

const website = z.strictObject({
  url: text
    .regex(
      /^(?:https?:\/\/[\w.-]+(?::\d{1,5})?(?:\/[!-~]*)?|\/[!-~]*)$/,
      'expected a path such as /health, or a URL without a login',
    )
    .optional()
    .describe(
      'The page to ask for: /health, or https://shop.example.com:8443/health. Its status must be below 400. Default: /.',
    ),
  service: text
    .regex(/^[\w.:[\] ]+$/, 'expected a service, such as 192.0.2.10:443')
    .transform(normalizeSiteKey)
    .optional()
    .describe('Its service, such as 192.0.2.10:443. Default: that of its proxy, or the only one with HTTP.'),
  check: z.enum(['none']).optional().describe('Use none to exclude it. Its pools are still checked.'),
  traffic: traffic.optional(),
})

const vip = z
  .strictObject({
    name: name.optional(),
    ping: z.boolean().optional(),
    floating: z
      .boolean()
      .optional()
      .describe('A script moves this address to the MASTER. It is in no keepalived.conf.'),
    instance: text
      .optional()
      .describe('With floating: the VRRP instance that it follows. Default: the only one.'),
    bound: z
      .enum(['master', 'all', 'none'])
      .optional()
      .describe('With floating: the directors that have it on an interface. Default: master.'),
  })
  .refine(
    ({ floating, instance, bound }) => floating === true || (instance ?? bound) === undefined,
    'instance and bound need floating: true',
  )

const contacts = z.strictObject({
  users: z.array(reference).default([]),
  groups: z.array(reference).default([]),
})
const interval = seconds.describe('Seconds between two checks.')
const retry = seconds.describe('Seconds between two checks after the first failure.')
const attempts = z.number().int().min(1).max(100).describe('Failed checks before an alarm.')

const question = z.strictObject({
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
      clients: question.optional().describe('For the service Clients: do clients get their service?'),
      redundancy: question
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

export type Site = z.output<typeof siteSchema> & {
  /** Advice about doubtful and skipped settings. Each sentence begins with its place in the file. */
  readonly notes?: readonly string[]
  /** The first mistake in a setting that no check result depends on. The checks skip that setting, but generated files need it. */
  readonly skipped?: UserError
  /** The `traffic` settings of websites and services. `websites` and `services` lack the entries that only have `traffic`. */
  readonly trafficEntries?: TrafficEntries
}
export type SiteOptions = z.output<typeof options>
export type SiteDirector = z.output<typeof director>
export type SiteNotifySettings = z.output<typeof question>
export type SiteWebsite = z.output<typeof website>
export type SiteVip = z.output<typeof vip>
export type SiteService = z.output<typeof service>

export const emptySite: Site = siteSchema.parse({})
