import { isPaused } from '../../../../balancers/tree.ts'
import { type Action, elsewhere, fix } from '../../../../core/action.ts'
import { count, plural } from '../../../../core/text.ts'
import type { Cluster } from '../../../model/cluster.ts'
import type { Problem } from '../../../model/problem.ts'
import { addUp, makePrediction, type Prediction, type Step } from '../../prediction.ts'
import {
  isServing,
  listHosts,
  listKeys,
  listPlaces,
  nameServices,
  type Place,
  predictBackEndFailure,
} from '../back-ends.ts'
import { harms } from '../outcomes.ts'

/** Whether the service of a back end may be stopped now, and the steps that lead there. */
export function predictBackEndStop(cluster: Cluster, name: string): Prediction {
  const places: readonly Place[] = listPlaces(cluster, name)
  const { concerns } = predictBackEndFailure(cluster, name)
  const open: Place[] = places.filter(({ server }) => !isPaused(server))
  const active: Place[] = places.filter(({ isActive }) => isActive)
  const gets: Place[] = open.filter(isServing)
  const isCounted: boolean = active.every(
    ({ server }) => server.connections !== undefined || server.alive === 'no',
  )
  const left: number | undefined = isCounted ? addUp(active, ({ server }) => server.connections) : undefined
  const about = { services: listKeys(places), backEnds: [name] }
  const own: Problem[] = []
  if (gets.length > 0)
    own.push({
      ...{
        rule: gets.some(({ isActive }) => isActive) ? 'server-not-drained' : 'standby-not-drained',
        state: 'WARNING',
        about,
      },
      text: `some requests to ${nameServices(gets)} may fail`,
      because: `${name} is not drained on ${listHosts(gets)}`,
      actions: [elsewhere(fix(`Drain ${name} first`))],
    })
  else if (left !== 0)
    own.push({
      ...{
        rule: left ? 'connections-would-break' : 'cannot-predict',
        state: left ? 'WARNING' : 'UNKNOWN',
        about: { ...about, vips: [] },
      },
      text: left
        ? `${count(left, 'open connection')} ${plural(left, 'breaks', 'break')}`
        : 'open connections may break',
      because: left
        ? `${listHosts(active)} still uses ${name}`
        : `${active[0]?.program.name} does not show the agent its connections`,
      actions: [elsewhere(fix('Wait until they have ended', countCommand(active)))],
    })
  const isNeeded: boolean = concerns.some(({ rule }) => rule === harms['no server'].rule)
  const drafts: readonly (readonly [isDone: boolean | undefined, action: Action])[] = [
    ...(isNeeded ? [[false, fix('Make sure that the other back ends can serve all clients')] as const] : []),
    [open.length === 0, switchOff(open.length > 0 ? open : places, 'drain')],
    [
      open.length > 0 ? false : left === undefined ? undefined : left === 0,
      fix(`Wait until its connections on ${listHosts(active)} have ended`, countCommand(active)),
    ],
    ...(places[0]?.program.name === 'nginx'
      ? []
      : [
          [
            places.every(({ server }) => server.whyUnused === 'maintenance'),
            switchOff(places, 'maint'),
          ] as const,
        ]),
    [false, fix(`Do your work on ${name}`)],
    [false, switchOff(places, 'ready')],
  ]
  const next: number = drafts.findIndex(([isDone]) => isDone !== true)
  const steps = drafts.map(
    ([isDone, action], at): Step => ({
      action: elsewhere(action),
      status: isDone ? 'done' : at > next ? 'later' : isDone === undefined ? 'unknown' : 'next',
    }),
  )
  const outcome: string =
    gets.length > 0
      ? `${name} still gets new clients`
      : left === 0
        ? 'no client notices it'
        : `${name} gets no new clients`
  const lasting: Problem[] = concerns.filter(({ rule }) => rule !== 'failure-would-go-unnoticed')
  return makePrediction(
    { kind: 'stop', host: name },
    { outcome, concerns: [...lasting, ...own], steps, broken: left },
  )
}

function countCommand([first]: readonly Place[]): string | undefined {
  const address: string = first?.server.address ?? ''
  return /^[\w.:[\]-]+$/.test(address) ? `ss -Htn state established dst ${address}` : undefined
}

function switchOff(places: readonly Place[], state: 'drain' | 'maint' | 'ready'): Action {
  const [hosts, { program, server } = places[0] as Place] = [listHosts(places), places[0]]
  const purpose: string = { drain: 'drain', maint: 'switch off', ready: 'bring back' }[state]
  if (program.name === 'nginx')
    return fix(
      `On ${hosts}, ${state === 'ready' ? 'remove down from' : 'add down to'} the line server ${server.address}, then run`,
      'systemctl reload nginx',
    )
  const names = new Set(
    places.map(({ pool, server: { name } }) => (name.includes('/') ? name : `${pool.name}/${name}`)),
  )
  const command: string = [...names].map(each => `set server ${each} state ${state}`).join('; ')
  if (program.socket === undefined || !/^[\w./:; -]+$/.test(command + program.socket))
    return fix(
      `On ${hosts}, ${state === 'ready' ? `restore the line server ${server.name}` : `add ${state === 'drain' ? 'weight 0' : 'disabled'} to the line server ${server.name}`}, then run`,
      'systemctl reload haproxy',
    )
  return fix(
    `On ${hosts}, ${purpose} ${server.name} as root`,
    `echo '${command}' | socat - ${program.socket}`,
  )
}
