import type { Cluster as Observed } from '../../../lib/cluster/model/cluster.ts'
import { assess } from '../../../lib/cluster/predict/assess.ts'
import { predictStop } from '../../../lib/cluster/predict/planned-work.ts'
import type { Prediction } from '../../../lib/cluster/predict/prediction.ts'
import { predictServerFailure } from '../../../lib/cluster/predict/services/server.ts'
import { predictServerStop } from '../../../lib/cluster/predict/services/stop/predict.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import { type Change, load, remove, stopKeepalived } from '../topologies/lvs/changes.ts'
import {
  awaitDirector,
  isComplete,
  isMaster,
  isStandby,
  type Step,
  startKeepalived,
  stopService,
  write,
} from '../topologies/lvs/cluster.ts'
import { directorConfig } from '../topologies/lvs/config.ts'
import { configFile, directors, markPort, vips } from '../topologies/lvs/network.ts'
import type { Bundle } from './clients.ts'
import { findServer } from './observe.ts'

/** Clients open connections, the model predicts an event, and then it happens. Each scene starts where the last one has ended. */
export interface Scene {
  readonly title: string
  readonly before?: readonly Step[]
  /** They are some seconds old at the prediction. */
  readonly old: readonly Bundle[]
  /** They are opened just before it. */
  readonly young?: readonly Bundle[]
  readonly predict: (cluster: Observed) => Prediction
  readonly state: State
  /** The ids of its concerns, without advice. */
  readonly concerns: readonly string[]
  readonly event: readonly Step[]
}

/** A broken connection stays in the lists of the directors, so a later scene with a failover needs other services. */
const to = (host: string, port: number, number: number, isSilent?: true): Bundle => ({
  key: `TCP ${host.includes(':') ? `[${host}]` : host}:${port}`,
  host,
  port,
  number,
  isSilent,
})
const toMark = (number: number): Bundle => ({
  ...to(vips.mark, markPort, number),
  key: 'FWM 1',
})

const stopFirst: readonly Step[] = [{ d1: stopKeepalived }, awaitDirector('d2', isMaster)]
const startFirst: readonly Step[] = [
  { d1: startKeepalived },
  awaitDirector('d1', { ...isMaster, ...isComplete }),
  awaitDirector('d2', isStandby),
]

/** The sync daemon collects copies for up to 3 s. */
const untilSent: Step = { m: 'sleep 4' }

const withoutSync: Change = config => config.replace(/ +lvs_sync_daemon .*\n/, '')
const stopDaemons =
  'ipvsadm --stop-daemon master 2>/dev/null || true\nipvsadm --stop-daemon backup 2>/dev/null || true'

export const scenes: readonly Scene[] = [
  {
    title: 'the active director stops, and the sync daemons have copied all but the silent connections',
    // The directors forget the connections of earlier work when their real servers are removed.
    before: [
      { d2: stopKeepalived },
      { d1: stopKeepalived },
      ...startFirst.slice(0, 2),
      { d2: startKeepalived },
      awaitDirector('d2', isComplete),
      untilSent,
    ],
    old: [to(vips.web, 80, 6), to(vips.web, 8081, 3), to(vips.web6, 80, 2), to(vips.web6, 80, 3, true)],
    young: [to(vips.web, 80, 2)],
    predict: cluster => predictStop(cluster, 'd1'),
    state: 'WARNING',
    concerns: ['connections-would-break'],
    event: [untilSent, ...stopFirst],
  },
  {
    title: 'it starts again, and takes the VIPs back without copies',
    old: [],
    young: [to(vips.web, 8082, 4)],
    predict: cluster => assess(cluster, { kind: 'reboot', host: 'd1' }, [{ kind: 'starts', director: 'd1' }]),
    state: 'WARNING',
    concerns: ['connections-would-break'],
    event: [untilSent, ...startFirst],
  },
  {
    title: 'it stops without sync daemons',
    before: [
      load('d1', withoutSync),
      // After a start, the real servers are in the order of the file.
      { d2: stopKeepalived + write(configFile, withoutSync(directorConfig('d2'))) + startKeepalived },
      awaitDirector('d2', isComplete),
      ...directors.map(on => ({ [on]: stopDaemons })),
    ],
    old: [],
    young: [to(vips.web6, 8081, 3), toMark(2)],
    predict: cluster => predictStop(cluster, 'd1'),
    state: 'WARNING',
    concerns: ['connections-would-break'],
    event: stopFirst,
  },
  {
    title: 'it stops without sync daemons, but sloppy_tcp saves the connections of sh',
    before: [...startFirst, { d2: 'sysctl -qw net.ipv4.vs.sloppy_tcp=1' }],
    old: [],
    young: [toMark(4)],
    predict: cluster => predictStop(cluster, 'd1'),
    state: 'OK',
    concerns: [],
    event: stopFirst,
  },
  {
    title: 'a real server is removed from the file',
    before: [{ d2: 'sysctl -qw net.ipv4.vs.sloppy_tcp=0' }],
    old: [],
    young: [to(vips.web, 80, 8)],
    predict: cluster => predictServerStop(cluster, findServer(cluster, 'r4')),
    state: 'WARNING',
    concerns: ['connections-would-break', 'server-not-drained'],
    event: [load('d2', config => remove('r4')(withoutSync(config)))],
  },
  {
    title: 'the service of a real server stops',
    old: [],
    young: [to(vips.web, 8000, 6), to(vips.web, 80, 6)],
    predict: cluster => predictServerFailure(cluster, findServer(cluster, 'r1')),
    state: 'OK',
    concerns: [],
    event: [{ r1: stopService }],
  },
  {
    title:
      'that of another one stops: a quorum is lost, a sorry server answers, and other services have no real server',
    old: [],
    young: [to(vips.web, 8000, 2)],
    predict: cluster => predictServerFailure(cluster, findServer(cluster, 'r2')),
    state: 'CRITICAL',
    concerns: ['no-server-would-remain', 'quorum-would-be-lost', 'sorry-server-would-answer'],
    event: [{ r2: stopService }],
  },
]
