import { describe, expect, test } from 'vitest'
import { stateOf } from '../../../lib/cluster/predict/prediction.ts'
import type { Report, SentProblem } from '../../../lib/cluster/wire/report.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import { Views } from '../agreement/views.ts'
import { reportOf, withReports } from '../support.ts'
import { balancing, type Director, instance, pair, synced, tracking, vip } from './cluster.ts'
import { gather } from './gather.ts'

const web1 = { services: [`TCP ${vip}:80`], realServers: ['192.0.2.21'] }
const misc: string = 'MISC_CHECK {\nmisc_path /opt/ask\n}'
const scripted: Director[] = pair(balancing({ each: misc }))
const checked: Director[] = pair(balancing())
const tracked: Director[] = pair(tracking(-60))
const notifying: Director[] = pair(priority => instance(priority, 'notify_master /opt/up'))

function lint(host: string, rule: string, more: Partial<SentProblem>): Report {
  return reportOf({ host, check: 'check_keepalived_config' }, rule, `the ${rule}`, more)
}

function lackUser(host: string, keywords: string | undefined, about: SentProblem['about'] = {}): Report {
  return lint(host, 'script-user-missing', { about, values: { keywords } })
}

type Case = [title: string, directors: Director[], report: Report, failure: string]

async function predict(directors: Director[], report: Report, failure: string) {
  const views = new Views(withReports(await gather(directors), report))
  return { views, predictions: views.failures.filter(({ condition }) => condition === failure) }
}

describe('what-if does not rely on', () => {
  test.each<[...Case, State]>([
    [
      'a health check that cannot run',
      scripted,
      lackUser('lvs1', 'misc_path', web1),
      'web1 dies',
      'CRITICAL',
    ],
    [
      'a health check among other scripts',
      scripted,
      lackUser('lvs1', 'script misc_path'),
      'web2 dies',
      'CRITICAL',
    ],
    [
      'a script whose use an older agent omits',
      scripted,
      lackUser('lvs1', undefined, web1),
      'web1 dies',
      'UNKNOWN',
    ],
    [
      'a health check of another server',
      checked,
      lint('lvs1', 'copied-check', { about: web1 }),
      'web1 dies',
      'CRITICAL',
    ],
    [
      'a tracked script that cannot run',
      tracked,
      lackUser('lvs1', 'script'),
      'chk_haproxy fails on lvs1',
      'CRITICAL',
    ],
    [
      'half a tracked script',
      tracked,
      lint('lvs1', 'script-command-lost', { about: { trackers: ['chk_haproxy'] } }),
      'chk_haproxy fails on lvs1',
      'UNKNOWN',
    ],
    ['a notify script', notifying, lackUser('lvs2', 'notify_master'), 'lvs1 dies', 'UNKNOWN'],
    ['a sync daemon', synced(0, 0), lint('lvs2', 'sync-interface-missing', {}), 'lvs1 dies', 'WARNING'],
    [
      'the table of a standby',
      checked,
      reportOf({ host: 'lvs2', check: 'check_ipvs_drift' }, 'forward-differs', 'the forward-differs', {
        about: web1,
      }),
      'lvs1 dies',
      'CRITICAL',
    ],
    [
      'the last server',
      checked,
      reportOf({ host: 'web2', check: 'check_lvs_realserver' }, 'service-down', 'the service-down'),
      'web1 dies',
      'CRITICAL',
    ],
  ])('%s, and status does not repeat the fault', async (_, directors, report, failure, state) => {
    const { views, predictions } = await predict(directors, report, failure)
    expect(predictions.map(stateOf)).toEqual([state])
    expect(predictions[0]?.concerns[0]?.because).toContain(report.problems[0]?.text)
    expect(views.failover?.state).not.toBe('OK')
    expect(views.text).not.toContain('not safe')
  })
})

describe('a failure stays safe beside', () => {
  const twice: Director[] = pair(balancing({ each: `${misc}\nTCP_CHECK {\n}` }))
  test.each<Case>([
    ['the health check of another server', scripted, lackUser('lvs1', 'misc_path', web1), 'web2 dies'],
    ['the health check of the standby', scripted, lackUser('lvs2', 'misc_path', web1), 'web1 dies'],
    ['one of two health checks', twice, lackUser('lvs1', 'misc_path', web1), 'web1 dies'],
    ['the notify script of a server', scripted, lackUser('lvs1', 'notify_down', web1), 'web1 dies'],
    [
      'another tracker',
      tracked,
      lackUser('lvs1', 'script', { trackers: ['chk_old'] }),
      'chk_haproxy fails on lvs1',
    ],
    ['the notify script of the dying director', notifying, lackUser('lvs1', 'notify_master'), 'lvs1 dies'],
  ])('a fault of %s', async (_, directors, report, failure) => {
    expect((await predict(directors, report, failure)).predictions.map(stateOf)).toEqual(['OK'])
  })
})
