import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { httpOptions } from '../../lib/checks/shared/requests/http/options.ts'
import { tcpOptions } from '../../lib/checks/shared/requests/tcp/options.ts'
import { clusterLimits } from '../../lib/cluster/wire/limits.ts'
import { clusterFiles } from '../../lib/cluster/wire/stored-files.ts'
import { limits, outputLimits } from '../../lib/host/data/limits.ts'
import { formatCount, formatSize } from '../../lib/plugin/text/numbers.ts'

const read = (path: string) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8')
const rows = read('docs/reference/limits.md').split('\n')

/** The numbers of a constant in lib/, which need not be exported: `host/ipvs/probe/table tableLimit`. */
function findNumbers(place: string): number[] {
  const [file, name] = place.split(' ')
  const [, code] =
    new RegExp(`const ${name}(?:: number)? = (\\{[^}]*\\}|.*)`).exec(read(`lib/${file}.ts`)) ?? []
  return Object.values<number>(
    runInNewContext(`(value => typeof value === 'number' ? [value] : value)(${code})`, { clusterFiles }),
  )
}

const pick = (place: string, ...at: number[]) => findNumbers(place).filter((_, each) => at.includes(each))

test.each<[row: string, ...values: (string | number)[]]>([
  [
    'keepalived.conf',
    'host/keepalived-conf/probe/config-files fileLimit',
    'host/keepalived-conf/syntax/budget configLimits',
  ],
  [
    'includes',
    'host/keepalived-conf/probe/config-files includedFilesLimit',
    'host/keepalived-conf/probe/config-files namesLimit',
    'host/keepalived-conf/syntax/frames depthLimit',
    'host/data/brace-list alternativeLimit',
  ],
  [
    'services in keepalived.conf',
    'checks/shared/drift/expected serviceLimit',
    'checks/shared/drift/expected serverLimit',
    'checks/lvs-realserver/expected/targets targetLimit',
    limits.followedServices,
  ],
  ['files of a proxy', limits.proxyConfig, limits.proxyFiles],
  ['backends', limits.backEnds, limits.askedBackEnds, limits.statistics],
  ['the log of HAProxy', limits.requestLog, limits.proxyLog, 'balancers/haproxy/log bytesOfEntry'],
  ['websites', limits.websites, limits.choices],
  ['trackers', 'checks/keepalived-config/pair/gather/simulate-failures maxWork'],
  ['output of nft', outputLimits.nft],
  ['output of iptables-save', outputLimits.iptables],
  ['the path of one packet', limits.metRules],
  ['filters of tc', 'host/network/probe/traffic-control maxFilteredInterfaces'],
  ['output of `ip -j` and tc', outputLimits.network],
  ['output of other programs', outputLimits.other],
  [
    'settings',
    clusterLimits.settings,
    clusterLimits.unpackedSettings,
    clusterLimits.settingsOfSnapshot,
    clusterLimits.linksWithSysctls,
    clusterLimits.comparedRoutes,
  ],
  [
    'changes of settings',
    clusterLimits.changesOfDirector,
    clusterLimits.changesOfServer,
    clusterLimits.journalDays,
  ],
  ['routes', limits.routes],
  [
    'other lists of the kernel',
    'host/ipvs/probe/table tableLimit',
    'host/network/probe/sockets procLimit',
    'host/network/probe/devices limit',
    'host/network/probe/local-addresses limit',
    'host/system/probe/processes processLimit',
  ],
  [
    'the boot',
    ...pick('host/boot/probe/files max', 0, 1),
    'host/boot/probe/units maxUnits',
    'host/boot/probe/programs maxSteps',
    'host/boot/probe/network-manager maxProfiles',
    'cluster/agent/boot/find/services maxPorts',
  ],
  [
    'results of an agent',
    'cluster/wire/write-answer maxBytes',
    'cluster/agent/boot/answer maxBytes',
    clusterLimits.unpackedAnswer,
  ],
  [
    'descriptions of directors',
    'cluster/wire/description/pack limits',
    'host/keepalived-conf/configuration max',
  ],
  [
    'saved snapshots',
    'cluster/wire/saved-snapshot savedSnapshotLimit',
    'cluster/wire/saved-snapshot max',
    'cluster/wire/saved-snapshot maxPairs',
  ],
  ['the history', 'cluster/wire/history historyLimits', 'cluster/commands/status/history/find maxHistories'],
  ['the site file', 'cluster/load/file/read-cluster maxSiteBytes', 'objects/site/site-yaml limits'],
  [
    'the file of `--extra-opts`',
    'plugin/options/extra-opts/section sizeLimit',
    'plugin/options/extra-opts/expand maxSections',
    'plugin/options/extra-opts/expand maxEntries',
  ],
  [
    'other files',
    'checks/shared/backup/gather backupLimit',
    'checks/keepalived-config/host/gather/accounts fileLimit',
    'checks/shared/requests/tls/gather pemLimit',
    'checks/shared/requests/http/gather/secrets secretLimit',
  ],
  [
    'headers of web pages',
    'host/requests/http/answer usualLimits',
    'host/requests/http/http2 maxHttp2Headers',
    'checks/shared/requests/http/gather/gather maxUrl',
  ],
  ['web pages', httpOptions['max-body'].fallback],
  ['answers with `--tcp`', tcpOptions.maxbytes.fallback],
  ['pages of health checks', 'host/keepalived/health/http maxResponseBytes'],
  [
    'protocol handshakes',
    'host/requests/handshake/handshake-connection maxBytes',
    'host/requests/handshake/handshake-connection maxConditionBytes',
  ],
  ['the journal', limits.journalLines, limits.journalLines * limits.journalCalls],
  ['log files', limits.logFiles],
  [
    'access logs of nginx',
    limits.proxyLog,
    limits.requestLog,
    'balancers/nginx/logs/ends maxLogs',
    'balancers/nginx/logs/ends minBytes',
  ],
  ['DNS answers', 'host/requests/dns-message maxRecords', 'host/requests/dns-message maxBytes'],
  ['UDP datagrams', 'host/requests/udp-exchange maxIgnored'],
  ['connections of IPVS', 'host/ipvs/probe/table sampleSize'],
  ['lists in a description', ...pick('cluster/wire/description/list-limits maxListed', 0, 1, 2)],
  ['alarm state for another satellite', clusterLimits.handover],
  ['peers in keepalived.conf', 'cluster/collect/survey maxDirectors'],
])('docs/reference/limits.md states the limits of %s', (title, ...values) => {
  const row = rows.findLast(each => each.startsWith(`| ${title} |`))
  for (const value of values.flatMap(each => (typeof each === 'string' ? findNumbers(each) : each)))
    expect(row).toMatch(new RegExp(` (?:${formatSize(value)}|${formatCount(value)})(?!,?\\d)`))
})
