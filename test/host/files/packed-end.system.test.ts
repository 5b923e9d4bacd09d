import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { unpackEnd } from '../../../lib/host/files/packed-end.ts'
import { detectCompression } from '../../../lib/host/files/packers.ts'
import { within } from '../../support/deadline.ts'
import { need } from '../../support/need.ts'

const input = `${'a line\n'.repeat(50_000)}the end\n`

need('xz', 'bzip2')('a file that another program unpacks', () => {
  test.each(['xz', 'bzip2'] as const)('%s', async packer => {
    const packed = execFileSync(packer, ['-1'], { input })
    const unpack = (bytes: Buffer, total = input.length) =>
      within(60, deadline => unpackEnd(packer, bytes, { kept: 8, total }, deadline))
    expect(detectCompression(packed)).toBe(packer)
    expect(await unpack(packed)).toMatchObject({ value: { bytes: Buffer.from('the end\n') } })
    expect(await unpack(packed.subarray(0, -4))).toMatchObject({ text: 'it is damaged or incomplete' })
    expect(await unpack(packed, 1_000)).toMatchObject({ text: expect.stringContaining('contains more than') })
  })
})
