/** Each line of a configuration that keepalived reads, without its secrets. With it, a change of any keyword is found. */
export type Outline = readonly OutlineEntry[]

export type OutlineEntry = readonly [
  /** Empty for a line of a list, such as a VIP or a route. */
  keyword: string,
  /** The words after the keyword, as far as they cannot be secret. */
  shown: string,
  /** A short checksum of the other words. Empty if there are none. */
  checksum: string,
  block?: Outline,
]

/** The outline of a configuration, and whether it is complete. */
export interface DescribedOutline {
  readonly entries: Outline
  /** True if the virtual_server blocks did not fit into the description. */
  readonly lacksServers?: boolean
}
