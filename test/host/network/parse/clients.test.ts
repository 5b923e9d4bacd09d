import { expect, test } from 'vitest'
import { parseHalfOpen, parseTcpMetrics } from '../../../../lib/host/network/parse/clients.ts'

test('half-open connections of ss -Hton state syn-recv', () => {
  // The first two after half a second, the others after four seconds.
  const text = `0      0      [::ffff:192.0.2.10]:80 [::ffff:192.0.2.100]:44794 timer:(on,572ms,0)
0      0           [2001:db8::22]:80      [2001:db8::100]:53830 timer:(on,588ms,1)
0      0      [::ffff:192.0.2.10]:80 [::ffff:192.0.2.100]:44796 timer:(on,1.304ms,4)
0      0           [2001:db8::22]:80      [2001:db8::100]:53832 timer:(on,1.332ms,4)
0      0               192.0.2.10:80          192.0.2.66:1025  timer:(on,070ms,2)
`
  expect(parseHalfOpen(text)).toEqual([
    { address: '192.0.2.100', served: '192.0.2.10', waitsFor: 80 },
    { address: '2001:db8::100', served: '2001:db8::22', waitsFor: 80 },
    { address: '192.0.2.66', served: '192.0.2.10', waitsFor: 80 },
  ])
  expect(parseHalfOpen('ss: bison bellows (while parsing filter): "syntax error!"\n')).toEqual([])
})

test('earlier clients of ip tcp_metrics show', () => {
  const text = `2001:db8::100 age 0.376sec cwnd 12 rtt 28us rttvar 28us source 2001:db8::22
192.0.2.100 age 0.488sec cwnd 12 rtt 37us rttvar 37us source 192.0.2.10
192.0.2.101 age 90000.488sec cwnd 12 rtt 37us rttvar 37us source 192.0.2.10
192.0.2.102 age 0.488sec cwnd 12 rt`
  expect(parseTcpMetrics(text)).toEqual([
    { address: '2001:db8::100', served: '2001:db8::22' },
    { address: '192.0.2.100', served: '192.0.2.10' },
  ])
})
