/** `@lvs/host/data` has what all other subjects build on: lists, JSON, schemas, checksums and limits. */

export { decodeBytes } from '../data/bytes.ts'
export { checksum, checksumOfSecret } from '../data/checksum.ts'
export { countColumns } from '../data/columns.ts'
export { describeAge, describeDays, describeDaysLeft } from '../data/days.ts'
export { groupAlike, type NonEmpty } from '../data/group-alike.ts'
export { type Fields, isObject, objectsIn, parseJson, parseObjects, textIn, textsIn } from '../data/json.ts'
export { findOutputLimit, limits, outputLimits } from '../data/limits.ts'
export {
  findMax,
  findNamed,
  hasNamed,
  keysOf,
  namesOf,
  orderBy,
  undefinedIfEmpty,
  uniqueBy,
} from '../data/lists.ts'
export type { LineMark } from '../data/mark.ts'
export { getOwn } from '../data/own-property.ts'
export { itemsOfLists, list, type TypeOf } from '../data/schema.ts'
export { omission, type Setting, type SettingKind, settingKinds, withChecksum } from '../data/setting.ts'
export { readZone } from '../data/time-zones.ts'
