/**
 * Selects which virtual servers from outside keepalived.conf (`otherServers`) belong to the cluster.
 * A director finds them in a rules file of ipvsadm or in its IPVS table, and also reports those that have left the table
 * (`gone`).
 */

import { isSelected, serviceFilter } from '@lvs/checks/options'
import { formatService, parseAddress } from '@lvs/host/addresses'
import { type DescribedModel, type OtherServer, servicesOf } from '@lvs/host/keepalived-conf'
import { dropSwitchedOff, valuesOf } from '@lvs/objects/plan'
import { type Site, toSiteKey } from '@lvs/objects/site'

/**
 * Returns the models, in the same order, with only the selected `otherServers`. What the site file names always stays.
 * Any other entry that has left the table is dropped: at once with a site file, and otherwise after an hour (`recently`).
 */
export function selectOtherServers(
  models: readonly DescribedModel[],
  site: Site,
  hasSiteFile: boolean,
): DescribedModel[] {
  const all: OtherServer[] = models.flatMap(({ otherServers = [] }) => otherServers)
  if (all.length === 0) return [...models]
  // A virtual server is in use if any director has seen a client of it. A standby sees none.
  const used = new Set(all.flatMap(block => (block.isUnused ? [] : keyOf(block))))
  const namedServers = new Set(
    Object.values(site['real-servers'])
      .flat()
      .map(each => parseAddress(each)?.text),
  )
  const ignore = valuesOf(dropSwitchedOff(site.options.check_ipvs_drift).ignore).flatMap(
    each => serviceFilter.parse(each) ?? [],
  )
  const stays = ({ gone }: Pick<OtherServer, 'gone'>): boolean =>
    gone === undefined || (gone === 'recently' && !hasSiteFile)
  const select = (block: OtherServer, hasFile: boolean): OtherServer[] => {
    const key: string = keyOf(block)
    const given = site.services[key]
    const isUnused: boolean = !used.has(key) && (given === undefined || given.check === 'none')
    const isIgnored: boolean = !servicesOf(block).every(each =>
      isSelected(each, { 'virtual-server': [], ignore }),
    )
    // If a file declares the virtual servers of this director, check_ipvs_drift reports an unused entry beside them.
    const isNeedless: boolean = isUnused && (hasFile || block.gone !== undefined)
    if (given === undefined && (isIgnored || isNeedless || !stays(block))) return []
    const realServers = block.realServers.filter(server => stays(server) || namedServers.has(server.address))
    return [{ ...block, isUnused: isUnused || undefined, realServers }]
  }
  return models.map(model => {
    const { virtualServers, otherServers } = model
    if (otherServers === undefined) return model
    const hasFile: boolean =
      virtualServers.length > 0 || otherServers.some(({ origin }) => origin === 'rules file')
    return { ...model, otherServers: otherServers.flatMap(server => select(server, hasFile)) }
  })
}

function keyOf(block: OtherServer): string {
  const [service] = servicesOf(block)
  return service === undefined ? '' : toSiteKey(formatService(service))
}
