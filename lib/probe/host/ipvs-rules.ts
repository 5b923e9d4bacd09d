import { fix } from '../../core/action.ts'
import { parseEnvironmentFile } from '../../parsers/host/service-unit.ts'
import { isRulesFile, parseRulesFile } from '../../parsers/ipvs/rules-file.ts'
import { toModel, toVirtualServer } from '../../parsers/ipvs/virtual-servers.ts'
import type { Model, VirtualServer } from '../../parsers/keepalived/model.ts'
import type { ConfigFiles } from '../../parsers/keepalived/sources.ts'
import { failure, type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import { readTextFile } from './text-file.ts'

type RulesProbes = Pick<Probes, 'readFile' | 'describeFile' | 'listFolder'>

const fileLimit: number = 16_000_000

/** The content of the file that `--config` names. undefined unless it is a rules file. */
export function readIfRules({ sources: { main } }: ConfigFiles): Outcome<Model> | undefined {
  const [file] = main
  // A mark for the byte order is not part of a rule.
  const text: string = file?.text.replace(/^\xef\xbb\xbf/, '') ?? ''
  if (file === undefined || !isRulesFile(text)) return undefined
  const rules: Outcome<VirtualServer[]> = readRules(text, file.path)
  return rules.ok ? success(toModel(rules.value)) : rules
}

function readRules(text: string, path: string): Outcome<VirtualServer[]> {
  const { table, problem } = parseRulesFile(text)
  if (table !== undefined)
    return success([...table.services.values()].map(each => toVirtualServer(each, 'rules file', path)))
  const place: string = problem.line === undefined ? path : `${path}:${problem.line}`
  return failure('malformed', `${place}: ${problem.text}`, [
    fix('Write the file with ipvsadm-save -n, so that it has only rules with addresses and numbers'),
  ])
}

/** The virtual servers that this host loads at its boot. None if it loads no rules file. */
export async function readBootRules(probes: RulesProbes): Promise<Outcome<VirtualServer[]>> {
  const path: string | undefined = await findBootRules(probes)
  if (path === undefined) return success([])
  const text: Outcome<string> = await readTextFile(path, fileLimit, probes)
  if (text.ok) return readRules(text.value, path)
  return text.kind === 'missing' ? success([]) : text
}

/** Red Hat has a unit. Debian has an init script, which does nothing without AUTO="true". */
async function findBootRules(probes: RulesProbes): Promise<string | undefined> {
  const unit = await probes.describeFile('/etc/systemd/system/multi-user.target.wants/ipvsadm.service')
  if (unit.ok && (await probes.describeFile('/etc/sysconfig/ipvsadm')).ok) return '/etc/sysconfig/ipvsadm'
  const defaults: Outcome<string> = await readTextFile('/etc/default/ipvsadm', 65_536, probes)
  if (!defaults.ok || new Map(parseEnvironmentFile(defaults.value)).get('AUTO') !== 'true') return undefined
  const links: Outcome<readonly string[]> = await probes.listFolder('/etc/rc3.d', 10_000)
  const isDisabled: boolean = links.ok && links.value.some(name => /^K\d\dipvsadm$/.test(name))
  return isDisabled ? undefined : '/etc/ipvsadm.rules'
}
