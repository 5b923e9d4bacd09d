import { test } from 'vitest'
import { bootGuest } from '../../lab/machine/guest.ts'
import { need } from '../need.ts'
import { expectContract } from './contract.ts'
import { kernel } from './kernel.ts'

need('lab', 'binaries')('hosts in a guest', () => {
  test('keep the contract of all drivers', { timeout: 600_000 }, async () => {
    await using guest = await bootGuest()
    await expectContract(kernel(guest))
  })
})
