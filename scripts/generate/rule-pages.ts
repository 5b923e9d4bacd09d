import { type OrderOfWork, ordersOfWork } from '../../lib/commands/explain/order-of-work.ts'
import { aboutAdvice, describeCases, stateOf } from '../../lib/commands/explain/render.ts'
import { listFixes, type Remedy, type Step } from '../../lib/core/remedy.ts'
import type { Rule } from '../../lib/core/rule.ts'
import type { Check } from '../../lib/runtime/check.ts'

/** A rule of one check. Several checks may have a rule with the same id. */
interface Entry {
  readonly check: string
  readonly id: string
  readonly rule: Rule
  readonly remedy: Remedy | undefined
}

/** The explanations of `lvs-checks explain`, by their path in docs/: one page for each word, and rules.md as their index. */
export async function renderRulePages(checks: readonly Check[]): Promise<Map<string, string>> {
  const entries: Entry[] = (await Promise.all(checks.map(listEntries))).flat()
  const pages = new Map<string, string>([['rules.md', joinLines(renderIndex(checks))]])
  for (const [word, order] of Object.entries(ordersOfWork)) {
    pages.set(pathOf(word), joinLines(renderOrder(order)))
  }
  for (const [id, same] of Map.groupBy(entries, each => each.id)) {
    if (pages.has(pathOf(id))) throw new Error(`the rule ${id} has the name of an order of work`)
    pages.set(pathOf(id), joinLines(renderRulePage(id, same)))
  }
  return pages
}

/** The address of the explanation of a rule, relative to docs/. */
export function linkToRule(check: string, id: string): string {
  return `${pathOf(id)}#${check}`
}

function pathOf(word: string): string {
  return `rules/${word}.md`
}

async function listEntries(check: Check): Promise<Entry[]> {
  const remedies = await check.remedies()
  return Object.entries(check.rules).map(([id, rule]) => ({
    check: check.name,
    id,
    rule,
    remedy: remedies[id],
  }))
}

function renderIndex(checks: readonly Check[]): string[] {
  return [
    '# From alarm to remedy',
    '',
    'Each rule has a page: what the alarm means, how to confirm it, how to fix it, and what not to do.',
    'An alarm names its rule in the line `lvs-checks explain RULE`. That command shows the same text in a terminal.',
    '',
    'If no alarm names the cause, follow an order of work:',
    '',
    ...Object.entries(ordersOfWork).map(
      ([word, { title }]) => `- ${renderAnchor(word)}[${title}](${pathOf(word)})`,
    ),
    '',
    `The rules, by check: ${checks.map(({ name }) => `[${name}](#${name})`).join(', ')}.`,
    '',
    ...checks.flatMap(({ name, summary, rules }) => [
      `## ${name}`,
      '',
      `${escapeText(summary)}. [Its options](checks/${name}.md).`,
      '',
      ...Object.entries(rules).map(([id, rule]) => renderIndexLine(name, id, rule)),
      '',
    ]),
  ]
}

function renderIndexLine(check: string, id: string, { when, formerId }: Rule): string {
  const former: readonly string[] = formerId === undefined ? [] : [formerId]
  const anchors: string = [id, ...former].map(each => renderAnchor(`${check}-${each}`)).join('')
  const also: string = former.map(each => ` (also \`${each}\`)`).join('')
  return `- ${anchors}[\`${id}\`](${linkToRule(check, id)})${also}: ${escapeText(when)}`
}

function renderAnchor(name: string): string {
  return `<a id="${name}"></a>`
}

function renderOrder({ title, about, stages }: OrderOfWork): string[] {
  return [
    `# ${title}: where to look, in this order`,
    '',
    escapeText(about),
    '',
    ...stages.flatMap(({ name, steps }, at) => [`${at + 1}. ${name}`, '', ...bullets(steps, '   '), '']),
    ...renderLegend(stages.flatMap(({ steps }) => steps)),
  ]
}

function renderRulePage(id: string, entries: readonly Entry[]): string[] {
  const steps: Step[] = entries.flatMap(({ remedy }) => (remedy ? [...remedy.confirm, ...remedy.fix] : []))
  const links: string = entries.map(({ check }) => `[${check}](#${check})`).join(', ')
  return [
    `# ${id}`,
    '',
    ...(entries.length === 1 ? [] : [`Several checks have this rule: ${links}.`, '']),
    ...entries.flatMap(renderEntry),
    ...renderLegend(steps),
  ]
}

function renderEntry({ check, rule, remedy }: Entry): string[] {
  const head: string[] = [
    `## ${check}`,
    '',
    escapeText([`${stateOf(rule)}: ${rule.when}.`, ...describeCases(rule)].join(' ')),
    '',
    ...(rule.silence === undefined ? [] : [escapeText(rule.silence), '']),
    ...(rule.state === 'advice' ? [aboutAdvice.replace('--strict', '`--strict`'), ''] : []),
  ]
  if (remedy === undefined) return head
  const { means, confirm, never } = remedy
  const fix: Step[] = listFixes(remedy)
  return [
    ...head,
    escapeText(means),
    '',
    'To confirm it:',
    '',
    ...bullets(confirm, ''),
    '',
    'To fix it:',
    '',
    ...fix.map((step, at) => `${at + 1}. ${phrase(step)}`),
    '',
    ...(never === undefined ? [] : [`**${escapeText(never)}**`, '']),
    `[Options of ${check}](../checks/${check}.md)`,
    '',
  ]
}

function renderLegend(steps: readonly Step[]): string[] {
  const isRestarting: boolean = steps.some(({ run, text }) => /restart keepalived/i.test(`${run} ${text}`))
  return [
    '---',
    '',
    'Run the commands as root, and replace the words in capitals. [All rules](../rules.md).',
    ...(isRestarting
      ? ['A restart of keepalived moves the VIPs to the other director: check that one first.']
      : []),
  ]
}

function joinLines(lines: readonly string[]): string {
  return `${lines.join('\n').trimEnd()}\n`
}

function bullets(steps: readonly Step[], margin: string): string[] {
  return steps.map(step => `${margin}- ${phrase(step)}`)
}

function phrase({ run, text }: Step): string {
  return run === undefined ? escapeText(text) : `\`${run}\`: ${lowerFirst(escapeText(text))}`
}

/** Begins a text after a colon with a small letter, unless it begins with a name. */
function lowerFirst(text: string): string {
  return /^[A-Z][a-z]+[ ,;:]|^[AI] /.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text
}

function escapeText(text: string): string {
  return text.replace(/[<*]/g, character => (character === '<' ? '&lt;' : `\\${character}`))
}
