/** Reports why the comparison is incomplete or impossible: errors and pending edits of the file, or unreadable input. */

import { describeAge } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { rulesFiles } from '@lvs/host/system'
import { count, formatCount, listSome, quoteWord } from '@lvs/plugin/text'
import { checkTableOwner } from '#advice/kernel.ts'
import type { Finding } from '#findings.ts'
import { serverLimit, serviceLimit } from '#shared/drift/expected.ts'
import type { ExpectedTableFacts } from '#shared/drift/facts.ts'
import { adviseLoad } from '#shared/loaded-config/pending-edit.ts'
import { nameService } from '../names.ts'
import { type DriftOptions, isSelected } from '../options.ts'
import { report } from '../rules.ts'

/** The maximum number of errors to report. check_keepalived_config shows the others. */
const shownErrors = 3

/** Reports the errors that may hide a virtual server or a real server, which makes the comparison incomplete. */
export function judgeErrors({ errors }: ExpectedTableFacts, config: string): Finding[] {
  const advice = [inspect('Show all errors', `check_keepalived_config --config ${quoteWord(config)}`)]
  const findings = errors.slice(0, shownErrors).map(({ rule, text, mark, hint = advice }) => {
    const span = mark && { file: mark.file, line: mark.line, column: mark.column }
    const values = { error: rule, line: mark?.line }
    return report('config-error', `${text}; the comparison is incomplete`, { values, actions: hint, span })
  })
  const left = errors.length - findings.length
  if (left === 0) return findings
  const text = `${config} has ${count(left, 'more error')} that may hide a virtual server`
  return [...findings, report('config-error', text, { values: { moreErrors: left }, actions: advice })]
}

/** Reports a change that keepalived has not loaded. The table is compared with the configuration from before it. */
export function judgeEdit({ edit }: ExpectedTableFacts, config: string, options: DriftOptions): Finding[] {
  const names = edit?.changes?.filter(service => isSelected(service, options)).map(nameService)
  if (edit === undefined || !names?.length) return []
  const { path, seconds, isCertain } = edit
  const verb: string = isCertain ? 'has not loaded' : 'may not have loaded'
  const text = `keepalived ${verb} a change of ${listSome(names)} that ${path} got ${describeAge(seconds)} ago`
  const values = { file: path, seconds: Math.round(seconds) }
  return [report('config-not-loaded', text, { values, actions: adviseLoad(config) })]
}

/** Names the lines of a rules file that ipvsadm does not load, and those that the check cannot evaluate. */
export function judgeRulesFile({ faultyRules }: ExpectedTableFacts): Finding[] {
  if (!faultyRules?.ok) return faultyRules ? [reportUnreadable('config-unreadable', faultyRules)] : []
  const { path, problems, losesService } = faultyRules.value
  return problems.toReversed().map(({ effect, line, text, hasName }) => {
    const place = `${path}:${line}`
    if (effect === 'unknown') {
      const advice: string = hasName
        ? `Write addresses and numbers in ${place}, as ipvsadm-save -n does`
        : `Write a plain call of ipvsadm in ${place}, or give --config a file with the output of ipvsadm-save -n`
      return report('config-error', `${place}: ${text}; the comparison is incomplete`, {
        values: { line },
        actions: [fix(advice)],
      })
    }
    const stops: boolean = effect === 'stops'
    const result: string = stops ? `stops at ${place}, and loads no later rule` : `does not load ${place}`
    const warning =
      path === rulesFiles.redHat
        ? '. Do not restart ipvsadm.service: it overwrites the file when it stops'
        : ''
    return report('rules-file-error', `ipvsadm ${result}: ${text}`, {
      values: { file: path, line, losesService: stops && losesService },
      actions: [fix(`Correct line ${line} of ${path}${warning}`)],
    })
  })
}

export function judgeNothing(
  config: string,
  { conditional, configId, origin }: ExpectedTableFacts,
  options: DriftOptions,
): Finding {
  const isFiltered = options['virtual-server'].length > 0 || options.ignore.length > 0
  const text = `${origin === 'table' ? 'the IPVS table' : config} has no virtual server${isFiltered ? ' that --virtual-server and --ignore select' : ''}`
  const actions = [
    ...(conditional ? [inspect(`Check --config-id: lines with @ID were read for ${configId}`)] : []),
    ...(origin === 'table' && !isFiltered ? [checkTableOwner] : []),
  ]
  return report('nothing-configured', text, { values: { config, isFiltered }, actions })
}

/** Reports a value of --virtual-server that selects nothing, because an OK would seem to cover it. */
export function reportUnmatched(filter: string): Finding {
  return report('nothing-configured', `--virtual-server ${filter} matches no virtual server`, {
    actions: [inspect('Restore this virtual server, or remove it from the call')],
  })
}

export function reportUnreadable(
  rule: 'config-unreadable' | 'table-unreadable',
  { kind, text, hint }: Failure,
): Finding {
  return report(rule, text, { values: { failure: kind }, actions: hint })
}

export function reportExcess(config: string, compared: number): Finding {
  const text = `${config} exceeds the limit of ${formatCount(serviceLimit)} virtual or ${formatCount(serverLimit)} real servers: the check has compared ${compared} virtual servers`
  return report('config-error', text, { values: { compared } })
}
