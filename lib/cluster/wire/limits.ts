/**
 * Size limits that several modules of the cluster code share. docs/reference/limits.md states them, and a test compares the
 * values.
 */
export const clusterLimits = {
  /** Bytes of the results of an agent, before compression. */
  unpackedAnswer: 2_000_000,
  /** Per cluster: `visits` limits the test requests to websites, and `occurrences` the occurrences of each kind. */
  visits: 10_000,
  occurrences: 1_000,
  /** Characters that a service hands over to another node of Icinga 2. */
  handover: 16_000,
  /** The number of services, and of servers, that a saved alarm names. */
  partsOfAlarm: 50,
  /** The number of settings from one source. `unpackedSettings` is their size in bytes. */
  settings: 50_000,
  unpackedSettings: 4_000_000,
  /** The number of settings that one snapshot unpacks. */
  settingsOfSnapshot: 250_000,
  /** The network interfaces whose sysctls are read. Each has more than a hundred. */
  linksWithSysctls: 16,
  comparedRoutes: 5_000,
  /** The journal of the changes of one host: its days, and its entries for a director and for a real server. */
  journalDays: 30,
  changesOfDirector: 3_000,
  changesOfServer: 300,
  /** The addresses in the tracked scripts of one director. */
  testedAddresses: 50,
} as const
