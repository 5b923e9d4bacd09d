import { declareValues, type Rules } from '@lvs/host/findings'
import { inferredOutage } from '#core/rule-defaults.ts'

/** What the repeated health checks have shown. Each number counts real servers, and each string is a list with commas. */
export type HealthValues = {
  readonly failure?: string
  readonly httpStatus?: string
  readonly checkDiffers?: string
  readonly passing?: number
  readonly reachedByOtherDirector?: number
  readonly missing?: number
  readonly weightless?: number
}

const serverDown = {
  state: 'range',
  basis: 'risk',
  values: declareValues<HealthValues & { configured?: number; up?: number }>(),
  shows: 'member',
  explains: ['realserver-failed'],
} as const

/** The rules for real servers whose health checks fail. */
export const healthRules = {
  'failed-server-used': {
    ...inferredOutage,
    values: declareValues<HealthValues & { isOnce?: boolean; neededTimeout?: number; seconds?: number }>(),
    cases: {
      'if the real server has given one wrong answer': 'WARNING',
      'if the real server has answered late once': 'advice',
      'if -t is too short to repeat the health check': 'advice',
    },
    clients: 'some fail',
    shows: 'health check',
    breaks: ['choice'],
    explains: ['failure-would-go-unnoticed'],
    when: 'a real server fails its health check, but keepalived still sends clients to it',
  },
  'udp-clients-stay': {
    ...inferredOutage,
    values: declareValues<HealthValues>(),
    cases: { 'if it has left the table, and their flows have not yet expired': 'WARNING' },
    clients: 'some fail',
    shows: 'member',
    explains: ['real-server-inhibited'],
    when: 'a real server fails its health check and has weight 0, but UDP clients that keep their port still send to it',
  },
  'real-server-missing': {
    ...serverDown,
    when: 'a configured real server is missing from the IPVS table: its health check failed, or somebody removed it',
  },
  'real-server-inhibited': {
    ...serverDown,
    when: 'a health check has set the weight of a real server to 0',
  },
} as const satisfies Rules
