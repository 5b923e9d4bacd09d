import type { Setting } from '@lvs/host/data'

/**
 * Parses the soft limits in /proc/PID/limits.
 * The kernel derives three of them from the memory of its host, so they may differ between hosts (`isOwn`).
 */
export function parseLimitSettings(text: string): Setting[] | undefined {
  if (!text.includes('Max open files')) return undefined
  return [...text.matchAll(/^Max ([a-z]+(?: [a-z]+){0,3}) {2,}(\d{1,20}|unlimited) /gm)].map(
    ([, name = '', value = '']) => ({
      name: `max ${name}`,
      value,
      isOwn: ['processes', 'pending signals', 'locked memory'].includes(name),
    }),
  )
}
