import { block, password, vrrp } from '../config.ts'
import { type Scene, type Scenes, seconds } from '../scene.ts'

const one = `key 1 hex:${'0123456789abcdef'.repeat(4)}`
const other = `key 1 hex:${'fedcba9876543210'.repeat(4)}`
const two = `key 2 hex:${'00112233445566778899aabbccddeeff'.repeat(2)}`

const signed = (...lines: readonly string[]) => ({ auth_hmac: block(...lines) })
const d1 = vrrp(signed(one, 'active_key 1'))
const against = (settings: Parameters<typeof vrrp>[0]) => ({
  configs: { d1, d2: vrrp({ priority: 100, ...settings }) },
  since: '2.4.0',
})

/** The steps of planned work. Each changes d2 first, and d1 three seconds later. */
const planned = (...steps: readonly (readonly string[])[]): Scene => {
  const [first = [], ...later] = steps
  const config = (priority: number, lines: readonly string[]) =>
    vrrp({ priority, ...(lines.length === 0 ? {} : signed(...lines)) })
  return {
    configs: { d1: config(150, first), d2: config(100, first) },
    since: '2.4.2',
    steps: async ({ d1, d2 }) => {
      await seconds(6)
      for (const lines of later) {
        await d2.reload(config(100, lines))
        await seconds(3)
        await d1.reload(config(150, lines))
        await seconds(3)
      }
    },
  }
}

/** Signed adverts. The keys are examples. */
export const hmac: Scenes = {
  'hmac-same': against(signed(one, 'active_key 1')),
  'hmac-missing': against({}),
  'hmac-other-key': against(signed(other, 'active_key 1')),
  'hmac-unknown-id': against(signed(two, 'active_key 2')),
  'hmac-no-active-key': against(signed(one, 'active_key 2')),
  'hmac-short-key': against(signed('key 1 short', 'active_key 1')),
  'hmac-permissive': against(signed(one, 'active_key 1', 'mode permissive')),
  'hmac-and-password': against({ ...signed(one, 'active_key 1'), authentication: password('one') }),
  'hmac-rollout': planned(
    [],
    ...['receive-only', 'permissive', 'enforce'].map(mode => [one, 'active_key 1', `mode ${mode}`]),
  ),
  'hmac-new-key': planned(
    [one, 'active_key 1'],
    [one, two, 'active_key 1'],
    [one, two, 'active_key 2'],
    [two, 'active_key 2'],
  ),
  'hmac-anti-replay-differs': against(signed(one, 'active_key 1', 'anti_replay monotonic')),
}
