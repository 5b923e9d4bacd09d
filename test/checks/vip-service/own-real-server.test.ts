import { expect, test } from 'vitest'
import { startSite } from '../../support/http-server.ts'
import { startVipService } from '../../support/vip-service.ts'

test('a real server with the address and the port of the VIP gets a note', async () => {
  await using vip = await startSite()
  await using other = await startSite()
  const ask = async (realServer: string): Promise<string> =>
    (await startVipService([`127.0.0.1:${vip.port}`, '--realserver', realServer])).stdout
  expect(await ask('127.0.0.1')).toMatch(/^VIP SERVICE OK.*\nnote: .*has only asked the VIP twice/s)
  expect(await ask(`127.0.0.1:${other.port}`)).toMatch(/^VIP SERVICE OK(?!.*note:)/s)
})
