/** Writes the description that a director sends to the monitoring host: its configuration and its mistakes, without secrets. */
import { toModel } from '@lvs/host/ipvs'
import { type KnownFiles, type OtherServer, readFiles } from '@lvs/host/keepalived-conf'
import { type Outcome, success } from '@lvs/host/probes'
import type { OwnDescription } from '#wire/description/description.ts'
import { makeOutline } from '#wire/description/make-outline.ts'
import { withoutSecrets } from '#wire/description/without-secrets.ts'
import { writeDescription } from '#wire/description/write.ts'
import { listMistakes } from './mistakes.ts'

/** The input for the description of this director. The files contain secrets. */
export interface DescriptionInput extends Omit<OwnDescription, 'model' | 'mistakes' | 'lines'> {
  /** Absent without keepalived. */
  readonly files?: KnownFiles
  readonly otherServers?: readonly OtherServer[] | undefined
}

/** Serializes the description. The result must depend only on the argument, because `reuseDescription` caches it. */
export function writeSelf(self: Outcome<DescriptionInput>): string {
  if (!self.ok) return writeDescription(self)
  const { files, otherServers, ...host } = self.value
  if (files === undefined)
    return writeDescription(success({ ...host, model: { ...toModel([]), otherServers } }))
  return writeDescription(
    success({
      ...host,
      model: withoutSecrets({ ...files.read.model, otherServers }),
      mistakes: listMistakes(readFiles(files), host.interfaces, false),
      lines: makeOutline(files.read.parsed.trees),
    }),
  )
}
