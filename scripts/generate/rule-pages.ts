import type { Check } from '../../lib/checks/runtime/check.ts'
import type { Pages } from '../../lib/cluster/commands/explain/pages.ts'
import {
  escapeText,
  labels,
  PageError,
  parseSections,
  type Remedy,
  type RemedySection,
  type RemedyStep,
} from '../../lib/cluster/commands/explain/remedy.ts'
import { aboutAdvice, describeCases, stateOf } from '../../lib/cluster/commands/explain/render.ts'
import { guideNames } from '../../lib/cluster/commands/explain/troubleshooting-guides.ts'
import type { Rule } from '../../lib/host/findings/rule.ts'

/** A rule of one check. Several checks may have a rule with the same id. */
interface Entry {
  readonly check: string
  readonly rule: Rule
  readonly section: RemedySection
}

const rollOutOrder =
  'stop keepalived on the standby, reload it on the active director, and start it on the standby.'

/** Most remedies for keepalived.conf have these steps. A page asks for one with `<!-- shared: NAME -->`. */
const sharedSteps: ReadonlyMap<string, RemedyStep> = new Map([
  ['show-line', { run: 'check_keepalived_config -v', text: 'It shows the line, and a hint.' }],
  [
    'test-file',
    { run: 'keepalived -t -f /etc/keepalived/keepalived.conf', text: 'keepalived reports the same.' },
  ],
  [
    'check-again',
    { run: 'check_keepalived_config -v', text: 'The problem must be gone, on the other director too.' },
  ],
  ['reload', { run: 'systemctl reload keepalived', text: 'Reload the director that is BACKUP first.' }],
  [
    'roll-out',
    {
      text: `The directors must agree on this, or both become MASTER. Change both files. Then ${rollOutOrder}`,
    },
  ],
  [
    'load-change',
    {
      run: 'systemctl reload keepalived',
      text: `Do this on each director whose file has changed since keepalived loaded it. This cuts off the clients of anything that the change removes. If the change touches the VRID, version, advert_int, authentication, VIPs or peers, do not reload one director after the other, or both become MASTER. Change both files. Then ${rollOutOrder}`,
    },
  ],
  [
    'reload-or-roll-out',
    {
      run: 'systemctl reload keepalived',
      text: `Reload the director that is BACKUP first, unless the fix changes the VRID, version, advert_int, authentication, VIPs or peers. The directors must agree on those, or both become MASTER. For such a fix, ${rollOutOrder}`,
    },
  ],
])

const notice: string = `<!-- Edit the remedy here, from "${labels.means}" on. \`npm run generate\` writes the rest, and the steps marked "shared". -->`

/** docs/rules.md: the index of the rules. */
export function renderRuleIndex(checks: readonly Check[]): string {
  return joinLines(renderIndex(checks))
}

/** The pages of the rules with their generated parts up to date, by their path in docs/. */
export function updateRulePages(checks: readonly Check[], pages: Pages): Map<string, string> {
  const updated = new Map<string, string>()
  for (const id of listRuleIds(checks)) {
    try {
      updated.set(pathOf(id), updateRulePage(id, pages.get(id) ?? '', checks))
    } catch (error) {
      if (!(error instanceof PageError)) throw error
      // The page stays as its author wrote it, and test/scripts/rule-pages.test.ts fails.
      console.error(error.message)
    }
  }
  return updated
}

export function listRuleIds(checks: readonly Check[]): string[] {
  return [...new Set(checks.flatMap(({ rules }) => Object.keys(rules)))]
}

/** Keeps the remedies of a page, and writes all else again. Throws a PageError if the page does not fit the rule. */
export function updateRulePage(id: string, page: string, checks: readonly Check[]): string {
  const sections: Map<string, RemedySection> = parseSections(id, page)
  const entries: Entry[] = checks.flatMap(({ name, rules }) => {
    const rule: Rule | undefined = rules[id]
    if (rule === undefined) return []
    const section: RemedySection | undefined = sections.get(name)
    if (section === undefined) throw new PageError(describeMissing(id, name))
    return [{ check: name, rule, section: fillSection(id, section) }]
  })
  const stray: string | undefined = [...sections.keys()].find(
    name => !entries.some(({ check }) => check === name),
  )
  if (stray !== undefined)
    throw new PageError(`docs/${pathOf(id)}: remove "## ${stray}", because it is not a check with this rule`)
  return joinLines(renderRulePage(id, entries))
}

function describeMissing(id: string, check: string): string {
  const example: Remedy = {
    means: 'The consequence for clients and for the cluster.',
    confirm: [{ run: 'COMMAND', text: 'What it shows.' }],
    fix: [{ run: 'COMMAND', text: 'What it does.' }],
  }
  return joinLines([
    `The rule ${id} of ${check} has no remedy. Write this into docs/${pathOf(id)}, and run npm run generate:`,
    '',
    `## ${check}`,
    '',
    ...renderRemedy(example),
  ])
}

function fillSection(id: string, section: RemedySection): RemedySection {
  if ('sameAs' in section) return section
  const fill = (step: RemedyStep): RemedyStep => {
    if (step.shared === undefined) return step
    const source: RemedyStep | undefined = sharedSteps.get(step.shared)
    if (source !== undefined) return { ...source, shared: step.shared }
    const known: string = [...sharedSteps.keys()].join(', ')
    throw new PageError(`docs/${pathOf(id)}: unknown shared step "${step.shared}", use one of ${known}`)
  }
  return { ...section, confirm: section.confirm.map(fill), fix: section.fix.map(fill) }
}

/** The address of the explanation of a rule, relative to docs/. */
export function linkToRule(check: string, id: string): string {
  return `${pathOf(id)}#${check}`
}

function pathOf(word: string): string {
  return `rules/${word}.md`
}

function renderIndex(checks: readonly Check[]): string[] {
  return [
    '# From alarm to remedy',
    '',
    'Each rule has a page: what the alarm means, how to confirm it, how to fix it, and what not to do.',
    'An alarm names its rule in the line `lvs-checks explain RULE`. That command shows the same text in a terminal.',
    '',
    'If no alarm names the cause, [troubleshoot](troubleshooting.md) these parts by hand, in this order:',
    '',
    ...guideNames.map(
      name => `- ${renderAnchor(name)}[${name.replace('-', ' ').replace('vip', 'VIP')}](${pathOf(name)})`,
    ),
    '',
    `The rules, by check: ${checks.map(({ name }) => `[${name}](#${name})`).join(', ')}.`,
    '',
    ...checks.flatMap(({ name, rules }) => [
      `## ${name}`,
      '',
      `[The page of the check](checks/${name}.md#rules) shows when each rule applies.`,
      '',
      ...Object.keys(rules).map(id => renderIndexLine(name, id)),
      '',
    ]),
  ]
}

function renderIndexLine(check: string, id: string): string {
  return `- ${renderAnchor(`${check}-${id}`)}[\`${id}\`](${linkToRule(check, id)})`
}

function renderAnchor(name: string): string {
  return `<a id="${name}"></a>`
}

function renderRulePage(id: string, entries: readonly Entry[]): string[] {
  const steps: RemedyStep[] = entries.flatMap(({ section }) =>
    'sameAs' in section ? [] : [...section.confirm, ...section.fix],
  )
  const links: string = entries.map(({ check }) => `[${check}](#${check})`).join(', ')
  return [
    notice,
    '',
    `# ${id}`,
    '',
    ...(entries.length === 1 ? [] : [`Several checks have this rule: ${links}.`, '']),
    ...entries.flatMap(renderEntry),
    ...renderLegend(steps),
  ]
}

function renderEntry({ check, rule, section }: Entry): string[] {
  return [
    `## ${check}`,
    '',
    escapeText([`${stateOf(rule)}: ${rule.when}.`, ...describeCases(rule)].join(' ')),
    '',
    ...(rule.silence === undefined ? [] : [escapeText(rule.silence), '']),
    ...(rule.state === 'advice' ? [aboutAdvice.replace('--strict', '`--strict`'), ''] : []),
    ...('sameAs' in section
      ? [`${labels.sameAs} [${section.sameAs}](#${section.sameAs}).`, '']
      : renderRemedy(section)),
    `[Options of ${check}](../checks/${check}.md)`,
    '',
  ]
}

function renderRemedy({ means, confirm, fix, never, limits }: Remedy): string[] {
  return [
    `${labels.means} ${escapeText(means)}`,
    '',
    labels.confirm,
    '',
    ...bullets(confirm),
    '',
    labels.fix,
    '',
    ...fix.map((step, at) => `${at + 1}. ${phrase(step)}`),
    '',
    ...(never === undefined ? [] : [`**${escapeText(never)}**`, '']),
    ...(limits === undefined ? [] : [labels.limits, '', ...bullets(limits), '']),
  ]
}

function renderLegend(steps: readonly RemedyStep[]): string[] {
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

function bullets(steps: readonly RemedyStep[]): string[] {
  return steps.map(step => `- ${phrase(step)}`)
}

function phrase({ run, text, shared }: RemedyStep): string {
  const command: string = run === undefined ? '' : `\`${run}\`: `
  const comment: string = shared === undefined ? '' : ` <!-- shared: ${shared} -->`
  return command + escapeText(text) + comment
}
