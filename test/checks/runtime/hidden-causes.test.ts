import { expect, test } from 'vitest'
import { pathRules, report } from '../../../lib/checks/lvs-director/path/rules.ts'
import { nameHiddenCauses } from '../../../lib/checks/runtime/hidden-causes.ts'
import { notAsked } from '../../../lib/checks/shared/firewall/facts.ts'
import { fix, inspect } from '../../../lib/host/findings/action.ts'
import { firewallGap } from '../../../lib/host/findings/firewall-gap.ts'
import { group } from '../../../lib/plugin/result/finding.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'

const firewall = { ...firewallGap('the firewall'), reason: notAsked.text, actions: notAsked.hint ?? [] }
const unanswered = report('clients-unanswered', 'the route is probably wrong', {
  values: { connections: 5 },
  actions: [inspect('Check the gateway', 'ip route'), inspect('Check SNAT')],
})

test('an alarm names an unread source that could explain it, and reading it is the first step', () => {
  const [named] = nameHiddenCauses(group('all', [unanswered]), [firewall], pathRules).children
  expect(formatPhrase(named?.text ?? '')).toMatch(/^the route .* possible cause is the firewall/)
  expect(named?.actions?.map(({ command }) => command)).toEqual(['check_lvs_director --firewall', 'ip route'])
})

test.each([
  ['another source', unanswered, { ...firewall, kind: undefined }],
  ['an alarm that knows its fix', { ...unanswered, actions: [fix('Start the server')] }, firewall],
  ['a rule that a firewall cannot cause', report('vip-without-arp', 'no ARP'), firewall],
])('it does not name a gap for %s', (_, finding, gap) => {
  expect(nameHiddenCauses(finding, [gap], pathRules)).toEqual(finding)
})
