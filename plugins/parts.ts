import type { Check } from '../lib/runtime/check.ts'

/** The checks of one part of a cluster by name, loaded on demand. A new one needs a line here. */
export const parts: Readonly<Record<string, () => Promise<Check>>> = {
  check_keepalived_config: async () => (await import('./check_keepalived_config.ts')).check,
  check_ipvs_drift: async () => (await import('./check_ipvs_drift.ts')).check,
  check_lvs_director: async () => (await import('./check_lvs_director.ts')).check,
  check_lvs_realserver: async () => (await import('./check_lvs_realserver.ts')).check,
  check_vip_conflict: async () => (await import('./check_vip_conflict.ts')).check,
  check_vip_ping: async () => (await import('./check_vip_ping.ts')).check,
  check_vip_service: async () => (await import('./check_vip_service.ts')).check,
}
