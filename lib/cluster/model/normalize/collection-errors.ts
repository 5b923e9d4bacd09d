/**
 * Turns the collection errors of a snapshot into reports, so that the model treats them like the results of checks.
 * A collection error is a failure of the monitoring itself, such as a silent agent or an outdated site file.
 */

import { parseEndpoint } from '@lvs/host/addresses'
import { findNamed } from '@lvs/host/data'
import { type Action, elsewhere, fix, orElse, thisHost } from '@lvs/host/findings'
import { count, joinWords, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { clusterRules, report } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { CollectionError } from '#wire/collection-error.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { toOwnReport } from '#wire/summarize.ts'

type Of<Kind extends CollectionError['kind']> = Extract<CollectionError, { readonly kind: Kind }>

/** Returns at most one report for each collection error. The host '' means that it concerns the monitoring host. */
export function readCollectionErrors(snapshot: Snapshot): Report[] {
  return (snapshot.collectionErrors ?? []).flatMap((collectionError): Report | [] => {
    const finding: Finding | undefined = judgeCollectionError(collectionError, snapshot)
    const isOfHost = collectionError.kind === 'silent agent' || collectionError.kind === 'no description'
    return finding === undefined
      ? []
      : toOwnReport(isOfHost ? collectionError.host : '', finding, snapshot.ended)
  })
}

function judgeCollectionError(collectionError: CollectionError, snapshot: Snapshot): Finding | undefined {
  switch (collectionError.kind) {
    case 'silent agent': {
      const { transport, reason, actions } = collectionError
      const text = say`${transport} gets no results from ${thisHost}: ${reason}`
      return report('agent-silent', text, { values: { reason }, observed: { agentAnswers: false }, actions })
    }
    case 'no description':
      return reportUndescribed(collectionError, snapshot)
    case 'silent peer': {
      const { host, peer, reason } = collectionError
      const text: string = `${host} has the unicast peer ${peer}, which does not report its configuration: ${reason}`
      const nameAll = elsewhere(fix('Name all directors', `lvs-checks status ${quoteWord(host)} OTHER`))
      return report('description-missing', text, {
        values: { reason, peer },
        actions: collectionError.actions ?? [nameAll],
      })
    }
    case 'outdated copies':
      return reportCopies(collectionError)
    case 'ignored file': {
      const { host, named, read } = collectionError
      const text: string = `the site file names ${named} for ${host}, but its agent reads ${read}`
      const renew = fix(`Run lvs-checks objects nrpe again, and install the new file on ${host}`)
      return report('site-outdated', text, { actions: [renew] })
    }
    case 'lost entries': {
      const isOfTable = snapshot.sources?.some(({ description }) => description?.withoutKeepalived)
      const text: string = `no director has ${joinWords(collectionError.entries, 3)} in its ${isOfTable ? 'IPVS table' : 'keepalived.conf'}, although the site file does`
      const actions = collectionError.actions ?? [
        fix('Restore the configuration of the directors'),
        orElse(fix('If the change was intended, remove the entry from the site file')),
      ]
      return report('site-outdated', text, {
        about: { vips: collectionError.vips },
        actions,
        variant: 'lost',
      })
    }
    case 'other mismatch':
      return report('site-outdated', `the site file does not fit the directors: ${collectionError.reason}`, {
        actions: collectionError.actions ?? [fix('Correct the site file')],
      })
    case 'unmonitored ports':
      return reportPorts(collectionError)
    case 'outdated objects':
      return reportObjects(collectionError, snapshot)
    case 'no store':
      return report(
        'cannot-store',
        `the monitoring host cannot write to its state directory: ${collectionError.reason}`,
        {
          actions: collectionError.actions,
        },
      )
  }
}

/**
 * Reports a director that has not sent its configuration (`silence` says why), unless another problem explains that.
 * A copy of its file on the monitoring host is enough, except with --configuration.
 * A rule with the trait `hides configuration` is such an explanation. `isOld`: the agent is too old to describe its director.
 */
function reportUndescribed(
  { host, isOld, usesSsh }: Of<'no description'>,
  { sources = [], reports, collectionErrors = [], isOnlyConfiguration }: Snapshot,
): Finding | undefined {
  const { silence, copy } = findNamed(sources, host) ?? {}
  if (silence === undefined || (copy !== undefined && !isOnlyConfiguration)) return undefined
  const isExplained: boolean =
    collectionErrors.some(
      collectionError => collectionError.kind === 'silent agent' && collectionError.host === host,
    ) ||
    reports.some(
      report =>
        report.host === host && report.problems.some(({ rule }) => hasTrait(rule, 'hides configuration')),
    )
  if (isExplained) return undefined
  const more: string = usesSsh ? '' : ', and its file from lvs-checks objects nrpe'
  const upgrade: Action = fix(
    `Upgrade this host: install the current package nagios-plugins-lvs there${more}`,
  )
  const text = say`${thisHost} does not report its configuration: ${silence.text}`
  return report('description-missing', text, {
    values: { reason: silence.text },
    actions: silence.hint ?? (isOld && !isOnlyConfiguration ? [upgrade] : []),
  })
}

function reportCopies({ hosts, file, setting, isInSiteFile }: Of<'outdated copies'>): Finding {
  const [director, ...others] = hosts
  const rest: string =
    others.length === 0
      ? ''
      : ` (and so ${others.length === 1 ? 'does that' : 'do those'} of ${joinWords(others)})`
  const remove: string = isInSiteFile
    ? 'Replace config: in the site file by name: and address:'
    : 'Name the directors instead of their files'
  return report('copy-outdated', `the copy ${file} differs from ${director} in ${setting}${rest}`, {
    values: { file, director, setting },
    actions: [fix(`${remove}, or copy the file again`)],
  })
}

/**
 * Reports ports of VIPs without a test request. `serving` and `lacking` are the directors that serve the first one, or do not.
 */
function reportPorts({ ports: [first = '', ...others], serving, lacking }: Of<'unmonitored ports'>): Finding {
  const { host: vip, port } = parseEndpoint(first) ?? {}
  const serve: string = `${withVerb(serving, 'serves', 'serve', 3)} ${first}`
  const text: string =
    lacking.length === 0
      ? `${serve}, but no test request covers this port`
      : `only ${serve}, and no test request covers this port. After a failover to ${joinWords(lacking, 3)}, its clients would be refused`
  const more: string = others.length === 0 ? '' : `. The site file also lacks ${joinWords(others, 3)}`
  const add: string =
    lacking.length === 0 ? `Add ${first}` : `Serve ${first} on ${joinWords(lacking, 3)} too, and add it`
  return report('port-not-monitored', text + more, {
    about: { vips: vip === undefined ? [] : [vip] },
    values: { port, directors: serving.join(' ') },
    actions: [
      // The step avoids a whole line of YAML, because a notification drops a step that contains quotes.
      fix(`${add} to services in the site file, with check: http or check: tcp`),
      orElse(fix('If clients do not use it, add it with check: none')),
    ],
  })
}

/** Reports that the generated monitoring objects are outdated. `isComplete`: `command` prints the further steps itself. */
function reportObjects(
  { added, removed, command, isComplete }: Of<'outdated objects'>,
  { layout }: Snapshot,
): Finding {
  const text: string =
    added.length > 0
      ? `the generated files do not monitor ${joinWords(added, 3)}`
      : removed > 0
        ? `the generated files monitor ${count(removed, 'host or service', 'hosts or services')} that the cluster no longer has`
        : clusterRules['not-monitored'].when
  const actions: Action[] = [fix('Generate them again', command)]
  if (layout.realServers.length > 0 && !isComplete)
    actions.push(fix('For new servers, set up the agents again', 'lvs-checks docs guide'))
  return report('not-monitored', text, { values: { added: added.length, removed }, actions })
}
