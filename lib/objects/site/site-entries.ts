/** The schemas of the entries in a site file: one director, service, website or VIP. */

import { protocols } from '@lvs/host/requests'
import * as z from 'zod'
import { normalizeSiteKey } from './service-key.ts'
import { traffic } from './site-traffic.ts'
import { host, localPath, name, port, remotePath, text } from './site-values.ts'

const word = z.union([z.string(), z.number().transform(String)])

export const options = z
  .record(z.string(), z.union([z.boolean(), word, z.array(word)]))
  .describe(
    'Options of a check, by their long names as in its --help. Use yes or no for a flag, and a list for a repeatable option.',
  )

export const director = z.strictObject({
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

export const service = z.strictObject({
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

export const website = z.strictObject({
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

export const vip = z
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

/** The options that the site file gives to the checks. */
export type SiteOptions = z.output<typeof options>

/** One director in the site file. */
export type SiteDirector = z.output<typeof director>

/** The settings of one website in the site file. */
export type SiteWebsite = z.output<typeof website>

export type SiteVip = z.output<typeof vip>

/** The settings of one service in the site file. */
export type SiteService = z.output<typeof service>
