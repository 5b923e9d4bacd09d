import { type Check, helperRules } from '@lvs/checks/runtime'
import { exitCodes } from '@lvs/plugin'
import { findRuleId, type Result, wrap } from '@lvs/plugin/runner'
import { advise, quote } from '@lvs/plugin/text'
import { reportUnknown } from '#core/command.ts'
import { namesOf } from '#core/lists.ts'
import { type Pages, readPages } from './pages.ts'
import { parseRemedy } from './remedy.ts'
import { indent, renderRemedy, renderTroubleshootingGuide, stateOf } from './render.ts'
import { troubleshootingGuides } from './troubleshooting-guides.ts'

/**
 * `lvs-checks explain`: lists the checks, lists the rules of a check, explains a rule, or shows where to look at a
 * director, a real server, a VIP or a service. Exits with 0 like git, rustc and ruff, or with 3 if it finds nothing.
 */
export function explain(
  words: readonly string[],
  checks: readonly Check[],
  pages: Pages = readPages(),
): Result {
  const [first, second, ...rest] = words
  if (first === undefined || first === '-h' || first === '--help') return succeed(listChecks(checks))
  if (rest.length > 0) return reportUnknown('use lvs-checks explain RULE, or lvs-checks explain CHECK RULE')
  const check = checks.find(({ name }) => name === first)
  if (second !== undefined)
    return check === undefined ? refuseCheck(first, checks) : explainIn(check, second, pages)
  const order = Object.hasOwn(troubleshootingGuides, first) ? troubleshootingGuides[first] : undefined
  if (order !== undefined) return succeed(renderTroubleshootingGuide(order))
  if (check !== undefined) return succeed(listRules(check))
  const having = checks.filter(({ rules }) => findRuleId(rules, first) !== undefined)
  if (having.length === 0) return refuseRule(first, checks)
  // All checks share the rules of the privileged helper.
  const explanations: string[] = Object.hasOwn(helperRules, first)
    ? having.slice(0, 1).map(check => describe(check, first, pages, 'the checks of a host'))
    : having.map(check => describe(check, first, pages))
  return succeed(explanations.join(`\n${'-'.repeat(79)}\n\n`))
}

function explainIn(check: Check, id: string, pages: Pages): Result {
  if (findRuleId(check.rules, id) !== undefined) return succeed(describe(check, id, pages))
  const advice = advise(id, Object.keys(check.rules), `lvs-checks explain ${check.name} lists them`)
  return reportUnknown(`${check.name}: unknown rule ${quote(id)}, ${advice}`)
}

function describe(check: Check, written: string, pages: Pages, owner: string = check.name): string {
  const id = findRuleId(check.rules, written) ?? written
  const rule = check.rules[id]
  if (rule === undefined) return ''
  return renderRemedy(owner, id, rule, parseRemedy(id, pages.get(id) ?? '', check.name))
}

function listChecks(checks: readonly Check[]): string {
  const lines = [
    'lvs-checks explain RULE           explains an alarm, and how to fix its cause',
    'lvs-checks explain CHECK RULE     the same, for one check',
    'lvs-checks explain CHECK          lists the rules of a check',
    'lvs-checks explain OBJECT         shows where to look, in which order',
    '',
    'Each alarm names its rule in one of the lines below the first.',
    'To find the cause of several alarms, run: lvs-checks status',
    '',
    'Checks',
    ...checks.map(({ name, rules }) => `  ${name.padEnd(26)}${Object.keys(rules).length} rules`),
    '',
    'Objects',
    ...Object.entries(troubleshootingGuides).map(([word, { title }]) => `  ${word.padEnd(26)}${title}`),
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
  const known = [
    ...checks.flatMap(({ name, rules }) => [name, ...Object.keys(rules)]),
    ...Object.keys(troubleshootingGuides),
  ]
  const where = 'lvs-checks explain CHECK lists the rules of a check'
  return reportUnknown(`unknown rule ${quote(word)}, ${advise(word, known, where)}`)
}

function succeed(stdout: string): Result {
  return { exitCode: exitCodes.OK, stdout }
}
