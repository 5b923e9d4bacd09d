import { type DistributionFamily, families, systems } from '../systems.ts'

/** Parses /etc/os-release for the family of the distribution. ID counts first, then the closest relative in ID_LIKE. */
export function parseFamily(text: string): DistributionFamily | undefined {
  const ids: readonly string[] = ['ID', 'ID_LIKE'].flatMap(
    name =>
      new RegExp(`^${name}=(.*)`, 'm')
        .exec(text)?.[1]
        ?.toLowerCase()
        .match(/[\w.-]+/g) ?? [],
  )
  return ids.flatMap(id => families.filter(family => systems[family].ids.includes(id)))[0]
}
