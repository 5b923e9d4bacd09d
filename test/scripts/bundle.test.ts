import { expect, test } from 'vitest'
import { bundleCheck, bundleLazyParts } from '../../scripts/build/bundle.ts'

const keyword = 'vrrp_garp_master_refresh_repeat'

// The parser would double the scripts of the two checks that run most often.
test('check_vip_ping and check_vip_service load the parser of keepalived.conf from another script', async () => {
  expect((await bundleLazyParts()).get('config-reader')?.includes(keyword)).toBe(true)
  for (const name of ['check_vip_ping', 'check_vip_service'])
    expect((await bundleCheck(name)).includes(keyword), name).toBe(false)
})
