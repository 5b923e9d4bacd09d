import { expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { makeDirectory } from '../../support/temporary.ts'

const repeat = (count: number, make: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => make(at + 1)).join('\n')

const server = (at: number) =>
  `real_server 192.0.2.${at + 20} 80 {\nweight 1\nTCP_CHECK {\nconnect_timeout 3\n}\n}`
const service = (at: number) =>
  `virtual_server 192.0.2.10 ${at} {\nlb_algo rr\nlb_kind NAT\nprotocol TCP\n${repeat(10, server)}\n}`
test.each([
  [40_000, 'real servers', (count: number) => repeat(count / 10, service)],
  [
    30_000,
    'generated lines',
    (count: number) => `static_routes {\n~SEQ(i,1,${count}) 10.0.0.0/8 dev lo metric $i\n}`,
  ],
])(
  'the memory is enough for %i %s, but not for twice as many',
  { timeout: 180_000 },
  async (max, _, make) => {
    using folder = makeDirectory()
    const isRefused = async (count: number) => {
      const argv = [folder.write('keepalived.conf', `${make(count)}\n`), '-t', '80']
      const { stdout, exitCode } = await runBinary('check_keepalived_config', argv, { seconds: 85 })
      return exitCode === 3 ? stdout.includes('too large') || stdout : false
    }
    expect([await isRefused(max), await isRefused(2 * max)]).toEqual([false, true])
  },
)
