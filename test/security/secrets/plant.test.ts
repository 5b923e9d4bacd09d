import { deflateSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { packSettings } from '../../../lib/cluster/wire/settings/pack.ts'
import { assertProperty, expectNoLeak, secrets } from './plant.ts'

const asSettings = (value: string): string => `{"used":"${packSettings([{ name: 'send', value }])}"}`

test.each<[string, (secret: string) => string]>([
  ['plain text', secret => `cannot parse ${secret}`],
  ['a word that begins like Brotli', secret => `BgAAAAAAAAAA${secret}`],
  ['packed settings', asSettings],
  ['the settings of a packed answer', secret => deflateSync(asSettings(secret)).toString('base64')],
  ['the memory of the pager', secret => `next check: ${deflateSync(secret).toString('base64url')}`],
])('a secret in %s is a leak', (_, write) => {
  for (const secret of fc.sample(secrets, 30))
    expect(() => expectNoLeak(secret, [write(secret)]), secret).toThrow('has leaked')
})

test('packed settings that spell the marker by chance are not a leak', () => {
  // Two interfaces with random MAC addresses. Its letters contain ZQx.
  const packed: string =
    'AkcAgPjVts+PkgjxDnwb87NoRvdweXrgEsYBtQUWtrbyIr3I8WA3uV9v/ueG7BUigd/VSQK3im+oOGU0PZoeAtAk5iVeGOsAsvffH45tm46o4PNC37m4b9CbNJ4X9ErFrZZjXHnlhjtIIUS6I/nch218hHN5cd7JmJVziqVg/XjHAPAArU/mpZAGhIW9NmkXzGlNx3IPbvrLeo8EyZQxGRalTGlKpglIjIPCgA38jHcYDrlMdkaOQSojSwI='
  expectNoLeak('zqxef', [`{"used":"${packed}"}`])
})

test('the first line of a failure shows the leak', async () => {
  const property = fc.asyncProperty(fc.constant('zqxef'), async secret =>
    expectNoLeak(secret, ['OK', `AUTH ${secret}`]),
  )
  await expect(assertProperty(property, 1)).rejects.toThrow(/^.*text 1: AUTH zqxef/)
})
