import { expect, test } from 'vitest'
import { parseFouPorts } from '../../../../lib/host/network/parse/fou-port.ts'

test('reads the ports that iproute2 6.1 prints', () => {
  const text = `[{"port":6083,"gue":null,"family":"inet","local":"192.0.2.2"},
    {"port":6082,"gue":null,"family":"inet6"},{"port":6081,"ipproto":4,"family":"inet"}]`
  expect(parseFouPorts(text)).toEqual([
    { port: 6083, family: 4, isGue: true, local: '192.0.2.2' },
    { port: 6082, family: 6, isGue: true },
    { port: 6081, family: 4, isGue: false },
  ])
})

test.each(['', 'port 6080 gue', '[{"gue":null}]', '[{"port":6080}]'])('does not understand %j', text => {
  expect(parseFouPorts(text)).toBeUndefined()
})
