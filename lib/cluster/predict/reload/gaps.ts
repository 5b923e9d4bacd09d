/** Lists what the prediction of a reload has not checked, or cannot check. */

import { namesOf } from '@lvs/host/data'
import { fix, orElse } from '@lvs/host/findings'
import type { Gap } from '@lvs/plugin'
import { formatPhrase, joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { adviseUpgrade, cannotPredict, checkLogAccess, makeGap, nameServices } from '../sentences.ts'
import { hasKeyword, type PendingReload } from './pending.ts'
import type { Edit } from './simulation/plan.ts'
import { isReplacedBySorry } from './simulation/services.ts'

const scriptKeyword =
  /^(?:vrrp_script|script|misc_path|MISC_CHECK|notify(?:_(?:master|backup|fault|stop|up|down)\w*)?|quorum_(?:up|down))$/

/** Returns the unknowns that could change the verdict. `only the model`: the single lines of one file are unknown. */
export function* listDoubts({
  host,
  plan,
  source: { description },
  file,
}: PendingReload): Generator<Concern> {
  const about = { host }
  if (plan.compared === 'only the model') {
    const text = 'not all changes are known, and keepalived may refuse them'
    const compare = `lvs-checks what-if --files-only ${host}=OLD.conf … --reload ${host}=NEW.conf`
    const actions = [adviseUpgrade(host), orElse(fix('Compare the files', compare))]
    yield cannotPredict(`${host} has only described the main settings`, actions, { text, about })
  }
  if (description?.loaded === 'unknown') {
    const text =
      plan.edits.length === 0
        ? `${file === undefined ? 'its files' : 'the new file'} may or may not be loaded already`
        : 'it may start from another configuration'
    const because = `the files on ${host} are newer than its keepalived, and no log shows a reload`
    yield cannotPredict(because, [checkLogAccess(host)], { text, about })
  }
}

/**
 * Returns what the prediction assumes about a reload. Unlike a doubt, a gap changes no state.
 * `whole` is only set for a file that was read on this host, and `waiting` if the new file is on the director already.
 */
export function* listGaps({ host, plan, loaded, next, waiting, source }: PendingReload): Generator<Gap> {
  const checkThere = fix(`Copy the file to ${host}, and run there`, 'check_keepalived_config -f FILE')
  const loadedInterfaces = new Set(namesOf(loaded.whole?.interfaces ?? []))
  const areHostInterfacesKnown = (source.description?.edited ?? source.description)?.interfaces !== undefined
  const newInterfaces = [...new Set(namesOf(next.whole?.interfaces ?? [])).difference(loadedInterfaces)]
  const withSorryServer = plan.services.filter(
    ({ before }) => before !== undefined && isReplacedBySorry(before),
  )
  if (withSorryServer.length > 0)
    yield makeGap(
      `the real servers of ${nameServices(withSorryServer)} on ${host}`,
      'the table only shows the sorry server, so the prediction assumes that they are down',
    )
  if (plan.compared === 'not the virtual servers')
    yield makeGap(
      `rare keywords of the virtual servers on ${host}`,
      'they do not fit into its description',
      fix('Use --files-only with a copy of the loaded file'),
    )
  // Without the list of the director's interfaces, nothing shows that it has the new ones.
  if (!areHostInterfacesKnown && newInterfaces.length > 0)
    yield makeGap(
      `whether ${host} has ${joinWords(newInterfaces, 3)}`,
      'keepalived ends if an interface is missing',
      checkThere,
    )
  if (hasNew(plan.edits, scriptKeyword))
    yield makeGap(
      `the new or changed scripts on ${host}`,
      'the prediction assumes that they succeed',
      waiting ? undefined : checkThere,
    )
  if (hasNew(plan.edits, /^virtual_r(?:oute|ule)s$/))
    yield makeGap(
      `the new virtual routes and rules on ${host}`,
      'only a MASTER installs them, so a wrong gateway shows at a failover',
    )
}

/**
 * Reports scripts that cannot run, if the edits add or change one. The agent only checks the files on its disk,
 * so this needs the new file to be there already (`waiting`).
 */
export function judgeScripts({ host, plan, waiting }: PendingReload, { problems }: Cluster): Concern[] {
  if (waiting === undefined || !hasNew(plan.edits, scriptKeyword)) return []
  return problems
    .filter(problem => problem.host === host && problem.check === 'check_keepalived_config')
    .filter(({ rule }) => hasTrait(rule, 'script cannot run'))
    .map(({ rule, text, actions }) => ({
      rule: 'file-has-mistake',
      state: 'WARNING',
      text: 'keepalived cannot run a script',
      because: formatPhrase(text),
      actions,
      about: { host },
      values: { rule },
    }))
}

/**
 * True if an edit adds or changes a line with this keyword, or a line of a list with this keyword.
 * `after` are the new lines and `within` their blocks, each as `[keyword, value, …]`. A line of a list has an empty keyword.
 */
function hasNew(edits: readonly Edit[], keyword: RegExp): boolean {
  return edits.some(
    ({ within, after }) =>
      hasKeyword(after, keyword) || (keyword.test(within.at(-1)?.[0] ?? '') && after[0]?.[0] === ''),
  )
}
