/** Time zones, as logs and e-mails write them. Intl cannot parse their abbreviations. */

/** The offsets of time zones, in minutes east of UTC. Some names have several meanings. */
export const zones: Readonly<Record<string, readonly number[]>> = {
  ...{ Z: [0], UTC: [0], GMT: [0], WET: [0], WEST: [60], BST: [60], CET: [60], CEST: [120], EET: [120] },
  ...{ EEST: [180], MSK: [180], WAT: [60], CAT: [120], SAST: [120], EAT: [180], IDT: [180], PKT: [300] },
  ...{ IST: [330, 120, 60], WIB: [420], HKT: [480], AWST: [480], JST: [540], KST: [540], ACST: [570] },
  ...{ ACDT: [630], AEST: [600], AEDT: [660], NZST: [720], NZDT: [780], HST: [-600], AKST: [-540] },
  ...{ AKDT: [-480], PST: [-480, 480], PDT: [-420], MST: [-420], MDT: [-360], CST: [-360, 480], CDT: [-300] },
  ...{ EST: [-300], EDT: [-240], AST: [-240], ADT: [-180] },
}

/**
 * Returns the offsets in minutes that a zone such as `CET` or `+08:00` may mean; none for an unknown name.
 * @param local the offsets of this host. If a name has one of them, it has no other meaning.
 */
export function readZone(zone: string, local: readonly number[]): readonly number[] {
  const [, sign, hours, minutes = 0] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? []
  if (sign !== undefined) return [(sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes))]
  const meanings: readonly number[] = zones[zone] ?? []
  const here: number[] = meanings.filter(meaning => local.includes(meaning))
  return here.length > 0 ? here : meanings
}
