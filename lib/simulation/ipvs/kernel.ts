/** What IPVS on a director knows, apart from its table. */
export interface Kernel {
  readonly settings: Readonly<Record<string, number>>
}
