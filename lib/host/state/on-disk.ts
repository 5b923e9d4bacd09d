import type { StateDirectory } from './state-directory.ts'

/** The state directory on the disk. Most services only read one private file, so each module is loaded when it is needed. */
export const diskStateDirectory: StateDirectory = {
  async read(name, limit, area) {
    if (area === 'common') return (await import('./common.ts')).readCommon(name, limit)
    const { readStored, listOwnLocations } = await import('./state-directory.ts')
    return readStored(name, limit, listOwnLocations(area))
  },
  async write(name, text, area) {
    if (area === 'common') return (await import('./common.ts')).writeCommon(name, text)
    const { writeOutside, writeStored } = await import('./write.ts')
    return area === 'outside' ? writeOutside(name, text) : writeStored(name, text)
  },
  async list(prefix, onFailure) {
    const { listStored, listOwnLocations } = await import('./state-directory.ts')
    return listStored(prefix, listOwnLocations(), onFailure)
  },
  async remove(name, area) {
    const { listOwnLocations } = await import('./state-directory.ts')
    return (await import('./write.ts')).removeStored(name, listOwnLocations(area))
  },
}
