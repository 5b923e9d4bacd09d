/**
 * Rewrites the hints of findings for a table that keepalived does not manage: one from a rules file, or one that is judged
 * alone.
 */

import { type Action, elsewhere, fix, inspect } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { ServiceDrift } from '#shared/drift/compare.ts'
import { addService, putServer } from '#shared/ipvs-commands.ts'
import { commandLimit } from './undo.ts'

/** Virtual servers by the name that formatService() gives them. */
type ServiceIndex = ReadonlyMap<string, ServiceDrift>

/**
 * Replaces the hints of a finding if its virtual servers do not come from keepalived.conf.
 * @param rules the path of the rules file that the table was compared with
 * @param isFaulty ipvsadm may not load all of that file
 * @param history the stored file with the entries of earlier runs
 */
export function fitToOrigin(
  finding: Finding,
  services: ServiceIndex,
  rules: string | undefined,
  isFaulty: boolean,
  history: string | undefined,
): Finding {
  const drifts: ServiceDrift[] = finding.about?.services?.flatMap(name => services.get(name) ?? []) ?? []
  const isOfTable: boolean =
    drifts.length > 0 && drifts.every(({ expected }) => expected.block.origin === 'table')
  if (finding.state === 'OK' || (rules === undefined && !isOfTable)) return finding
  if (rules === undefined || isOfTable) return { ...finding, actions: adviseTable(finding, history) }
  return { ...finding, actions: adviseRules(finding, drifts, services, rules, isFaulty) }
}

function adviseTable({ about, rule }: Finding, history: string | undefined): Action[] {
  const [server] = about?.realServers ?? []
  const adviseOnTableOwner: Action = inspect(
    'Read the log of the program that fills the table, such as ldirectord',
  )
  const steps: Action[] =
    server === undefined
      ? [adviseOnTableOwner]
      : [elsewhere(inspect(`Check the service on ${server}`)), adviseOnTableOwner]
  if (history === undefined || !rule?.endsWith('-missing')) return steps
  const forget: string = 'If all missing servers were removed on purpose, let the check forget them'
  return [...steps.slice(0, 1), fix(forget, `rm ${quoteWord(history)}`)]
}

/**
 * Returns the hints for a difference from a rules file.
 * @param drifts those of the services that the finding is about
 */
function adviseRules(
  finding: Finding,
  drifts: readonly ServiceDrift[],
  services: ServiceIndex,
  rules: string,
  isFaulty: boolean,
): Action[] {
  // After a boot with a faulty file, the table lacks rules that only the file has.
  const save: Action = fix(
    isFaulty ? `Correct ${rules}` : `If the table is right, write the output of ipvsadm-save -n to ${rules}`,
  )
  if (finding.rule === 'virtual-server-missing') {
    // ipvsadm also loads a missing module.
    const commands: string[] = drifts.flatMap(restoreService)
    const load: string = `${isFaulty ? `Correct ${rules}, and load it` : `Load ${rules}`} with ipvsadm-restore`
    const restore: Action = commands.length > commandLimit ? fix(load) : fix('Restore it', commands)
    // An empty table must not replace the file.
    return drifts.length === services.size ? [restore] : [restore, save]
  }
  const undo: Action =
    finding.actions?.find(isWithoutKeepalived) ?? inspect(`Compare ${rules} with the table`, 'ipvsadm -Sn')
  // A new entry is more often a change that nobody has saved than a mistake.
  return finding.rule?.endsWith('-stray') ? [save, undo] : [undo, save]
}

function restoreService({ expected: { service, block, servers } }: ServiceDrift): string[] {
  return [
    addService(service, block),
    ...servers.map(({ name, real }) => putServer('-a', service, name, real)),
  ]
}

function isWithoutKeepalived(action: Action): boolean {
  return action.command !== undefined && !/keepalived/.test(`${action.text} ${action.command}`)
}
