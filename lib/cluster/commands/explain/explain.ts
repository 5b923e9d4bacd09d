import { type Check, helperRules } from '@lvs/checks/runtime'
import { findNamed, namesOf } from '@lvs/host/data'
import { type Result, wrap } from '@lvs/plugin/runner'
import { advise, quote } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#load/options/command.ts'
import { type Pages, readPages } from './pages.ts'
import { parseRemedy } from './remedy.ts'
import { indent, renderRemedy, renderTroubleshootingGuide, stateOf } from './render.ts'
import { guideNames, readGuide } from './troubleshooting-guides.ts'

/**
 * `lvs-checks explain`: lists the checks, lists the rules of a check, explains a rule, or prints the steps to troubleshoot a
 * director, a real server, a VIP or a service. Exits with 0 like git, rustc and ruff, or with 3 if it finds nothing.
 */
export function explain(
  words: readonly string[],
  checks: readonly Check[],
  pages: Pages = readPages(),
): Result {
  const [first, second, ...rest] = words
  if (first === undefined || first === '-h' || first === '--help') return makeResult('OK', listChecks(checks))
  if (rest.length > 0) return reportUnknown('use lvs-checks explain RULE, or lvs-checks explain CHECK RULE')
  // Users of `lvs-checks door` search for its name.
  if (first === 'door') return makeResult('OK', 'door is the privileged helper. See: lvs-checks docs door\n')
  const check = findNamed(checks, first)
  if (second !== undefined)
    return check === undefined ? refuseCheck(first, checks) : explainIn(check, second, pages)
  if (guideNames.includes(first)) return makeResult('OK', renderTroubleshootingGuide(readGuide(first, pages)))
  if (check !== undefined) return makeResult('OK', listRules(check))
  const checksWithRule = checks.filter(({ rules }) => Object.hasOwn(rules, first))
  if (checksWithRule.length === 0) return refuseRule(first, checks)
  // All checks share the rules of the privileged helper.
  const explanations: string[] = Object.hasOwn(helperRules, first)
    ? checksWithRule.slice(0, 1).map(check => describe(check, first, pages, 'the checks of a host'))
    : checksWithRule.map(check => describe(check, first, pages))
  return makeResult('OK', explanations.join(`\n${'-'.repeat(79)}\n\n`))
}

function explainIn(check: Check, id: string, pages: Pages): Result {
  if (Object.hasOwn(check.rules, id)) return makeResult('OK', describe(check, id, pages))
  const advice = advise(id, Object.keys(check.rules), `lvs-checks explain ${check.name} lists them`)
  return reportUnknown(`${check.name}: unknown rule ${quote(id)}, ${advice}`)
}

function describe(check: Check, id: string, pages: Pages, owner: string = check.name): string {
  const rule = check.rules[id]
  if (rule === undefined) return ''
  return renderRemedy(owner, id, rule, parseRemedy(id, pages.get(id) ?? '', check.name))
}

function listChecks(checks: readonly Check[]): string {
  const lines = [
    'lvs-checks explain RULE           explains an alarm, and how to fix its cause',
    'lvs-checks explain CHECK RULE     the same, for one check',
    'lvs-checks explain CHECK          lists the rules of a check',
    'lvs-checks explain OBJECT         lists the steps to troubleshoot it',
    '',
    'Each alarm names its rule in one of the lines below the first.',
    'To find the cause of several alarms, run: lvs-checks status',
    '',
    'Checks',
    ...checks.map(({ name, rules }) => `  ${name.padEnd(26)}${Object.keys(rules).length} rules`),
    '',
    'Objects',
    ...guideNames.map(name => `  ${name}`),
  ]
  return `${lines.join('\n')}\n`
}

function listRules({ name, summary, rules }: Check): string {
  const lines = [`${name}: the problems that it reports`, '', ...wrap(`${summary}.`, 79)]
  for (const [id, rule] of Object.entries(rules))
    lines.push('', `  ${id} (${stateOf(rule)})`, ...indent(rule.when, 6))
  return `${lines.join('\n')}\n`
}

function refuseCheck(word: string, checks: readonly Check[]): Result {
  const names = namesOf(checks)
  const advice = advise(word, names, 'lvs-checks explain lists them')
  return reportUnknown(`unknown check ${quote(word)}, ${advice}`)
}

function refuseRule(word: string, checks: readonly Check[]): Result {
  const known = [...checks.flatMap(({ name, rules }) => [name, ...Object.keys(rules)]), ...guideNames]
  const where = 'lvs-checks explain CHECK lists the rules of a check'
  return reportUnknown(`unknown rule ${quote(word)}, ${advise(word, known, where)}`)
}
