import type { StateDirectory } from './store.ts'

/** The state directory on the disk. Most services only read one private file, so each module is loaded when it is needed. */
export const diskStateDirectory: StateDirectory = {
  async read(name, limit, area) {
    if (area === 'common') return (await import('./store-common.ts')).readCommon(name, limit)
    const { readStored, listOwnLocations } = await import('./store.ts')
    return readStored(name, limit, listOwnLocations(area))
  },
  async write(name, text, area) {
    if (area === 'common') return (await import('./store-common.ts')).writeCommon(name, text)
    const { writeOutside, writeStored } = await import('./store-write.ts')
    return area === 'outside' ? writeOutside(name, text) : writeStored(name, text)
  },
  async list(prefix, onFailure) {
    const { listStored, listOwnLocations } = await import('./store.ts')
    return listStored(prefix, listOwnLocations(), onFailure)
  },
  async remove(name, area) {
    const { listOwnLocations } = await import('./store.ts')
    return (await import('./store-write.ts')).removeStored(name, listOwnLocations(area))
  },
}
