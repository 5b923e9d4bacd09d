/** Ports, and the places where their requests are recorded, such as logs or pools. */
export interface PortGroup {
  readonly keys: readonly string[]
  readonly records: ReadonlySet<string>
}

/** Merges the groups that share a record, because their traffic cannot be separated. */
export function joinPortGroups(all: readonly PortGroup[]): PortGroup[] {
  return all.reduce((groups: PortGroup[], next) => {
    const { apart = [], same = [] } = Object.groupBy(groups, ({ records }) =>
      records.isDisjointFrom(next.records) ? 'apart' : 'same',
    )
    const parts: PortGroup[] = [...same, next]
    return apart.concat({
      keys: parts.flatMap(({ keys }) => keys),
      records: new Set(parts.flatMap(({ records }) => [...records])),
    })
  }, [])
}
