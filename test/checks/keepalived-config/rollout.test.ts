/** Both directors have the same mistake. If its repair changes the adverts, the hint must give the order that keeps one MASTER. */

import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { ConfigRemark } from '../../../lib/checks/keepalived-config/file/facts.ts'
import { agreedKeywords, toRemarks } from '../../../lib/checks/keepalived-config/file/gather/remarks.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { explainedRules, remediesOf } from '../../cluster/commands/explain/steps.ts'
import { configFiles } from '../../support/keepalived-config.ts'

const instance = (name: string, ...lines: string[]): string =>
  [`vrrp_instance ${name} {`, 'state BACKUP', 'interface eth0', 'priority 100', ...lines, '}', ''].join('\n')

const good = [
  'global_defs {\nrouter_id lvs1\nvrrp_mcast_group4 224.0.0.19\nvrrp_version 3\n}\n$PASS=Zy7xWv\n',
  instance(
    'A',
    ...['virtual_router_id 51', 'version 2', 'advert_int 3'],
    'authentication {\nauth_type PASS\nauth_pass Ab3x9Qz\n}',
    'virtual_ipaddress {\n192.0.2.10\n192.0.2.11\n}',
  ),
  instance(
    'B',
    ...['virtual_router_id 52', 'unicast_src_ip 192.0.2.2', 'unicast_peer {\n192.0.2.3\n}'],
    `auth_hmac {\nkey 1 hex:${'ab'.repeat(32)}\nactive_key 1\n}`,
    'virtual_ipaddress {\n192.0.2.12\n}',
  ),
  instance(
    'C',
    ...['virtual_router_id 53', 'version 2', 'mcast_dst_ip 224.0.0.20'],
    'authentication {\nauth_type PASS\nauth_pass $PASS\n}',
    'virtual_ipaddress {\n192.0.2.13\n}',
  ),
].join('')

/** Each returns the line with one mistake. */
const mistakes: Readonly<Record<string, (line: string) => string>> = {
  'a lost letter': line => line.replace(/(?<=^[a-z]{2})[a-z]/, ''),
  'a hyphen': line => line.replace('_', '-'),
  capitals: line => line.toUpperCase(),
  'small letters': line => line.toLowerCase(),
  'a semicolon': line => `${line};`,
  'a comment in the value': line => line.replace(/(?=\w\w$)/, '!'),
  'an escaped comment': line => line.replace(/(?=\w\w$)/, '\\#'),
  'an open quote': line => line.replace(' ', ' "'),
  'typographic quotes': line => line.replace(/ (\w+)$/, ' \u201c$1\u201d'),
  'a no-break space': line => line.replace(' ', '\u00a0'),
  'an invisible character': line => `\u200b${line}`,
  'an equals sign': line => line.replace(' ', ' = '),
  'a lost brace': line => line.replace(/[{}]/, ''),
  'a number that is too large': line => line.replace(/\d+$/, '999'),
  'a second value': line => `${line}\n${line.replace(/\d$/, '2')}`,
}

function inspect(config: string): { adverts: Map<string, string>; remarks: readonly ConfigRemark[] } {
  const files = configFiles(config)
  const { read, diagnostics } = readFiles(files)
  const adverts = read.model.instances.map((each): [string, string] => [
    each.name,
    JSON.stringify([
      ...[each.routerId, each.version, each.advertInterval].map(setting => setting?.value),
      ...[each.authentication?.type, each.authentication?.password, each.hmac?.activeKey],
      each.unicastPeers.length > 0 || each.multicastGroup,
      each.vips.filter(({ excluded }) => !excluded).map(({ address }) => address),
    ]),
  ])
  return { adverts: new Map(adverts), remarks: toRemarks(diagnostics, [{ files, read }]).remarks }
}

const hasOrder = ({ hint = [] }: ConfigRemark): boolean => hint.some(({ isRollout }) => isRollout)

const lines = good.split('\n')
const intended = inspect(good)
const cases = Object.entries(mistakes).flatMap(([name, spoil]) =>
  lines.flatMap((line, at) => {
    const { adverts, remarks } = inspect(lines.with(at, spoil(line)).join('\n'))
    const isChange = [...adverts].some(([name, sent]) => sent !== (intended.adverts.get(name) ?? sent))
    return {
      title: `${name} in line ${at + 1}, ${line}: ${remarks.map(({ rule }) => rule)}`,
      line,
      isChange,
      remarks,
    }
  }),
)

/** Without a running VRRP process, no director is MASTER. */
const stops = ({ rule }: ConfigRemark): boolean => ['vrrp-stops', 'missing-parameter'].includes(rule)

test('each fix that changes the adverts has the order', () => {
  expect(intended.remarks).toEqual([])
  const warns = (remark: ConfigRemark) => remark.hint?.some(({ text }) => text.includes('both become MASTER'))
  const changes = cases.filter(
    ({ isChange, remarks }) => isChange && remarks.length > 0 && !remarks.some(stops),
  )
  expect(changes.length).toBeGreaterThan(100)
  expect(changes.filter(({ remarks }) => !remarks.some(warns)).map(({ title }) => title)).toEqual([])
})

test('a fix of another setting has no order', () => {
  const others = cases.filter(
    ({ line, isChange }) => /^(?:state|priority|router_id) /.test(line) && !isChange,
  )
  expect(others.filter(({ remarks }) => remarks.length > 0).length).toBeGreaterThan(30)
  expect(others.filter(({ remarks }) => remarks.some(hasOrder)).map(({ title }) => title)).toEqual([])
})

test('the fix for a cut password keeps the password, and does not show it', () => {
  const cut = good.replace('Ab3x9Qz', 'Ab3!x9Qz')
  const { adverts, remarks } = inspect(cut)
  expect(remarks.map(({ hint }) => hint?.map(({ text }) => text))).toEqual([
    [expect.stringMatching(/^Remove the ! and the rest of the line/)],
  ])
  expect(JSON.stringify(remarks)).not.toMatch(/Ab3|x9Qz/)
  expect(inspect(cut.replace('!x9Qz', ''))).toEqual({ adverts, remarks: [] })
})

test.each([
  ['auth_pass \u5bc6\u7801\u5bc6\u7801', 'auth_pass Ab3x9Qz', true],
  ['auth_pass Ab3x9Qz12', 'auth_pass Ab3x9Qz', false],
  ['192.0.2.10 192.0.2.11', '192.0.2.10\n192.0.2.11', true],
  ['192.0.2.10 metric', '192.0.2.10', false],
])('the fix for %s has the order only if it changes the adverts', (wrong, right, expected) => {
  expect(inspect(good.replace(right, wrong)).remarks.map(hasOrder)).toEqual([expected])
})

test.each(['ab$q7', 'ab$q', 'ab$q7-x'])('the hint for the password %s shows no part of it', password => {
  for (const definition of ['', '$q7=1\n']) {
    const { remarks } = inspect(definition + good.replace('Ab3x9Qz', password))
    expect(JSON.stringify(remarks)).not.toMatch(/\$\{?q/)
  }
})

test.each(['config-not-loaded', 'virtual-server-stray'])(
  'the advice of %s to load an edited file warns of two MASTERs',
  id => {
    const hints = globSync(`${import.meta.dirname}/../../{checks/*,cluster/lvs-failover}/wording.txt`)
      .flatMap(path => readFileSync(path, 'utf8').split(/^ +(?=(?:OK|WARNING|CRITICAL|UNKNOWN|advice)\b)/im))
      .filter(block => block.split(/\s/)[1] === id)
      .flatMap(block => block.match(/hint: .*systemctl reload keepalived/g) ?? [])
    const steps = explainedRules
      .filter(({ rule }) => rule === id)
      .flatMap(({ remedy }) => remedy.fix.filter(({ run }) => run?.includes('reload')))
    expect(hints.length * steps.length).toBeGreaterThan(0)
    for (const text of [...hints, ...steps.map(step => step.text)])
      expect(text).toMatch(/become MASTER.*stop keepalived on the standby/)
  },
)

test('the remedy of each rule with the order has it too', () => {
  const remedies = remediesOf('check_keepalived_config')
  const rules = new Set(
    cases.flatMap(({ remarks }) =>
      remarks.filter(each => hasOrder(each) && !stops(each)).map(({ rule }) => rule),
    ),
  )
  const lacking = [...rules].filter(
    rule => !remedies.get(rule)?.fix.some(({ shared }) => shared?.includes('roll-out')),
  )
  expect(lacking.sort().join(' ')).toBe('')
})

/** Rules whose fixes name an agreed keyword, but need no order. */
const withoutOrder: Readonly<Record<string, RegExp>> = {
  'the directors disagree already, or VRRP does not work':
    /^(?:pair-.*|split-brain|vip-would-split|log-errors|no-adverts|unicast-(?:fault|peer-here|source-elsewhere)|hmac-ipv6|vrrp-stops)$/,
  'the fix keeps the value that keepalived uses':
    /^(?:auth-pass-cut|advert-interval|version-conflict|authentication-ignored)$/,
  'the keyword is only mentioned': /^(?:cannot-ask|vrrp-state)$/,
}

test('each hint and remedy of any check that names an agreed keyword warns of two MASTERs', () => {
  const keyword = new RegExp(`\\b(?:${agreedKeywords.join('|').replace('|version|', '|version [23]|')})\\b`)
  const hints = globSync(`${import.meta.dirname}/../../{checks/*,cluster/lvs-failover}/wording.txt`).flatMap(
    path =>
      readFileSync(path, 'utf8')
        .split(/^ +(?=(?:OK|WARNING|CRITICAL|UNKNOWN|advice)\b)/im)
        .map(block => ({
          rule: block.split(/\s/)[1] ?? '',
          text: `${block.match(/^ +hint: (?!Compare ).*/gm)}`,
        })),
  )
  const remedies = explainedRules.map(({ rule, remedy }) => ({
    rule,
    text: `${remedy.fix.map(({ text }) => text)}`,
  }))
  const naming = [...hints, ...remedies].filter(({ text }) => keyword.test(text))
  expect(naming.length).toBeGreaterThan(80)
  const silent = naming.filter(({ text }) => !/both (?:directors )?become MASTER/.test(text))
  const isExempt = (rule: string) => Object.values(withoutOrder).some(pattern => pattern.test(rule))
  expect(silent.filter(({ rule }) => !isExempt(rule))).toEqual([])
})
