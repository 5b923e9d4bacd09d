import type { DescribedModel } from '@lvs/host/keepalived-conf'
import type { Failure } from '@lvs/host/probes'
import type { DirectorInput, NamedDirector } from '@lvs/objects/plan'
import type { SiteDirector } from '@lvs/objects/site'
import type { Description } from '#wire/description/description.ts'

/** A director, with all that a run knows about its keepalived.conf. */
export interface DirectorSource extends DirectorInput {
  readonly description?: Description
  /** The age of the description in seconds, if it is from an earlier run. */
  readonly age?: number
  /** Set with `age` if the director may still respond. */
  readonly isAwaited?: true
  /** The director has just sent this model, or has shown that keepalived still uses it. */
  readonly isCurrent?: true
  /** The model of its files, if keepalived still uses an earlier one. */
  readonly next?: DescribedModel
  /** Why the director has not described itself. */
  readonly silence?: Failure
}

export type ConfiguredDirector = DirectorSource & NamedDirector

const emptyModel: DescribedModel = {
  global: { version: '' },
  instances: [],
  syncGroups: [],
  virtualServers: [],
}

export function undescribed(given: SiteDirector): DirectorSource {
  return { given, model: emptyModel }
}
