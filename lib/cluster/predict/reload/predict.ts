/** What does loading these files do? */

import { joinWords, withVerb } from '../../../core/text.ts'
import type { Context } from '../../agent/run-check.ts'
import type { Asking } from '../../look/agents.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import { type Prediction, sortConcerns } from '../prediction.ts'
import { confirmArrival, hasArrived } from './arrival.ts'
import { runHealthChecks } from './health.ts'
import { reportFatal } from './judge-file.ts'
import { judgeLaterFailures } from './later.ts'
import { findDetour, listSteps, rankOrders, rate, type Sequence } from './order.ts'
import { type Obscure, type Request, readPending } from './pending.ts'
import type { Reload } from './step.ts'

/**
 * One prediction for each request: first the files that have arrived, then the others in their best order.
 * @throws Refusal if a file cannot be read
 */
export async function predictReload(
  cluster: Cluster,
  requests: readonly Request[],
  context: Pick<Context, 'probes' | 'deadline'> & { readonly asking?: Asking | undefined },
): Promise<Prediction[]> {
  const read = await Promise.all(requests.map(each => readPending(each, cluster, context)))
  const obscure = read.filter(each => 'concern' in each)
  const { arrived = [], open = [] } = Object.groupBy(
    read.filter(each => 'plan' in each),
    each => (hasArrived(each, cluster) ? 'arrived' : 'open'),
  )
  const reloads = await Promise.all(
    open.map(async each => ({ ...each, health: await runHealthChecks(each, cluster, context.asking) })),
  )
  const others = cluster.directors.flatMap(({ name }) =>
    requests.some(({ host }) => host === name) ? [] : name,
  )
  return [
    ...obscure.map(reportObscure),
    ...arrived.map(each => confirmArrival(each, cluster)),
    ...predictSequence(reloads, cluster, others),
  ]
}

/** A fatal mistake is fatal whatever is loaded. */
function reportObscure({ host, concern, next }: Obscure): Prediction {
  const fatal = (next?.mistakes ?? []).flatMap(each =>
    each.isFatal && next ? reportFatal(each, host, next) : [],
  )
  return {
    question: { kind: 'reload', host },
    condition: `you reload ${host}`,
    outcome: 'the result is unknown',
    concerns: [...fatal, concern],
    vips: [],
    services: [],
    unseen: [],
  }
}

/** @param others the directors that keep their files */
function predictSequence(
  reloads: readonly Reload[],
  cluster: Cluster,
  others: readonly string[],
): Prediction[] {
  const orders = rankOrders(reloads, cluster)
  const [best] = orders
  const last = best?.played.at(-1)
  if (best === undefined || last === undefined) return []
  const detour = findDetour(best, cluster)
  const isUsable = ['OK', 'WARNING'].includes(rate(best))
  const isLoaded = best.played.every(({ changes = [] }) =>
    changes.every(({ effect }) => effect !== 'refused'),
  )
  const isCorrect = best.played.every(({ concerns }) =>
    concerns.every(({ rule }) => rule !== 'file-has-mistake'),
  )
  const end = detour?.last ?? (isUsable && isLoaded ? last : undefined)
  const later = end === undefined ? [] : judgeLaterFailures(cluster, end.after, others.length > 0)
  const isMismatch = later.length > 0 || last.concerns.some(({ rule }) => rule === 'vip-would-split')
  const addAll = others.map(each => `--reload ${each}=FILE`).join(' ')
  const notes = [
    ...describeOrder(orders, detour !== undefined),
    ...(isMismatch && others.length > 0
      ? [`${withVerb(others, 'keeps its', 'keep their')} file. To change all directors, add ${addAll}`]
      : []),
  ]
  const advise = (each: Problem) =>
    detour && each.rule === 'vip-would-split'
      ? { ...each, actions: [detour.action], location: undefined }
      : each
  return best.played.map(played => {
    const { after: _, ...prediction } = played
    const isLast = played === last
    return {
      ...prediction,
      concerns: sortConcerns([...played.concerns.map(advise), ...(isLast ? later : [])]).map(each =>
        placeHere(each, reloads),
      ),
      notes: [...(played.notes ?? []), ...(isLast ? notes : [])],
      steps: !isLast
        ? undefined
        : (detour?.steps ?? (isUsable && isLoaded && isCorrect ? listSteps(best, cluster) : undefined)),
    }
  })
}

function describeOrder([best, ...rest]: readonly Sequence[], hasDetour: boolean): string[] {
  const worst = rest.at(-1)
  if (best === undefined || worst === undefined || rate(best) === 'UNKNOWN') return []
  if (rate(best) === 'CRITICAL')
    return [
      hasDetour ? 'no order of reloads is safe, so take these steps instead' : 'no order of reloads is safe',
    ]
  const name = ({ reloads }: Sequence) => reloads[0]?.host
  const known = new Set(best.played.flatMap(({ concerns }) => concerns.map(({ rule }) => rule)))
  const harm =
    rate(worst) === rate(best)
      ? undefined
      : worst.played
          .flatMap(({ concerns }) => concerns)
          .find(({ rule, state }) => state !== 'OK' && !known.has(rule))
  const order = joinWords(best.reloads.slice(1).map(({ host }) => host))
  return [
    `reload ${name(best)} first, then ${order}${harm === undefined ? '' : `. If you begin with ${name(worst)}, ${harm.text}`}`,
  ]
}

/** Other parts of a prediction take each line for one on its director. */
function placeHere(concern: Problem, reloads: readonly Reload[]): Problem {
  const { location } = concern
  const own = reloads.find(({ host, next }) => next.whole !== undefined && location?.startsWith(`${host}:`))
  const rest = location?.slice(`${own?.host}:`.length) ?? ''
  const files = own?.next.model.instances.map(({ mark }) => mark.file) ?? []
  return own !== undefined && [own.file, ...files].some(file => rest.startsWith(`${file}:`))
    ? { ...concern, location: rest }
    : concern
}
