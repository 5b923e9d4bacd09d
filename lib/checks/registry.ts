import type { Check } from './runtime/check.ts'

/** The checks of one part of a cluster by name, loaded on demand. A new one needs a line here. */
export const parts: Readonly<Record<string, () => Promise<Check>>> = {
  check_keepalived_config: async () => (await import('./keepalived-config/check.ts')).check,
  check_ipvs_drift: async () => (await import('./ipvs-drift/check.ts')).check,
  check_lvs_director: async () => (await import('./lvs-director/check.ts')).check,
  check_lvs_realserver: async () => (await import('./lvs-realserver/check.ts')).check,
  check_vip_conflict: async () => (await import('./vip-conflict/check.ts')).check,
  check_vip_ping: async () => (await import('./vip-ping/check.ts')).check,
  check_vip_service: async () => (await import('./vip-service/check.ts')).check,
}
