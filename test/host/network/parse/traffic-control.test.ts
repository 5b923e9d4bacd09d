import { expect, test } from 'vitest'
import { parseQdiscs, parseShaping } from '../../../../lib/host/network/parse/traffic-control.ts'

test.each([
  ['noqueue 0: dev eth0 root refcnt 2', {}],
  ['fq 8001: dev eth0 root refcnt 2 limit 10000p low_rate_threshold 550Kbit refill_delay 40ms', {}],
  ['tbf 8002: dev eth0 root refcnt 2 rate 10Kbit burst 1600b lat 1.12s', { rate: 1250 }],
  ['netem 8001: dev eth0 parent 1:10 limit 1000 delay 200ms loss 5%', { delay: 0.2, loss: 0.05 }],
])('qdisc %s', (line, expected) => {
  expect(parseQdiscs(`qdisc ${line}\n`).map(({ options }) => parseShaping(options))).toEqual([expected])
})
