/** Reads the virtual servers of an ipvsadm rules file: the one that --config names, or the one that the host loads at boot. */

import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { formatService } from '#addresses/service.ts'
import { listNames, readTextFile } from '#files/text-file.ts'
import { fix } from '#findings/action.ts'
import type { Model, VirtualServer } from '#keepalived-conf/model.ts'
import type { ConfigFiles } from '#keepalived-conf/sources.ts'
import { parseServices } from '#network/parse/services.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { parseEnvironmentFile } from '#system/parse/service-unit.ts'
import { rulesFiles } from '#system/systems.ts'
import {
  isRulesFile,
  isScript,
  LookupError,
  type ParsedRulesFile,
  parseRulesFile,
  type RulesHost,
} from '../parse/rules-file.ts'
import type { TableService } from '../parse/table.ts'
import { toModel, toVirtualServer } from '../parse/virtual-servers.ts'

type RulesProbes = Pick<Probes, 'readFile' | 'describeFile' | 'listDirectory' | 'resolve'>

/** A rules file of ipvsadm before it is parsed. */
export interface RulesText {
  readonly path: string
  readonly text: string
}

/** A parsed rules file of ipvsadm, with its virtual servers in the model of keepalived.conf. */
export interface RulesFile extends Omit<ParsedRulesFile, 'services'> {
  readonly path: string
  /**
   * The virtual servers of the file.
   * If the file is not complete, only those that the IPVS table lacks: for the others, the table is the better source.
   */
  readonly virtualServers: readonly VirtualServer[]
}

const fileLimit: number = 16_000_000
const maxHostNames: number = 1_000
const maxLookupSeconds: number = 2

/** The file that `--config` names. undefined unless it is a rules file. */
export function findRulesText({ sources: { main } }: ConfigFiles): RulesText | undefined {
  const [file] = main
  const text: string = Buffer.from(file?.text ?? '', 'latin1').toString()
  return file !== undefined && isRulesFile(text) ? { path: file.path, text } : undefined
}

/** Parses a rules file, and resolves its host and port names. `live` are the entries of the kernel's table. */
export async function readRules(
  { path, text }: RulesText,
  live: readonly TableService[],
  probes: RulesProbes,
  deadline: Deadline,
): Promise<RulesFile> {
  const byShell: boolean = isScript(path, text) && !Object.values<string>(rulesFiles).includes(path)
  const schedulers: string[] = uniq(live.map(({ scheduler }) => scheduler))
  const parse = (host: RulesHost): ParsedRulesFile => parseRulesFile(text, { ...host, schedulers }, byShell)
  // The first pass only collects the host and port names, and returns dummy values for them. Most files have none.
  const [hosts, ports] = [new Set<string>(), new Set<string>()]
  const first: ParsedRulesFile = parse({
    findHost: name => hosts.add(name) && '192.0.2.1',
    findPort: name => ports.add(name) && 1,
  })
  const { services, ...rules } =
    hosts.size + ports.size === 0 ? first : parse(await lookUp(hosts, probes, deadline))
  const skipped = new Set(rules.isComplete ? [] : live.map(({ service }) => formatService(service)))
  const virtualServers: VirtualServer[] = services
    .filter(({ service }) => !skipped.has(formatService(service)))
    .map(service => toVirtualServer(service, 'rules file', path))
  return { ...rules, path, virtualServers }
}

/**
 * Returns the model of a rules file, for checks that only need its addresses. check_ipvs_drift reports whether ipvsadm can
 * load it.
 */
export async function readRulesModel(
  files: ConfigFiles,
  probes: RulesProbes,
  deadline: Deadline,
): Promise<Outcome<Model> | undefined> {
  const found: RulesText | undefined = findRulesText(files)
  const rules: RulesFile | undefined = found && (await readRules(found, [], probes, deadline))
  return rules && (explainIncomplete(rules) ?? success(toModel(rules.virtualServers)))
}

/** Reads /etc/services, and resolves the host names. That may take a fifth of the remaining time, at most `maxLookupSeconds`. */
async function lookUp(
  hosts: ReadonlySet<string>,
  probes: RulesProbes,
  deadline: Deadline,
): Promise<RulesHost> {
  const services: Outcome<string> = await readTextFile('/etc/services', fileLimit, probes)
  const ports: ReadonlyMap<string, number> = parseServices(valueIfOk(services) ?? '')
  const soon: Deadline = withinSeconds(
    Math.min(maxLookupSeconds, Math.ceil(remaining(deadline) / 500) / 10),
    deadline,
  )
  const names: string[] = [...hosts].slice(0, maxHostNames)
  const answers = new Map(
    await Promise.all(names.map(async name => [name, await probes.resolve(name, 4, soon)] as const)),
  )
  return {
    findPort(name, protocol) {
      if (!services.ok) throw new LookupError(`cannot look up the port ${quote(name)}: ${services.text}`)
      return ports.get(`${name}/${protocol.toLowerCase()}`)
    },
    findHost(name) {
      const answer =
        answers.get(name) ?? failure('unresolved', `the file has more than ${maxHostNames} host names`)
      const [address, another] = new Set(valueIfOk(answer) ?? [])
      if (address !== undefined && another === undefined) return address
      // ipvsadm takes the first address, and a name server may change their order with each answer.
      throw new LookupError(
        `cannot resolve ${quote(name)}: ${answer.ok ? 'it has several addresses' : answer.text}`,
      )
    },
  }
}

/** Why the virtual servers of a file are not all known. undefined if they are. */
export function explainIncomplete({ path, problems, isComplete }: RulesFile): Failure | undefined {
  const problem = isComplete ? undefined : problems.at(-1)
  return (
    problem &&
    failure('malformed', `${path}:${problem.line}: ${problem.text}`, [
      fix(`Correct line ${problem.line} of ${path}`),
    ])
  )
}

/** The rules file that this host loads at its boot. undefined if it loads none. */
export async function readBootRules(
  live: readonly TableService[],
  probes: RulesProbes,
  deadline: Deadline,
): Promise<Outcome<RulesFile> | undefined> {
  const path: string | undefined = await findBootRules(probes)
  if (path === undefined) return undefined
  const text: Outcome<string> = await readTextFile(path, fileLimit, probes)
  if (text.ok) return success(await readRules({ path, text: text.value }, live, probes, deadline))
  return text.kind === 'missing' ? undefined : text
}

/**
 * Returns the path of the rules file that is loaded at boot. Red Hat has a unit.
 * Debian has an init script, and from 13 on a unit too. Both do nothing without AUTO="true".
 */
async function findBootRules(probes: RulesProbes): Promise<string | undefined> {
  const exists = async (path: string): Promise<boolean> => (await probes.describeFile(path)).ok
  const isEnabled: boolean = await exists('/etc/systemd/system/multi-user.target.wants/ipvsadm.service')
  const defaults: Outcome<string> = await readTextFile('/etc/default/ipvsadm', 65_536, probes)
  if (!defaults.ok) return isEnabled ? rulesFiles.redHat : undefined
  if (parseEnvironmentFile(defaults.value).get('AUTO') !== 'true') return undefined
  if (await exists('/usr/lib/systemd/system/ipvsadm.service'))
    return isEnabled ? rulesFiles.debian : undefined
  const links = await listNames('/etc/rc3.d', 10_000, probes)
  const isDisabled: boolean = links.some(name => /^K\d\dipvsadm$/.test(name))
  return isDisabled ? undefined : rulesFiles.debian
}
