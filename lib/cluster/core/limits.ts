/** Limits that several files of the cluster need. docs/reference/limits.md states them, and a test compares the values. */
export const clusterLimits = {
  /** Bytes of the results of an agent, before compression. */
  unpackedAnswer: 2_000_000,
  /** Of one cluster: the requests to websites, and the occurrences of each kind. */
  visits: 10_000,
  sightings: 1_000,
  /** Characters that a service hands over to another node of Icinga 2. */
  handover: 16_000,
  /** The services and the servers that a stored alarm names. */
  partsOfAlarm: 50,
  /** The settings from one source, and their bytes. */
  settings: 50_000,
  unpackedSettings: 4_000_000,
  /** Those that one look unpacks. */
  settingsOfLook: 250_000,
  /** Each has more than a hundred sysctls. */
  linksWithSysctls: 16,
  comparedRoutes: 5_000,
  /** The journal of the changes of one host. */
  journalDays: 30,
  changesOfDirector: 3_000,
  changesOfServer: 300,
} as const
