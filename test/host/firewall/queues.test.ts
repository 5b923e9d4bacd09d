import { expect, test } from 'vitest'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import { dropUnreadQueues, parseQueues } from '../../../lib/host/firewall/queues.ts'

test.each([
  ['no program reads the queue', '-p tcp -j NFQUEUE --queue-num 3', '', 'drop'],
  [
    'a program reads it',
    '-p tcp -j NFQUEUE --queue-num 3',
    '    3  12345     0 2 65531     0     0        7  1\n',
    'queue',
  ],
  ['without a program, packets pass', '-p tcp -j NFQUEUE --queue-num 3 --queue-bypass', '', 'unknown'],
])('%s', (_, rule, queues, expected) => {
  const ruleset = parseIptablesSave(`*filter\n:INPUT ACCEPT [0:0]\n-A INPUT ${rule}\nCOMMIT\n`, 4) ?? []
  const [chain] = dropUnreadQueues(ruleset, parseQueues(queues))
  expect(chain?.rules[0]?.actions[0]?.do).toBe(expected)
})
