import type { NamedDirector } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { type State, statementsOf } from '@lvs/plugin'
import { override } from '@lvs/plugin/runner'
import { say } from '@lvs/plugin/text'
import { compareDirectors } from '#collect/compare-directors.ts'
import type { DirectorSource } from '#load/file/directors.ts'
import { listStates } from '#load/file/site-options.ts'
import type { Finding } from '#rules/findings.ts'

/** Lists the differences of the directors that check_keepalived_config --peer would report. */
export function listDifferences(
  directors: readonly (DirectorSource & NamedDirector)[],
  site: Site,
): Finding[] {
  const states: Map<string, State> = listStates(site, 'check_keepalived_config')
  return compareDirectors(directors, [])
    .flatMap(({ host, peer, finding }) =>
      statementsOf(override(finding, states)).map(each => ({
        ...each,
        text: say`${host} compared with ${peer}: ${each.text}`,
      })),
    )
    .filter(({ state }) => state !== 'OK')
}
