/** Selects the virtual servers that belong to the cluster, from all that a director has seen in its IPVS table. */

import { isSelected, serviceFilter } from '@lvs/checks/options'
import { formatService, parseAddress } from '@lvs/host/addresses'
import { type DescribedModel, type OtherServer, servicesOf } from '@lvs/host/keepalived-conf'
import { dropSwitchedOff, valuesOf } from '@lvs/objects/plan'
import { type Site, toSiteKey } from '@lvs/objects/site'

/**
 * Returns the models with the selected virtual servers, in the same order.
 * With `hasSiteFile`, the site file decides about all that has left the table. Otherwise that stays for an hour.
 */
export function selectOtherServers(
  models: readonly DescribedModel[],
  site: Site,
  hasSiteFile: boolean,
): DescribedModel[] {
  const all: OtherServer[] = models.flatMap(({ otherServers = [] }) => otherServers)
  if (all.length === 0) return [...models]
  // A standby has no clients.
  const used = new Set(all.flatMap(block => (block.isUnused ? [] : keyOf(block))))
  const named = new Set(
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
    // Beside a file, check_ipvs_drift reports an entry that nobody needs.
    const isNeedless: boolean = isUnused && (hasFile || block.gone !== undefined)
    if (given === undefined && (isIgnored || isNeedless || !stays(block))) return []
    const realServers = block.realServers.filter(server => stays(server) || named.has(server.address))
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
