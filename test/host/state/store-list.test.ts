import { readdirSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { clusterFiles, listKeys } from '../../../lib/cluster/wire/stored-files.ts'
import { diskStateDirectory } from '../../../lib/host/state/on-disk.ts'
import type { StateFileProbes } from '../../../lib/host/state/stored-file.ts'
import { makeDirectory } from '../../support/temporary.ts'

// No file mode stops root from listing a folder.
vi.mock('node:fs', { spy: true })

test('a directory that cannot be listed is a gap, but a missing one is not', async () => {
  using folder = makeDirectory()
  process.env.LVS_CHECKS_CACHE = folder.path
  const gaps: string[] = []
  const probes: StateFileProbes = { store: diskStateDirectory, noteGap: gap => gaps.push(gap.reason) }
  await listKeys(clusterFiles.history, '', probes)
  await diskStateDirectory.write('history.a', 'text')
  vi.mocked(readdirSync).mockImplementationOnce(() => {
    throw Object.assign(new Error(), { code: 'EIO' })
  })
  await listKeys(clusterFiles.history, '', probes)
  expect(gaps).toEqual([expect.stringMatching(/^cannot list .*: input.output error$/)])
})
