import type { ServiceId } from '@lvs/host/addresses'
import { type Action, daemon, elsewhere, fix, inspect, runCommand } from '@lvs/host/findings'
import type { TableService } from '@lvs/host/ipvs'
import { count, listSome } from '@lvs/plugin/text'
import { restoreTable } from '#advice/kernel.ts'
import { keepModules } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import type { ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import { aboutServices, nameService, nameServices, placeOf } from '../../names.ts'
import { report } from '../../rules.ts'

/**
 * Recognizes the table of another cluster: most virtual servers of the file are missing, and most of the table is on
 * addresses that the file does not contain. All their differences are one problem.
 * `strays` are the entries of the table that are not configured. `saved` means that the table comes from --table.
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
  // It takes three differences: with one virtual server on each side, somebody has probably moved it.
  if (missing <= common || strangers <= all / 2 || missing + strangers < 3) return undefined
  const what = common === 0 ? 'no virtual server' : `only ${common} of ${count(all, 'virtual server')}`
  const whose = saved === true ? 'this table' : 'this file'
  const text = `${what} in the IPVS table ${common > 1 ? 'are' : 'is'} in ${config}: is ${whose} another director's?`
  const action =
    saved === true
      ? elsewhere(inspect('Run the check on the director with this file', 'check_ipvs_drift'))
      : inspect('Compare them before you reload keepalived', [
          'ipvsadm -Ln',
          daemon.search('grep -r virtual_server'),
        ])
  return report('virtual-server-missing', text, {
    about: aboutServices(services.filter(({ found }) => found === undefined)),
    clients: saved === true ? 'unknown' : undefined,
    values: { inTable: all, inBoth: common, config },
    actions: [action],
  })
}

function targetOf(service: ServiceId): string {
  return service.kind === 'fwmark' ? nameService(service) : service.address
}

/** Reports an empty table as one problem, however many virtual servers are missing. */
export function judgeEmpty(services: readonly ServiceDrift[], table: TableFacts, config: string): Finding {
  const only = services.length === 1 ? services[0]?.expected : undefined
  const expected =
    services[0]?.expected.block.origin === 'table'
      ? `${listSome(nameServices(services))}, which an earlier run has seen`
      : only
        ? `${nameService(only.service)} (${placeOf(only.block.mark)})`
        : `${count(services.length, 'virtual server')} from ${config}`
  const reason = table.noModule === true ? 'the kernel module ip_vs is not loaded' : 'the IPVS table is empty'
  return report('virtual-server-missing', `${reason}, expected ${expected}`, {
    about: aboutServices(services),
    values: { inTable: 0, noModule: table.noModule },
    actions: table.saved === true ? [] : [adviseStart(table)],
  })
}

function adviseStart({ noModule, pid }: TableFacts): Action {
  if (noModule === true)
    return keepModules(fix('Load the module, then restart keepalived', ['modprobe ip_vs', daemon.restart]), [
      'ip_vs',
    ])
  if (pid === undefined) return runCommand(daemon.start, 'Start keepalived')
  return restoreTable
}
