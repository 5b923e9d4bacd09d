/**
 * Evaluates the backend pools of HAProxy or nginx.
 * The check of one director and the model of the whole cluster share this code.
 */

import {
  type Balancer,
  describeDefect,
  hasDetour,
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
} from '@lvs/balancers/pools'
import { groupAlike, type NonEmpty } from '@lvs/host/data'
import {
  type Action,
  elsewhere,
  fix,
  inspect,
  orElse,
  type ProblemSubjects,
  thisHost,
} from '@lvs/host/findings'
import { joinWords, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Finding } from '#findings.ts'
import { adviseRoleChecks } from '#shared/role-checks.ts'
import { ifOthersAreBackups, report } from '../rules.ts'
import { isHeld, type PoolContext } from './pool-context.ts'
import {
  adviseOnDefect,
  askDatabase,
  describeAbout,
  describeAddresses,
  describeReason,
  listNames,
  nameServices,
} from './sentences.ts'

/** Returns the findings about the pools of a proxy. `empty` has those about pools without a usable server. */
export function judgePools(
  tree: Tree,
  balancer: Balancer,
  context: PoolContext,
): Record<'empty' | 'others', Finding[]> {
  const { empty = [], working = [] } = Object.groupBy(tree.pools, pool =>
    hasServer(pool) === 'no' ? 'empty' : 'working',
  )
  return {
    empty: judgeEmpty(empty, tree, context),
    others: [...judgeLeaders(working, balancer, context), ...judgeDown(working, balancer, context)],
  }
}

/** Reports backends that are down in pools that still have others, with one finding for each defect. */
function judgeDown(pools: readonly Pool[], balancer: Balancer, context: PoolContext): Finding[] {
  const down = pools.flatMap(pool =>
    pool.servers.flatMap(server => (server.alive === 'no' && !isPaused(server) ? { pool, server } : [])),
  )
  // Each pool may have its own reason for the same server.
  const byName = Map.groupBy(down, ({ server }) => server.name)
  return groupAlike(down, ({ server }) => JSON.stringify(server.defect)).map(same => {
    const own: Pool[] = uniq(same.map(({ pool }) => pool))
    const servers: Server[] = same.map(({ server }) => server)
    const names: string[] = listNames(servers)
    const first: Server = same[0].server
    const hasClients: boolean = isHeld(own, context)
    // The proxy does not notice that an unchecked backend is down. So that gets clients, unless it is a backup or has another
    // role.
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
            : first.defect?.kind === 'no other role'
              ? adviseRoleChecks('check_lvs_realserver')
              : orElse(elsewhere(seeSteps)),
        ],
      },
    )
  })
}

/** Says which servers get the clients instead: `. app1 serves all clients`. */
function describeRest(pools: ReadonlySet<Pool>): string {
  const [[left = []] = [], ...others] = groupAlike(
    [...pools].map(pool => listServing(pool)),
    each => listNames(each).join(),
  )
  if (others.length > 0 || left.length === 0 || !left.every(isUsable)) return ''
  if (left[0]?.isBackup)
    return `. Clients go to the ${plural(left.length, 'backup', 'backups')} ${joinWords(listNames(left), 3)}`
  return `. ${withVerb(listNames(left), 'serves', 'serve', 2)} all clients`
}

/**
 * Reports pools in which several servers pass the health check for the leader.
 * Writes that go to several leaders are lost, or contradict each other.
 */
export function judgeLeaders(pools: readonly Pool[], { name }: Balancer, context: PoolContext): Finding[] {
  const split: Pool[] = pools.filter(
    pool => new Set(listLeaders(pool).map(({ address }) => address)).size > 1,
  )
  return groupAlike(split, pool => listNames(listLeaders(pool)).join()).map(same => {
    const leaders: Server[] = listLeaders(same[0])
    const about: ProblemSubjects = describeAbout(same, leaders)
    const hasClients: boolean = isHeld(same, context)
    const isSpread: boolean = leaders.filter(({ inUse }) => inUse === 'yes').length > 1
    const effect: string = isSpread
      ? `, so ${name} spreads the writes to ${joinWords(nameServices(about), 2)} over them`
      : ', but only one gets the writes'
    const text = say`${joinWords(listNames(leaders), 3)} pass the health check for the leader on ${thisHost}${effect}`
    return report('several-leaders', text, {
      about,
      case: hasClients && isSpread ? undefined : ifOthersAreBackups,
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

/** What is known about whether clients use a pool. */
type PoolUsage =
  | 'used'
  /** The counters of the pool show neither a server nor a client. */
  | 'never used'
  /** The pool has no counters, and nothing else shows a server or a client. */
  | 'unknown'
  /** The site file calls the pool unused. */
  | 'declared'
  /** The site file calls the pool unused, but it has had clients. */
  | 'disputed'

/** Empty pools with the same servers. */
interface EmptyPoolGroup {
  readonly pools: NonEmpty<Pool>
  readonly about: ProblemSubjects
  /** The services of these pools lead to no other pool. */
  readonly isWhole: boolean
  readonly use: PoolUsage
  readonly websites: readonly string[]
}

/** Reports pools without a usable server. Their websites are down, whether the servers are dead, drained or without an address. */
function judgeEmpty(empty: readonly Pool[], tree: Tree, context: PoolContext): Finding[] {
  const targets = new Map<string, Set<string | undefined>>()
  for (const { services, routes } of tree.websites)
    for (const key of services)
      for (const { pool } of routes) targets.getOrInsertComputed(key, () => new Set()).add(pool)
  const identify = (pool: Pool): string =>
    `${listNames(pool.servers)} ${findUse(pool, false, context)} ${context.findDowntime?.(pool)}`
  return groupAlike(empty, identify).flatMap(pools => {
    const [first] = pools
    const about: ProblemSubjects = describeAbout(pools, listSuspects(first))
    const names = new Set(pools.map(({ name }) => name))
    const isWhole: boolean = (about.services ?? []).every(key => targets.get(key)?.isSubsetOf(names) ?? true)
    const use: PoolUsage = findUse(first, isWhole, context)
    const isSwitchedOff: boolean = isUnproven(use) && !isWhole && first.servers.every(isPaused)
    if (use === 'declared' || isSwitchedOff) return []
    return reportLoss(
      { pools, about, isWhole, use, websites: nameWebsites(tree.websites, names) },
      tree,
      context,
    )
  })
}

/** Returns the servers that explain an empty pool. If one is dead, those with another role are not at fault. */
function listSuspects({ servers }: Pool): readonly Server[] {
  const hasDead: boolean = servers.some(server => server.alive === 'no' && !isPaused(server))
  return hasDead ? servers.filter(({ whyUnused }) => whyUnused !== 'other role') : servers
}

function describeCause(server: Server, { needs }: Pool): string {
  if (server.defect) return describeDefect(server.defect)
  if (server.whyUnused !== 'other role') return summarizeServer(server)
  return needs === 'leader' ? 'not the leader' : 'another role'
}

/**
 * Classifies whether clients use a pool.
 * `isWhole` is true if it is the only pool of its port: such a pool is expected to have clients.
 */
function findUse(
  { name, hadServer, hadClient }: Pool,
  isWhole: boolean,
  { unused, used }: PoolContext,
): PoolUsage {
  if (unused?.has(name)) return hadClient ? 'disputed' : 'declared'
  if (hadServer || hadClient || used?.has(name)) return 'used'
  return isWhole ? 'used' : hadClient === false ? 'never used' : 'unknown'
}

function isUnproven(use: PoolUsage): boolean {
  return use === 'never used' || use === 'unknown'
}

const doubts: Readonly<Partial<Record<PoolUsage, string>>> = {
  'never used': '. Nothing shows that it is in use',
  unknown: '. It is unknown whether clients use it',
  disputed: '. The site file calls it unused, but it has had clients',
}

/**
 * Makes the finding for empty pools. It is an outage only if this director has their clients, no other pool stands in for them
 * (`hasDetour`), and they are known to be in use.
 */
function reportLoss(loss: EmptyPoolGroup, tree: Tree, context: PoolContext): Finding {
  const { pools, about, isWhole, use, websites } = loss
  const { findDowntime, isLostEverywhere, mayBeAsked = () => true } = context
  const [{ name, servers }] = pools
  const hasClients: boolean = isHeld(pools, context)
  const isNeeded: boolean = hasClients && !pools.every(pool => hasDetour(pool, tree))
  const isOutage: boolean = isNeeded && use === 'used'
  const mayAffect: boolean = isOutage || (isNeeded && use === 'unknown')
  const downtime = findDowntime?.(pools[0])
  const causes: string[] = listSuspects(pools[0]).map(suspect => describeCause(suspect, pools[0]))
  const dead: Server | undefined = servers.find(server => server.alive === 'no' && !isPaused(server))
  const text = say`${nameLoss(loss)} no backend on ${thisHost}: ${describeServers(servers)}${doubts[use] ?? ''}`
  return report('no-back-end', text, {
    about: {
      ...about,
      ...(websites.length > 0 && { websites }),
      ...(!isWhole && { pools: pools.map(pool => pool.name) }),
    },
    variant: pools.some(mayBeAsked) ? undefined : 'unasked',
    case: isOutage ? undefined : 'on a standby, or if no client may use the pool',
    clients: !mayAffect || downtime !== undefined ? 'nothing yet' : isWhole ? 'all fail' : 'some fail',
    values: {
      role: hasClients || (isLostEverywhere && pools.every(isLostEverywhere)) ? 'proxy' : 'standby',
      cause: causes.join().slice(0, 500),
      summary: use === 'used' ? joinWords(uniq(causes), 2).slice(0, 500) : undefined,
      defect: dead?.defect?.kind,
      pool: name,
      isHeld: hasClients,
      downtime,
    },
    actions: advise(loss, dead, tree, context),
  })
}

/** `shop.example.com has`, `192.0.2.10:80 and :443 have`, `the pool api of 192.0.2.10:80 has` */
function nameLoss({ pools, about, isWhole, use, websites }: EmptyPoolGroup): string {
  const owners: readonly string[] = websites.length > 0 ? websites : nameServices(about)
  if (isWhole || (use === 'used' && websites.length > 0)) return withVerb(owners, 'has', 'have', 2)
  const names: string = joinWords(
    pools.map(({ name }) => name),
    2,
  )
  return `the ${plural(pools.length, 'pool', 'pools')} ${names} of ${joinWords(owners, 2)} ${plural(pools.length, 'has', 'have')}`
}

/** `app1 is down (connection refused), and app2 is in maintenance` */
function describeServers(servers: readonly Server[]): string {
  const reasons = groupAlike(
    servers,
    server => `${summarizeServer(server)} ${JSON.stringify(server.defect)}`,
  ).map(servers => {
    const names: string[] = listNames(servers)
    const state = summarizeServer(servers[0])
    if (state !== 'down' && servers[0].whyUnused === 'other role')
      return `${withVerb(names, 'answers', 'answer', 3)}, but not in the role that the health check asks for`
    if (state === 'up' || state === 'standby' || state === 'unknown')
      return `${withVerb(names, 'waits', 'wait', 3)} as a backup`
    const words = {
      down: `down (${describeReason(servers)})`,
      draining: 'draining',
      maintenance: 'in maintenance',
    }
    return `${withVerb(names, 'is', 'are', 3)} ${words[state]}`
  })
  return reasons.slice(0, 2).join(', and ') || 'its pool is empty'
}

const hintWithoutLeader: Action = elsewhere(
  inspect(
    'Without a leader, read the log of Patroni, Sentinel or the like. With one, test the health check by hand',
  ),
)

function advise(
  { pools, use }: EmptyPoolGroup,
  dead: Server | undefined,
  tree: Tree,
  { isAlone }: PoolContext,
): Action[] {
  const [{ name, servers }] = pools
  const hasFollower: boolean = servers.some(({ whyUnused }) => whyUnused === 'other role')
  const otherwise: Action = hasFollower
    ? askDatabase
    : servers.length === 0
      ? fix(`Give ${name} a backend. If it has a server-template, look up that name in DNS`)
      : fix(`End the maintenance of a backend of ${name}, or give it a weight`)
  const first: Action = dead
    ? adviseOnDefect(
        dead,
        pools.flatMap(pool => pool.servers),
        tree.pools,
      )
    : otherwise
  const declare: Action = fix(
    isAlone
      ? `If nobody uses it, use --unused-pool ${quoteWord(name)}`
      : `If nobody uses it, write into the site file: unused-pools: [${JSON.stringify(name)}]`,
  )
  if (isUnproven(use)) return [first, orElse(elsewhere(declare))]
  return first === askDatabase ? [first, hintWithoutLeader] : [first]
}
