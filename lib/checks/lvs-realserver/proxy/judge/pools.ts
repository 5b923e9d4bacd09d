/** The verdicts on a tree. The check of one director and the model of the whole cluster share them. */

import type { Balancer } from '../../../../balancers/balancer.ts'
import { describeDefect } from '../../../../balancers/defect.ts'
import {
  hasServer,
  isPaused,
  isUsable,
  listLeaders,
  listServing,
  nameWebsites,
  type Pool,
  type Server,
  summarizeServer,
  type Tree,
} from '../../../../balancers/tree.ts'
import { type Action, elsewhere, fix, look, orElse } from '../../../../core/action.ts'
import type { About, Finding } from '../../../../core/finding.ts'
import { groupAlike, type NonEmpty } from '../../../../core/group-alike.ts'
import { say, thisHost } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords, plural, withVerb } from '../../../../core/text.ts'
import { type PoolValues, report } from '../rules.ts'
import { adviseOnDefect, describeAbout, describeReason, listNames, nameServices } from './words.ts'

/** What a tree does not show. One director only knows `held`. */
export interface Circumstances {
  /** The services whose clients this director has. */
  readonly held: ReadonlySet<string>
  /** The pools that the site file calls unused, and those that earlier looks have seen in use. */
  readonly unused?: ReadonlySet<string>
  readonly used?: ReadonlySet<string>
  /** The director with the clients lacks this pool too, so a failover would change nothing. */
  readonly isLostEverywhere?: (pool: Pool) => boolean
  /** A downtime excuses its clients. */
  readonly isPlanned?: (pool: Pool) => boolean
  /** A request through the VIP may reach it. */
  readonly mayBeAsked?: (pool: Pool) => boolean
}

/** `empty` has the findings about pools without a server. */
export function judgePools(
  tree: Tree,
  balancer: Balancer,
  circumstances: Circumstances,
): Record<'empty' | 'others', Finding[]> {
  const { empty = [], working = [] } = Object.groupBy(tree.pools, each =>
    hasServer(each) === 'no' ? 'empty' : 'working',
  )
  const judgeEmpty = indexEmpty(tree, circumstances)
  const identify = (pool: Pool): string =>
    `${listNames(pool.servers)} ${findUse(pool, true, circumstances)} ${circumstances.isPlanned?.(pool)}`
  return {
    empty: groupAlike(empty, identify).flatMap(judgeEmpty),
    others: [
      ...judgeLeaders(working, balancer, circumstances),
      ...judgeDown(working, balancer, circumstances),
    ],
  }
}

function isHeld(pools: readonly Pool[], { held }: Circumstances): boolean {
  return pools.some(({ services }) => services.some(key => held.has(key)))
}

function judgeDown(pools: readonly Pool[], balancer: Balancer, circumstances: Circumstances): Finding[] {
  const down = pools.flatMap(pool =>
    pool.servers.flatMap(server => (server.alive === 'no' && !isPaused(server) ? { pool, server } : [])),
  )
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
    const address: string = names.length > 1 || first.name === first.address ? '' : ` (${first.address})`
    const subject: string = `${kind} ${joinWords(names, 3)}${address} ${plural(names.length, 'is', 'are')}`
    const rest: string = getsClients
      ? `. Without a health check, ${plural(names.length, 'it still gets', 'they still get')} clients`
      : describeRest(own)
    const seeSteps = look(
      'If that is planned, see the steps',
      `lvs-checks what-if --stop ${quoteWord(first.name)}`,
    )
    return report(
      'back-end-down',
      say`${subject} down on ${thisHost}: ${describeReason(servers)}${hasClients ? rest : ''}`,
      {
        about: describeAbout(own, servers),
        ...(getsClients && { variant: 'gets-clients', clients: hasClients ? 'some fail' : undefined }),
        values: { role: 'proxy', ...valuesOf(first), seconds: first.seconds, isHeld: hasClients },
        actions: [
          adviseOnDefect(first, servers, pools),
          getsClients && balancer.addHealthCheck
            ? fix(`${balancer.addHealthCheck(joinWords(names, 3))} on all directors`)
            : orElse(elsewhere(seeSteps)),
        ],
      },
    )
  })
}

function valuesOf({ defect }: Server): Pick<PoolValues, 'cause' | 'defect'> {
  return { cause: defect && describeDefect(defect), defect: defect?.kind }
}

/** `. app1 serves all clients` */
function describeRest(pools: readonly Pool[]): string {
  const [[left = []] = [], ...others] = groupAlike(
    pools.map(each => listServing(each)),
    each => listNames(each).join(),
  )
  if (others.length > 0 || left.length === 0 || !left.every(isUsable)) return ''
  if (left[0]?.isBackup)
    return `. Clients go to the ${plural(left.length, 'backup', 'backups')} ${joinWords(listNames(left), 3)}`
  return `. ${withVerb(listNames(left), 'serves', 'serve', 2)} all clients`
}

const askDatabase: Action = elsewhere(look('Ask the database which host is its leader'))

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
    const text = say`${joinWords(listNames(leaders), 3)} pass the health check for the leader on ${thisHost}, so ${name} spreads the writes to ${joinWords(nameServices(about), 2)} over them`
    return report('several-leaders', text, {
      about,
      case: hasClients ? undefined : 'on a standby',
      clients: hasClients ? undefined : 'nothing yet',
      values: { role: 'proxy', isHeld: hasClients },
      actions: [
        askDatabase,
        elsewhere(fix('Stop each other one, or make it a follower. Then compare their data')),
      ],
    })
  })
}

/**
 * `declared`: the site file calls it unused, and it has had no client. `unproven`: nothing shows that it ever had a server or a client.
 * @param isWhole its services have no other pool. Without counters, that is enough to expect clients
 */
function findUse(
  pool: Pool,
  isWhole: boolean,
  { unused, used }: Circumstances,
): 'used' | 'unproven' | 'declared' {
  const { name, hadServer, hadClient } = pool
  if (unused?.has(name)) return hadClient ? 'unproven' : 'declared'
  return hadServer || hadClient || used?.has(name) || (isWhole && hadServer === undefined)
    ? 'used'
    : 'unproven'
}

/** Returns the judge for empty pools with the same servers. */
function indexEmpty(
  { websites, pools }: Tree,
  circumstances: Circumstances,
): (same: NonEmpty<Pool>) => Finding | [] {
  const targets = new Map<string, Set<string | undefined>>()
  for (const { services, routes } of websites)
    for (const key of services)
      for (const { pool } of routes) targets.getOrInsertComputed(key, () => new Set()).add(pool)
  return same => {
    const [first] = same
    const { servers } = first
    const about: About = describeAbout(same, servers)
    const { services = [] } = about
    const names: string[] = same.map(({ name }) => name)
    const isOnly: boolean = services.every(key => targets.get(key)?.isSubsetOf(new Set(names)) ?? true)
    const use = findUse(first, isOnly, circumstances)
    if (use === 'declared' || (use === 'unproven' && servers.every(isPaused) && !isOnly)) return []
    const hasClients: boolean = isHeld(same, circumstances)
    const isOutage: boolean = hasClients && use === 'used' && !same.some(({ hasDetour }) => hasDetour)
    const isFelt: boolean = isOutage && !circumstances.isPlanned?.(first)
    const named: string[] = nameWebsites(websites, new Set(names))
    const ofPool: string = `the ${plural(same.length, 'pool', 'pools')} ${joinWords(names, 2)} of ${joinWords(named.length > 0 ? named : nameServices(about), 2)}`
    const subject: string =
      named.length > 0 && use === 'used'
        ? withVerb(named, 'has', 'have', 2)
        : isOnly
          ? withVerb(nameServices(about), 'has', 'have', 2)
          : `${ofPool} ${plural(same.length, 'has', 'have')}`
    const doubt: string =
      use === 'used'
        ? ''
        : circumstances.unused?.has(first.name)
          ? '. The site file calls it unused, but it has had clients'
          : '. Nothing shows that it is in use'
    const dead: Server | undefined = servers.find(each => each.alive === 'no' && !isPaused(each))
    const isLostHere: boolean = !hasClients && !same.every(each => circumstances.isLostEverywhere?.(each))
    return report(
      'no-back-end',
      say`${subject} no back end on ${thisHost}: ${describeEmpty(servers)}${doubt}`,
      {
        about: { ...about, ...(use === 'used' && { websites: named }), ...(!isOnly && { pools: names }) },
        variant:
          circumstances.mayBeAsked === undefined || same.some(circumstances.mayBeAsked)
            ? undefined
            : 'unasked',
        case: isOutage ? undefined : 'on a standby, or if no client may use the pool',
        clients: !isFelt ? 'nothing yet' : isOnly ? 'all fail' : 'some fail',
        values: {
          role: isLostHere ? 'standby' : 'proxy',
          cause: servers
            .map(each => valuesOf(each).cause ?? summarizeServer(each))
            .join()
            .slice(0, 500),
          defect: dead?.defect?.kind,
          summary:
            use === 'used'
              ? joinWords(
                  [...new Set(servers.map(each => valuesOf(each).cause ?? summarizeServer(each)))],
                  2,
                ).slice(0, 500)
              : undefined,
          pool: first.name,
          isHeld: hasClients,
        },
        actions: [
          dead !== undefined
            ? adviseOnDefect(
                dead,
                same.flatMap(pool => pool.servers),
                pools,
              )
            : servers.some(({ whyUnused }) => whyUnused === 'other role')
              ? askDatabase
              : fix(`End the maintenance of a back end of ${first.name}, or give it a weight`),
          ...(use === 'unproven' && !circumstances.unused?.has(first.name)
            ? [
                orElse(
                  elsewhere(
                    fix(
                      `If nobody uses it, write into the site file: unused-pools: [${JSON.stringify(first.name)}]`,
                    ),
                  ),
                ),
              ]
            : []),
        ],
      },
    )
  }
}

/** `app1 is down (connection refused), and app2 is in maintenance` */
function describeEmpty(servers: readonly Server[]): string {
  const reasons = groupAlike(servers, each => `${summarizeServer(each)} ${JSON.stringify(each.defect)}`).map(
    own => {
      const names: string[] = listNames(own)
      const state = summarizeServer(own[0])
      if (state === 'standby')
        return `${withVerb(names, 'answers', 'answer', 3)}, but not in the role that the health check asks for`
      const words = {
        down: `down (${describeReason(own)})`,
        draining: 'draining',
        maintenance: 'in maintenance',
      }
      return `${withVerb(names, 'is', 'are', 3)} ${state === 'up' || state === 'unknown' ? 'a backup that gets no clients' : words[state]}`
    },
  )
  return reasons.slice(0, 2).join(', and ') || 'its pool is empty'
}
