/** `@lvs/host/state` saves and loads the files of the state directory. */

export { type Json, moveKey, toFormat2 } from '../state/migrate/json.ts'
export { findOwnId, type ListedFile, type StateDirectory } from '../state/state-directory.ts'
export {
  hasShape,
  makeReadOnly,
  nameFile,
  openStored,
  type Parser,
  type StateFileProbes,
  StoredFile,
} from '../state/stored-file.ts'
export { type Shape, type StateFileDeclaration, storedFiles } from '../state/stored-files.ts'
