/** `@lvs/objects/site` has the schema of the site file, and parses it. */

export { parseSite } from '../site/parse-site.ts'
export { formatSiteKey, parseSiteKey, toSiteKey } from '../site/service-key.ts'
export {
  aboutClusterName,
  clusterName,
  emptySite,
  mailAddress,
  type Site,
  type SiteNotifySettings,
} from '../site/site.ts'
export type { SiteDirector, SiteOptions, SiteService, SiteWebsite } from '../site/site-entries.ts'
export { isGiven, type SiteTraffic } from '../site/site-traffic.ts'
export { doubtText, name, network } from '../site/site-values.ts'
export {
  acceptsSetup,
  findOwnPort,
  findSshPort,
  findSshUser,
  locateHostKeys,
  narrowToHost,
  setupDirectory,
  setupKey,
  setupUser,
} from '../site/ssh-login.ts'
export { sshSetting } from '../site/ssh-option.ts'
export { parseTypedHost, type TypedHost } from '../site/typed-host.ts'
export { quotePath, refuseWithoutDirector, UserError } from '../site/user-error.ts'
