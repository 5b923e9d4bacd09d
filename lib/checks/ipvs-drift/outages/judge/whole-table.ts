import { elsewhere, look } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import type { Service } from '../../../../core/service.ts'
import { count } from '../../../../core/text.ts'
import type { TableService } from '../../../../parsers/ipvs/table.ts'
import type { ServiceDrift } from '../../compare/compare.ts'
import type { TableFacts } from '../../facts.ts'
import { aboutServices, nameService } from '../../names.ts'
import { report } from '../../rules.ts'

/**
 * Recognizes the table of another cluster: most virtual servers of the file are missing, and most of the table is on
 * addresses that the file does not contain. All their differences are one problem.
 */
export function judgeForeign(
  services: readonly ServiceDrift[],
  strays: readonly TableService[],
  { saved }: TableFacts,
  config: string,
): Finding | undefined {
  const common = services.filter(({ found }) => found !== undefined).length
  const missing = services.length - common
  const all = common + strays.length
  const known = new Set(services.map(({ expected }) => targetOf(expected.service)))
  const strangers = strays.filter(({ service }) => !known.has(targetOf(service))).length
  // With one virtual server on each side, somebody has probably moved it.
  if (missing <= common || strangers <= all / 2 || missing + strangers < 3) return undefined
  const what = common === 0 ? 'no virtual server' : `only ${common} of ${count(all, 'virtual server')}`
  const whose = saved === true ? 'this table' : 'this file'
  const text = `${what} in the IPVS table ${common > 1 ? 'are' : 'is'} in ${config}: is ${whose} another director's?`
  const action =
    saved === true
      ? elsewhere(look('Run the check on the director with this file', 'check_ipvs_drift'))
      : look(
          'Compare them before you reload keepalived',
          'ipvsadm -Ln; grep -r virtual_server /etc/keepalived',
        )
  return report('virtual-server-missing', text, {
    about: aboutServices(services.filter(({ found }) => found === undefined)),
    clients: saved === true ? 'unknown' : undefined,
    values: { inTable: all, inBoth: common, config },
    actions: [action],
  })
}

function targetOf(service: Service): string {
  return service.kind === 'fwmark' ? nameService(service) : service.address
}
