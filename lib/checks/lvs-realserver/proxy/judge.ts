import { type Action, elsewhere, fix, look, orElse } from '../../../core/action.ts'
import { describeAge } from '../../../core/days.ts'
import { parseEndpoint } from '../../../core/endpoint.ts'
import type { About, Finding } from '../../../core/finding.ts'
import { groupAlike, type NonEmpty } from '../../../core/group-alike.ts'
import { say, thisHost } from '../../../core/phrase.ts'
import { shortenKey } from '../../../core/service.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { count, joinWords, plural, withVerb } from '../../../core/text.ts'
import type { Values } from '../../../core/values.ts'
import { isLoopbackAddress } from '../../../parsers/host/socket.ts'
import { locateFailure } from '../../../parsers/proxy/haproxy-state.ts'
import { type BackEnd, listServing } from '../../../parsers/proxy/proxy.ts'
import { isBlocked, unblock } from '../../blocked-host.ts'
import type { ProgramFacts, ServedPool } from './facts.ts'
import { report } from './rules.ts'

/** @param held the services whose VIP this director has */
export function judgeProgram(program: ProgramFacts, held: ReadonlySet<string>): Finding[] {
  const { pools } = program
  const { empty = [], working = [] } = Object.groupBy(pools, each => (isEmpty(each) ? 'empty' : 'working'))
  return [
    ...groupAlike(empty, ({ servers }) => listNames(servers).join()).flatMap(same =>
      judgeEmpty(same, pools, held),
    ),
    ...judgeLimits(program, held),
    ...judgeDown(working, held, program.name),
    ...[judgeChange(program)].flat(),
  ]
}

export function isEmpty({ servers, isPartial }: ServedPool): boolean {
  return !isPartial && listServing(servers).length === 0
}

function listNames(servers: readonly BackEnd[]): string[] {
  return [...new Set(servers.map(({ name }) => name))]
}

function describeAbout(
  pools: readonly Pick<ServedPool, 'services'>[],
  servers: readonly BackEnd[] = [],
): About {
  const services: string[] = [...new Set(pools.flatMap(each => each.services))]
  const vips: string[] = [...new Set(services.flatMap(key => parseEndpoint(shortenKey(key))?.host ?? []))]
  return { vips, services, ...(servers.length > 0 && { backEnds: listNames(servers) }) }
}

/** `192.0.2.10:80 and :443` */
function nameServices({ services = [], vips = [] }: About): string[] {
  return services.map((key, at) =>
    at > 0 && vips.length === 1 ? key.slice(key.lastIndexOf(':')) : shortenKey(key),
  )
}

/** `connection refused for 4 min` */
function describeReason(servers: readonly BackEnd[]): string {
  const ages: number[] = servers.flatMap(({ seconds }) => seconds ?? [])
  return `${servers[0]?.reason ?? 'no reason is known'}${ages.length === 0 ? '' : ` for ${describeAge(Math.min(...ages))}`}`
}

function judgeDown(pools: readonly ServedPool[], held: ReadonlySet<string>, program: string): Finding[] {
  const down = pools.flatMap(pool =>
    pool.servers.flatMap(server => (server.state === 'down' ? { pool, server } : [])),
  )
  return groupAlike(down, ({ server }) => server.reason).map(same => {
    const [own, servers] = [[...new Set(same.map(({ pool }) => pool))], same.map(({ server }) => server)]
    const [about, names, [{ server: first }]] = [describeAbout(own, servers), listNames(servers), same]
    const isHeld: boolean = own.some(({ services }) => services.some(key => held.has(key)))
    const getsClients: boolean = servers.some(({ isUnchecked, isBackup }) => isUnchecked && !isBackup)
    const kind: string = `${servers.every(({ isBackup }) => isBackup) ? 'the backup' : 'back end'}${plural(names.length, '', 's')}`
    const address: string = names.length > 1 || first.name === first.address ? '' : ` (${first.address})`
    const subject: string = `${kind} ${joinWords(names, 3)}${address} ${plural(names.length, 'is', 'are')}`
    const rest: string = getsClients
      ? `. Without a health check, ${plural(names.length, 'it still gets', 'they still get')} clients`
      : describeRest(own)
    return report(
      'back-end-down',
      say`${subject} down on ${thisHost}: ${describeReason(servers)}${isHeld ? rest : ''}`,
      {
        about,
        ...(getsClients && { variant: 'gets-clients', clients: isHeld ? 'some fail' : undefined }),
        values: { role: 'proxy', cause: first.reason, seconds: first.seconds, isHeld },
        actions: [
          advise(first, servers, pools),
          getsClients && program !== 'nginx'
            ? fix(`Add the word check to the server line of ${joinWords(names, 3)} on all directors`)
            : orElse(
                elsewhere(
                  look(
                    'If that is planned, see the steps',
                    `lvs-checks what-if --stop ${quoteWord(first.name)}`,
                  ),
                ),
              ),
        ],
      },
    )
  })
}

/** `. app1 serves all clients` */
function describeRest(pools: readonly ServedPool[]): string {
  const [left = [], ...others] = groupAlike(
    pools.map(({ servers }) => listServing(servers)),
    each => listNames(each).join(),
  ).map(([first]) => first)
  if (others.length > 0 || left.length === 0 || left.some(({ state }) => state !== 'up')) return ''
  // HAProxy uses only its first backup, unless the option allbackups is set.
  if (left[0]?.isBackup)
    return `. Clients go to the ${plural(left.length, 'backup', 'backups')} ${joinWords(listNames(left), 3)}`
  return `. ${withVerb(listNames(left), 'serves', 'serve', 2)} all clients`
}

/** @param all those with the same reason get the same advice */
function advise(
  { address, reason = '' }: BackEnd,
  all: readonly BackEnd[],
  pools: readonly ServedPool[],
): Action {
  const locate = (target: string) =>
    (target.startsWith('/') ? undefined : parseEndpoint(target)) ?? { host: '', port: undefined }
  const { host, port } = locate(address)
  const alike = all.flatMap(each => ((each.reason ?? '') === reason ? locate(each.address) : []))
  const ports: string[] = [...new Set(alike.flatMap(each => (each.host === host ? `${each.port}` : [])))]
  const hosts: string[] = [...new Set(alike.flatMap(each => (each.port === port && each.host) || []))]
  const where: string = `${plural(ports.length, 'port', 'ports')} ${joinWords(ports, 4)}`
  const isHere: boolean = host === '' || host === 'localhost' || isLoopbackAddress(host)
  const place = (action: Action): Action => (isHere ? action : elsewhere(action))
  const service: string = `the service ${port === undefined ? `for ${address}` : `for ${where}`}${isHere ? '' : ` on ${joinWords(hosts, 3)}`}`
  const failure = locateFailure(reason)
  if (failure === 'name') return look('Look up its name', `getent hosts ${quoteWord(host)}`)
  if (failure === 'port')
    return place(fix(`Start ${service}. If it runs, look for a firewall that rejects the port`))
  if (isBlocked(reason)) return place(unblock(isHere ? 'the database server' : joinWords(hosts, 3)))
  if (failure === 'program') return place(look(`Read the log of ${service}`))
  const passes = (each: BackEnd): boolean =>
    each.state === 'up' && !each.isUnchecked && locate(each.address).host === host
  if (pools.some(({ servers }) => servers.some(passes)))
    return place(
      look(
        `Look for a firewall that blocks ${where} of ${host}. The host is running: it passes another health check`,
      ),
    )
  return look(
    `Check whether ${host} runs, and whether a firewall blocks ${where}`,
    `ping -c 3 ${quoteWord(host)}`,
  )
}

/** A pool that is switched off as a whole only matters if its port has no other one. */
function judgeEmpty(
  same: NonEmpty<ServedPool>,
  all: readonly ServedPool[],
  held: ReadonlySet<string>,
): Finding | [] {
  const [{ name, servers }] = same
  const about: About = describeAbout(same, servers)
  const { services = [] } = about
  const isOnly: boolean = all.every(
    pool => same.includes(pool) || !pool.services.some(key => services.includes(key)),
  )
  const failing: BackEnd[] = servers.filter(({ state }) => state === 'down' || state === 'standby')
  if (!isOnly && failing.length === 0) return []
  const isHeld: boolean = services.some(key => held.has(key))
  const reasons: string[] = groupAlike(servers, ({ state, reason }) =>
    state === 'down' ? reason : state,
  ).map(own => {
    const [names, [{ state }]] = [listNames(own), own]
    if (state === 'standby')
      return `${withVerb(names, 'answers', 'answer', 3)}, but not in the role that the health check asks for`
    const text: string =
      state === 'down' ? `down (${describeReason(own)})` : state === 'draining' ? state : 'in maintenance'
    return `${withVerb(names, 'is', 'are', 3)} ${text}`
  })
  const subject: string = isOnly
    ? withVerb(nameServices(about), 'has', 'have', 2)
    : `the pool ${name} of ${joinWords(nameServices(about), 2)} has`
  const dead = failing.find(({ state }) => state === 'down')
  const action: Action =
    dead !== undefined
      ? advise(
          dead,
          same.flatMap(pool => pool.servers),
          all,
        )
      : failing.length > 0
        ? elsewhere(look('Ask the database which host is its leader'))
        : fix(`End the maintenance of a back end of ${name}, or give it a weight`)
  const why: string = reasons.slice(0, 2).join(', and ') || 'its pool is empty'
  return report('no-back-end', say`${subject} no back end on ${thisHost}: ${why}`, {
    about,
    case: isHeld && isOnly ? undefined : 'on a standby, or beside other pools',
    clients: !isHeld ? 'nothing yet' : isOnly ? 'all fail' : 'some fail',
    values: {
      role: isHeld ? 'proxy' : 'standby',
      cause: servers
        .map(each => each.reason ?? each.state)
        .join()
        .slice(0, 500),
      pool: name,
      isHeld,
    },
    actions: [action],
  })
}

function judgeLimits({ name, pools, full = [] }: ProgramFacts, held: ReadonlySet<string>): Finding[] {
  const describe = (about: About, values: Values) => ({
    about,
    clients: about.services?.some(key => held.has(key)) ? undefined : ('nothing yet' as const),
    values: { role: 'proxy', ...values },
  })
  const queues = pools.flatMap(({ name: pool, servers, services, queued }) => {
    const serving: BackEnd[] = listServing(servers)
    if (!queued || serving.length === 0) return []
    const limit: number = serving.reduce((sum, each) => sum + (each.limit ?? 0), 0)
    const reason: string = `${withVerb(listNames(serving), 'has', 'have', 3)} reached the limit of ${count(limit, 'connection')} (maxconn)`
    const text = say`${count(queued, 'request')} ${plural(queued, 'waits', 'wait')} in the queue of ${name} on ${thisHost}: ${reason}`
    const actions = [
      elsewhere(look(`Find out why the back ends of ${pool} are slow`)),
      orElse(fix('Raise their maxconn, or add a back end')),
    ]
    return report('proxy-full', text, {
      ...describe(describeAbout([{ services }]), { pool, queued, limit }),
      actions,
    })
  })
  const limits = full.slice(0, 1).map(({ services, limit }) => {
    const about: About = describeAbout([{ services }])
    const text = say`${name} on ${thisHost} has reached its limit of ${count(limit, 'connection')} (maxconn), so new clients of ${joinWords(nameServices(about), 2)} wait`
    const port: string = services[0]?.split(':').at(-1) ?? ''
    const actions = [
      look('See who has the connections', `ss -Htn state established sport = :${port}`),
      fix('If they are real clients, raise maxconn, and reload'),
    ]
    return report('proxy-full', text, { ...describe(about, { limit }), actions })
  })
  return [...limits, ...queues]
}

function judgeChange({ name, unit, services, change }: ProgramFacts): Finding | [] {
  if (change === undefined) return []
  const { test, error, reload } = change
  const facts = {
    about: describeAbout([{ services }]),
    values: { role: 'proxy', program: name, error: error ?? reload?.error },
  }
  const again: string = unit === undefined ? test : `${test} && systemctl reload ${quoteWord(unit)}`
  if (error !== undefined) {
    const start = reload
      ? say`the last reload of ${name} on ${thisHost} has failed, and a restart would fail too`
      : say`${name} on ${thisHost} would not start again`
    return report('proxy-would-not-start', say`${start}: ${error}`, {
      ...facts,
      actions: [fix('Correct the error in its settings, then run', again)],
    })
  }
  const text = say`the last reload of ${name} on ${thisHost} has failed, so it still uses its earlier files${reload?.error ? `: ${reload.error}` : ''}`
  const log: string =
    name === 'nginx'
      ? 'tail /var/log/nginx/error.log'
      : `journalctl -n 30 _TRANSPORT=stdout -u ${quoteWord(unit)}`
  return report('proxy-reload-failed', text, {
    ...facts,
    actions: [look('Read why', log), fix('Correct the error in its settings, then run', again)],
  })
}
