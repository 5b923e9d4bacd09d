/** The settings of the load control with which Nagios starts no checks. */
export const pausedLoad = 'jobs_min=0;jobs_limit=0;enabled=1'

export interface LoadControl {
  readonly isPaused: boolean
  /** The settings that end a pause. */
  readonly usual: string
}

/** Parses the response of the query handler to `core loadctl`. */
export function parseLoadControl(answer: string): LoadControl | undefined {
  const [max, min, limit, options] = ['jobs_max', 'jobs_min', 'jobs_limit', 'options'].map(
    name => new RegExp(`(?:^|;)${name}=(\\d{1,10});`).exec(answer)?.[1],
  )
  if ([max, min, limit, options].includes(undefined)) return undefined
  const enabled = Number(options) & 1
  // Nagios is paused, and its earlier settings are unknown. So assume its default, which is no load control.
  if (enabled === 1 && limit === '0') return { isPaused: true, usual: `jobs_limit=${max};enabled=0` }
  return { isPaused: false, usual: `jobs_min=${min};jobs_limit=${limit};enabled=${enabled}` }
}
