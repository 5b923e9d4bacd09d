/** The verdicts on a tree. The check of one director and the model of the whole cluster share them. */

import { joinWords, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import type { Balancer } from '#balancers/balancer.ts'
import { describeDefect } from '#balancers/defect.ts'
import {
  hasServer,
  isPaused,
  isUsable,
  listLeaders,
  listServing,
  type Pool,
  type Server,
  type Tree,
} from '#balancers/tree.ts'
import { elsewhere, fix, inspect, orElse } from '#core/action.ts'
import type { About } from '#core/finding.ts'
import { groupAlike } from '#core/group-alike.ts'
import { thisHost } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { report } from '../rules.ts'
import { type Circumstances, isHeld } from './circumstances.ts'
import { judgeEmpty } from './empty-pools.ts'
import {
  adviseOnDefect,
  askDatabase,
  describeAbout,
  describeAddresses,
  describeReason,
  listNames,
  nameServices,
} from './words.ts'

/** `empty` has the findings about pools without a server. */
export function judgePools(
  tree: Tree,
  balancer: Balancer,
  circumstances: Circumstances,
): Record<'empty' | 'others', Finding[]> {
  const { empty = [], working = [] } = Object.groupBy(tree.pools, each =>
    hasServer(each) === 'no' ? 'empty' : 'working',
  )
  return {
    empty: judgeEmpty(empty, tree, circumstances),
    others: [
      ...judgeLeaders(working, balancer, circumstances),
      ...judgeDown(working, balancer, circumstances),
    ],
  }
}

function judgeDown(pools: readonly Pool[], balancer: Balancer, circumstances: Circumstances): Finding[] {
  const down = pools.flatMap(pool =>
    pool.servers.flatMap(server => (server.alive === 'no' && !isPaused(server) ? { pool, server } : [])),
  )
  // Each pool may have its own reason for the same server.
  const byName = Map.groupBy(down, ({ server }) => server.name)
  return groupAlike(down, ({ server }) => JSON.stringify(server.defect)).map(same => {
    const own: Pool[] = [...new Set(same.map(({ pool }) => pool))]
    const servers: Server[] = same.map(({ server }) => server)
    const names: string[] = listNames(servers)
    const first: Server = same[0].server
    const hasClients: boolean = isHeld(own, circumstances)
    const getsClients: boolean = servers.some(
      ({ isUnchecked, isBackup, whyUnused }) => isUnchecked && !isBackup && whyUnused !== 'other role',
    )
    const kind: string = `${servers.every(({ isBackup }) => isBackup) ? 'the backup' : balancer.noun}${plural(names.length, '', 's')}`
    const address: string =
      names.length > 1 || first.name === first.address ? '' : ` (${describeAddresses(servers)})`
    const subject: string = `${kind} ${joinWords(names, 3)}${address} ${plural(names.length, 'is', 'are')}`
    const lacksCheck: boolean = getsClients && first.defect?.kind !== 'unchecked port'
    const still: string = lacksCheck
      ? `Without a health check, ${plural(names.length, 'it still gets', 'they still get')}`
      : plural(names.length, 'It still gets', 'They still get')
    const rest: string = getsClients
      ? `. ${still} clients`
      : describeRest(new Set(names.flatMap(name => byName.get(name) ?? []).map(({ pool }) => pool)))
    const sharesHost: boolean = names.length > 1 && servers.every(({ host }) => host === first.host)
    const seeSteps = inspect(
      'If that is planned, see the steps',
      `lvs-checks what-if --stop ${quoteWord((sharesHost && first.host) || first.name)}`,
    )
    return report(
      'back-end-down',
      say`${subject} down on ${thisHost}: ${describeReason(servers)}${hasClients ? rest : ''}`,
      {
        about: describeAbout(own, servers),
        ...(getsClients && { variant: 'gets-clients', clients: hasClients ? 'some fail' : undefined }),
        values: {
          role: 'proxy',
          cause: first.defect && describeDefect(first.defect),
          defect: first.defect?.kind,
          seconds: first.seconds,
          isHeld: hasClients,
        },
        actions: [
          adviseOnDefect(first, servers, pools),
          lacksCheck && balancer.addHealthCheck
            ? fix(`${balancer.addHealthCheck(joinWords(names, 3))} on all directors`)
            : orElse(elsewhere(seeSteps)),
        ],
      },
    )
  })
}

/** `. app1 serves all clients` */
function describeRest(pools: ReadonlySet<Pool>): string {
  const [[left = []] = [], ...others] = groupAlike(
    [...pools].map(each => listServing(each)),
    each => listNames(each).join(),
  )
  if (others.length > 0 || left.length === 0 || !left.every(isUsable)) return ''
  if (left[0]?.isBackup)
    return `. Clients go to the ${plural(left.length, 'backup', 'backups')} ${joinWords(listNames(left), 3)}`
  return `. ${withVerb(listNames(left), 'serves', 'serve', 2)} all clients`
}

/** Writes that go to several leaders are lost, or contradict each other. */
export function judgeLeaders(
  pools: readonly Pool[],
  { name }: Balancer,
  circumstances: Circumstances,
): Finding[] {
  const split: Pool[] = pools.filter(
    each => new Set(listLeaders(each).map(({ address }) => address)).size > 1,
  )
  return groupAlike(split, each => listNames(listLeaders(each)).join()).map(same => {
    const leaders: Server[] = listLeaders(same[0])
    const about: About = describeAbout(same, leaders)
    const hasClients: boolean = isHeld(same, circumstances)
    const isSpread: boolean = leaders.filter(({ inUse }) => inUse === 'yes').length > 1
    const effect: string = isSpread
      ? `, so ${name} spreads the writes to ${joinWords(nameServices(about), 2)} over them`
      : ', but only one gets the writes'
    const text = say`${joinWords(listNames(leaders), 3)} pass the health check for the leader on ${thisHost}${effect}`
    return report('several-leaders', text, {
      about,
      case: hasClients && isSpread ? undefined : 'on a standby, or if the others are backups',
      clients: hasClients && isSpread ? undefined : 'nothing yet',
      values: { role: 'proxy', isHeld: hasClients },
      actions: [
        askDatabase,
        elsewhere(
          fix(
            'Stop each other one, or make it a follower. This cuts off its clients. Then compare their data',
          ),
        ),
      ],
    })
  })
}
