/** A service of systemd that does not run, although it is not a job that ends by itself. */
export interface IdleUnit {
  readonly unit: string
  /**
   * Why the unit does not run. `restarting`: it has failed, and systemd will try again.
   * `disabled` and `not started`: it has not run since the boot.
   */
  readonly state: 'failed' | 'restarting' | 'stopped' | 'masked' | 'disabled' | 'not started'
  /** Seconds from the boot to its end. */
  readonly ended?: number
  readonly command: string
  /** The unit is disabled, so it does not start at boot. */
  readonly isDisabled?: true
}

export const unitProperties: readonly string[] = [
  ...['Id', 'Type', 'LoadState', 'ActiveState', 'SubState', 'UnitFileState', 'TriggeredBy'],
  ...['ExecStart', 'InactiveEnterTimestampMonotonic'],
]

/** Parses the idle services in the output of `systemctl show` with `unitProperties`. */
export function parseIdleUnits(text: string): IdleUnit[] {
  const units = text.split('\n\n').flatMap((block): IdleUnit[] => {
    const pairs = block.split('\n').map(line => /^(\w+)=(.*)$/.exec(line)?.slice(1) ?? [])
    const get = (name: string) => pairs.find(([key]) => key === name)?.[1] ?? ''
    const [unit, ended] = [get('Id'), Number(get('InactiveEnterTimestampMonotonic')) / 1e6]
    const hasRun = Number.isFinite(ended) && ended > 0
    const state = findState(get, hasRun)
    if (state === undefined || !/^\w[\w:.@\\-]{0,200}\.service$/.test(unit)) return []
    const [, command = ''] = /argv\[\]=([^;]*)/.exec(get('ExecStart')) ?? []
    const isDisabled: boolean = get('UnitFileState') === 'disabled'
    return [
      { unit, state, ...(hasRun && { ended }), ...(isDisabled && { isDisabled }), command: command.trim() },
    ]
  })
  return [...new Map(units.map(unit => [unit.unit, unit])).values()]
}

function findState(get: (property: string) => string, hasRun: boolean): IdleUnit['state'] | undefined {
  if (get('Type') === 'oneshot' || !['loaded', 'masked'].includes(get('LoadState'))) return undefined
  if (get('SubState') === 'auto-restart') return 'restarting'
  if (get('ActiveState') === 'failed') return 'failed'
  // A socket or a timer starts such a unit when it is needed.
  if (get('ActiveState') !== 'inactive' || get('TriggeredBy') !== '') return undefined
  if (get('LoadState') === 'masked') return 'masked'
  if (hasRun) return 'stopped'
  return get('UnitFileState') === 'disabled' ? 'disabled' : 'not started'
}
