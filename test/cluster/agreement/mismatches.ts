/** Compares what the views of one look show. It reads their output, as a user does. */

import { nameService } from '../../../lib/cluster/model/names.ts'
import { hasMoved } from '../../../lib/cluster/predict/moves.ts'
import { stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { roleNumbers } from '../../../lib/cluster/report/metrics/families.ts'
import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'
import { exitCodes, type State, worst } from '../../../lib/plugin/result/state.ts'
import { questions, type Views } from './views.ts'

const states = Object.keys(exitCodes) as State[]

export function isAffecting(state: string | undefined): boolean {
  return state === 'WARNING' || state === 'CRITICAL'
}

export function listMismatches(views: Views): string[] {
  return [compareVerdicts, compareHosts, compareServices, compareProxies, compareFailures].flatMap(each =>
    each(views),
  )
}

function same(subject: string, shown: Readonly<Record<string, unknown>>): string[] {
  return new Set(Object.values(shown).map(String)).size > 1 ? [`${subject}: ${JSON.stringify(shown)}`] : []
}

function implies(condition: unknown, result: unknown, mismatch: string): string[] {
  return condition && !result ? [mismatch] : []
}

function select({ metrics }: Views, name: string, labels: Readonly<Record<string, string>> = {}) {
  const expected = Object.entries(labels)
  return metrics.filter(
    each => each.name === name && expected.every(([key, value]) => each.labels[key] === value),
  )
}

function findState(views: Views, name: string, labels?: Readonly<Record<string, string>>): State | undefined {
  const [sample] = select(views, name, labels)
  return states.find(each => exitCodes[each] === sample?.value)
}

function compareVerdicts(views: Views): string[] {
  const { state } = views.status
  const [clients, redundancy] = questions.map(each => views.check(each).state)
  return [
    ...same('the cluster', {
      text: / is (\w+): /.exec(views.text)?.[1],
      check: views.check().state,
      json: JSON.parse(views.json).state,
      page: /<title>.* is (\w+)</.exec(views.page)?.[1],
      metric: findState(views, 'lvs_cluster_state'),
    }),
    ...questions.flatMap(about =>
      same(about, {
        mail: views.check(about).state,
        ...views.remembering(about).map(each => each.state),
        page: views.page.match(
          `data-about="${about === 'clients' ? about : 'reserve'}" data-state="(\\w+)"`,
        )?.[1],
        metric: findState(views, `lvs_cluster_${about}_state`),
      }),
    ),
    ...implies(isAffecting(clients), isAffecting(state), `clients are affected, but status is ${state}`),
    ...implies(state !== 'OK', clients !== 'OK' || redundancy !== 'OK', `status is ${state}, but no alarm`),
  ]
}

interface JsonCause {
  readonly state: State
  readonly hosts: readonly string[]
  readonly statements: readonly { readonly host: string; readonly rule: string }[]
}

function compareHosts(views: Views): string[] {
  const { directors, realServers, isOneHost } = views.cluster
  const { causes, picture } = JSON.parse(views.json) as {
    causes: JsonCause[]
    picture: Views['status']['picture']
  }
  const rows = picture?.services.flatMap(({ servers }) => servers) ?? []
  const isBlamed = (name: string) => causes.some(({ hosts }) => hosts.includes(name))
  const [, serving = ''] =
    /^(?:Clients are served by|Test requests succeed via) ([^.]+)/.exec(
      formatPhrase(views.check('clients').text),
    ) ?? []
  const standing = /^(.*) stands? by/.exec(views.board.verdicts.reserve.text)?.[1] ?? ''
  const ofAll = [...directors, ...realServers].flatMap(({ name: host }) =>
    same(`the causes on ${host}`, {
      json: new Set(
        causes.flatMap(({ statements }) => statements.flatMap(each => (each.host === host ? each.rule : []))),
      )
        .values()
        .toArray()
        .toSorted(),
      metric: new Set(select(views, 'lvs_cluster_cause', { host }).map(({ labels }) => labels.rule))
        .values()
        .toArray()
        .toSorted(),
    }),
  )
  const ofDirectors = directors.flatMap(({ name: host }) => {
    const box = picture?.directors.find(({ name }) => name === host)
    const [, look = '', role = ''] =
      views.page.match(
        `<li class="([^"]*)" data-director="${RegExp.escape(host)}"><span>.*?</span><b>(.*?)</b>`,
      ) ?? []
    const numbers = select(views, 'lvs_vrrp_role', { host }).map(({ value }) => value)
    const roles = Object.entries(roleNumbers).flatMap(([name, number]) =>
      same(`${host} is ${name}`, {
        tile: role.includes(name === 'stopped' ? 'no keepalived' : name),
        metric: numbers.includes(number),
      }),
    )
    return [
      ...roles,
      ...same(`the role of ${host}`, { tile: role, json: box?.role }),
      ...same(`the mark of ${host}`, {
        tile: states.find(each => look.includes(each)),
        json: box?.mark?.state,
      }),
      ...implies(
        isBlamed(host) &&
          !isOneHost &&
          views.status.causes.some(({ alike }) =>
            alike.some(each => each.host === host && each.place === 'director'),
          ),
        box?.mark?.isCause,
        `${host} is a cause, but its tile has no mark`,
      ),
      ...implies(
        serving.split(/, | and /).includes(host),
        look.includes('active'),
        `${host} serves clients, but its tile is idle`,
      ),
      ...implies(
        standing.split(/, | and /).includes(host),
        role.includes('BACKUP'),
        `${host} stands by, but is ${role}`,
      ),
    ]
  })
  const ofServers = realServers.flatMap(({ name }) => {
    const own = rows.filter(each => each.name === name && each.state !== 'standby')
    return implies(
      isBlamed(name),
      own.length === 0 || own.some(({ mark }) => mark?.isCause),
      `${name} is a cause, but none of its tiles has a mark`,
    )
  })
  return [...ofAll, ...ofDirectors, ...ofServers]
}

/** The card of a service on the page. */
function findCard({ page }: Views, name: string): { state: State | undefined; body: string } | undefined {
  const [, look, body = ''] =
    page.match(`<li class="([^"]*)"><p><b>${RegExp.escape(name)}</b>([^]*?)</ul>`) ?? []
  return look === undefined ? undefined : { state: states.find(each => look.includes(each)), body }
}

function compareServices(views: Views): string[] {
  const { seen = new Map<string, State>() } = readMemory(views.remembering('clients')[0].memory ?? '') ?? {}
  return (views.status.picture?.services ?? []).flatMap(({ key: service, name, health, mark, servers }) => {
    const state = findState(views, 'lvs_service_state', { service })
    const card = findCard(views, name)
    // The metric only answers whether clients get the service. A tile also shows what does not stop them: a slow page, a
    // certificate that expires soon, a removed real server, a fault of the standby.
    const unfelt = views.cluster.problems.flatMap(({ state: own, services = [], clients, place }) =>
      own === mark?.state &&
      [...services].some(({ key }) => key === service) &&
      (place !== 'service' || !clients.endsWith('fail'))
        ? own
        : [],
    )
    const active = select(views, 'lvs_virtual_server_active', { service }).filter(({ value }) => value === 1)
    const host = active.length === 1 ? active[0]?.labels.host : undefined
    const up =
      host &&
      select(views, 'lvs_real_server_up', { service, host }).flatMap(({ labels, value }) =>
        value ? labels.real_server : [],
      )
    const tiles = servers.flatMap(each =>
      ['up', 'sorry server', 'stray'].includes(each.state) && each.weight ? each.name : [],
    )
    return [
      ...same(name, { mail: seen.get(service) ?? 'OK', metric: state ?? 'OK' }),
      ...(card ? same(`the mark of ${name}`, { tile: card.state, json: mark?.state }) : []),
      ...same(name, { tile: mark?.state ?? 'OK', 'metric and checks': worst([state ?? 'OK', ...unfelt]) }),
      ...implies(
        health === 'well' && !views.cluster.isOneHost,
        state === 'OK',
        `${name} is well, but its metric is ${state}`,
      ),
      ...(up ? same(`the real servers of ${name}`, { tiles: tiles.toSorted(), metric: up.toSorted() }) : []),
    ]
  })
}

/** The tile of a director in the card of a service that it serves itself: `ready`, `fails`. */
export function readProxyTile(views: Views, service: string, host: string): string | undefined {
  return findCard(views, service)?.body.match(`${RegExp.escape(host)}</b> <span>(.*?)</span>`)?.[1]
}

function compareProxies(views: Views): string[] {
  const { cluster, status, failures, board } = views
  const local = cluster.services.filter(({ scheduler }) => scheduler === undefined)
  return local.flatMap(service => {
    const name = nameService(service)
    const own = cluster.problems.filter(({ services }) => services?.has(service))
    const clauses = own.flatMap(({ values }) => `${values.comparison ?? ''}`.split(/, (?:and|but) /).slice(1))
    const state = findState(views, 'lvs_service_state', { service: service.key })
    return cluster.directors.flatMap(({ name: host }) => {
      const tile = readProxyTile(views, name, host)
      if (tile === undefined) return []
      const isFailing = tile === 'fails' || tile === 'not ready'
      const says = (verb: RegExp) => clauses.some(each => each.includes(host) && verb.test(each))
      const isUntested = status.remarks.some(each => each.startsWith(`${host} was not tested for ${name}`))
      const arrivals = failures.filter(({ vips }) =>
        vips.some(
          each => hasMoved(each) && each.vips.includes(service.vip ?? '') && each.after.join() === host,
        ),
      )
      const but = `but the tile of ${host} for ${name} is '${tile}'`
      return [
        ...implies(says(/ fails? /), isFailing, `the sentence has a failure, ${but}`),
        ...implies(says(/ answers? well/), tile === 'ready', `the sentence has a good answer, ${but}`),
        ...implies(isUntested, tile === 'not tested', `a remark has no test, ${but}`),
        ...implies(
          isFailing,
          arrivals.every(each => stateOf(each) !== 'OK'),
          `a failover is safe, ${but}`,
        ),
        ...implies(
          isFailing,
          !board.verdicts.reserve.text.startsWith(`${host} stands by`),
          `it stands by, ${but}`,
        ),
        ...implies(tile === 'gets the clients', state !== 'CRITICAL', `the service is CRITICAL, ${but}`),
      ]
    })
  })
}

function compareFailures(views: Views): string[] {
  const { failover, failures, board, cluster } = views
  if (failover === undefined) return []
  const played = failures.filter(({ question }) => question.host !== '')
  const count = (label: string) => failover.metrics.find(each => each.label === label)?.value
  const isSafe = failures.length > 0 && failures.every(each => stateOf(each) === 'OK')
  const risks = select(views, 'lvs_cluster_weakness_info').map(({ labels }) => labels.rule)
  const { reserve } = board.verdicts
  return [
    // After a look that has used all its time, the page makes no prediction.
    ...(cluster.isLate ? [] : states).flatMap(state =>
      same(`the failures that are ${state}`, {
        'what-if': played.filter(each => stateOf(each) === state).length,
        page: board.forecasts.reduce((sum, each) => sum + (each.state === state ? each.failures : 0), 0),
      }),
    ),
    ...same('the failures', { 'what-if': played.length, check_lvs_failover: count('failures') }),
    ...implies(
      isSafe,
      failover.state === 'OK',
      `what-if is safe, but check_lvs_failover is ${failover.state}`,
    ),
    ...implies(
      /clients are served after/.test(formatPhrase(failover.text)) && cluster.planned.length === 0,
      isSafe,
      'only check_lvs_failover is safe',
    ),
    // The alarm plays the tables as they are configured, so its rules may be others.
    ...implies(risks.length > 0, failover.state !== 'OK', `check_lvs_failover lacks ${risks}`),
    ...implies(
      reserve.title === 'Standby is ready',
      failover.state === 'OK',
      `the reserve is ready, but check_lvs_failover is ${failover.state}`,
    ),
  ]
}
