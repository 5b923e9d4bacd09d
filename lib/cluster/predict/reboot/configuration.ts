/** Predicts which keepalived configuration and which IPVS table a director has after a reboot. */

import { elsewhere, fix, inspect } from '@lvs/host/findings'
import { rulesFiles } from '@lvs/host/system'
import { formatPhrase, joinWords, quoteWord } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern, Problem } from '#model/problem.ts'
import { findRule } from '#rules/rule-index.ts'
import type { BootAnswer } from '#wire/boot.ts'
import type { Description, Mistake } from '#wire/description/description.ts'
import type { PredictedChange } from '../prediction.ts'
import { findTestFailure, preventsStart } from '../reload/pending.ts'
import { aboutServices, nameServices } from '../sentences.ts'

interface Judged {
  readonly concerns: Concern[]
  readonly changes: PredictedChange[]
  /** True if keepalived does not start with this file. */
  readonly isFatal?: true
}

/**
 * Judges the file that keepalived loads after a boot: the one on disk (`edited`), which may differ from the loaded one.
 * It reports a file that prevents the start, or else one that keepalived has not `loaded`, or may not have.
 * `strict` is set if it has reload_check_config. `insecure`: it also has scripts, but no enable_script_security.
 */
export function judgeConfiguration(cluster: Cluster, host: string, strict: BootAnswer['strict']): Judged {
  const description = cluster.findDirector(host)?.description
  if (description === undefined || description.withoutKeepalived) return { concerns: [], changes: [] }
  const { file, loaded, mistakes = [], refusedFor } = description.edited ?? description
  const about = { host }
  const subject = 'the loaded configuration'
  const fatalMistake = mistakes.find(preventsStart)
  const test = inspect('Test the file', `check_keepalived_config --keepalived-test ${quoteWord(file)}`)
  // `refusedFor: 'test'`: the file has failed the test of reload_check_config at the last reload.
  const refusal =
    refusedFor === 'test'
      ? { text: 'the file has failed the test of keepalived', actions: [test] }
      : undefined
  const fatal: Omit<Mistake, 'rule'> | undefined =
    fatalMistake ?? (strict && (findTestFailure(mistakes, strict === 'insecure') ?? refusal))
  if (fatal !== undefined) {
    const { text, actions, place = file } = fatal
    const concern: Concern = {
      rule: 'file-prevents-start',
      state: 'WARNING',
      text: 'keepalived does not start',
      because: fatalMistake ? text : `${text}. With reload_check_config, each mistake prevents the start`,
      actions,
      location: `${host}:${place}`,
      about,
    }
    return { concerns: [concern], changes: [{ effect: 'lost', subject, detail: text }], isFatal: true }
  }
  if (loaded === 'stopped') return { concerns: [], changes: [] }
  if (loaded === 'yes')
    return { concerns: [], changes: [{ effect: 'restored', subject, detail: `by ${file}` }] }
  const isKnown: boolean = loaded === 'no'
  const because: string = isKnown
    ? `${file} has changed since keepalived loaded it`
    : `${file} is newer than keepalived, and no log shows a reload`
  const concern: Concern = {
    rule: isKnown ? 'file-not-loaded' : 'boot-unknown',
    state: isKnown ? 'WARNING' : 'UNKNOWN',
    text: `keepalived ${isKnown ? 'starts' : 'may start'} with a different configuration`,
    because,
    actions: [
      elsewhere(inspect(`Ask what this file does: use --reload ${host} instead of --reboot ${host}`)),
    ],
    about,
  }
  return {
    concerns: [concern],
    changes: [{ effect: isKnown ? 'lost' : 'not found', subject, detail: because }],
  }
}

function findRulesFile({ model }: Description): string | undefined {
  return model.otherServers?.find(({ origin }) => origin === 'rules file')?.mark.file
}

/**
 * Judges the IPVS entries that do not come from keepalived. The boot loads a rules file.
 * For any other entry, it is unknown whether its program starts.
 */
function judgeOthers(
  { services, problems }: Cluster,
  host: string,
  description: Description,
  getsClients: () => boolean,
): Judged {
  const file: string | undefined = findRulesFile(description)
  const own = problems.filter(problem => problem.host === host && problem.check === 'check_ipvs_drift')
  // A mistake of the rules file: loading it loses a service, or the problem is about the file itself (`shows`).
  const mistake =
    own.find(({ values }) => values.losesService !== undefined) ??
    (file ? own.find(({ shows }) => shows === 'file') : undefined)
  if (mistake !== undefined) return judgeRulesMistake(mistake, getsClients)
  const restored: PredictedChange[] = file
    ? [{ effect: 'restored', subject: 'the IPVS table', detail: `by ${file}` }]
    : []
  const unknown = services.filter(({ origin, isUnused }) => origin === 'table' && !isUnused)
  if (unknown.length === 0) return { concerns: [], changes: restored }
  const subject: string = nameServices(unknown.map(({ key }) => ({ key })))
  const concern: Concern = {
    rule: 'boot-unknown',
    state: 'UNKNOWN',
    text: `${subject} may be missing from the IPVS table`,
    because: 'the checks do not know which program fills the table',
    actions: [elsewhere(inspect(`Check on ${host} that the boot starts this program`))],
    about: aboutServices(unknown, host),
  }
  return { concerns: [concern], changes: [...restored, { effect: 'not found', subject }] }
}

/** Judges a problem of the rules file of ipvsadm. `losesService`: loading stops before a virtual server has a real server. */
function judgeRulesMistake(
  { rule, state, text, values, actions, host }: Problem,
  getsClients: () => boolean,
): Judged {
  const [subject, because] = ['the IPVS table', formatPhrase(text)]
  // On Red Hat, a clean shutdown may replace the file with the table.
  const isLost: boolean = values.losesService === true && values.file !== rulesFiles.redHat
  const isUnknown: boolean = state === 'UNKNOWN'
  const concern: Concern = {
    rule: isLost ? 'lost-at-boot' : isUnknown ? 'boot-unknown' : 'not-found-at-boot',
    state: isLost && getsClients() ? 'CRITICAL' : isUnknown ? 'UNKNOWN' : 'WARNING',
    text: isLost
      ? 'its IPVS table lacks all real servers of a virtual server'
      : `${subject} may be incomplete`,
    because,
    actions,
    about: { host },
    values: { kind: 'table', name: rule },
  }
  return {
    concerns: [concern],
    changes: [{ effect: isLost ? 'lost' : 'not found', subject, detail: because }],
  }
}

/**
 * Reports what the IPVS table lacks after a boot, such as entries that were set by hand.
 * `getsVips` returns true if the director is MASTER again after its start.
 */
export function judgeTable(cluster: Cluster, host: string, getsVips: () => boolean): Judged {
  const description = cluster.findDirector(host)?.description
  // If keepalived may not have loaded its file, that explains the differences of the table, and judgeConfiguration() reports it.
  if (description?.loaded !== 'yes') return { concerns: [], changes: [] }
  const getsClients = (): boolean => description.withoutKeepalived !== undefined || getsVips()
  const { concerns, changes }: Judged = judgeOthers(cluster, host, description, getsClients)
  const rules: string | undefined = findRulesFile(description)
  for (const problem of cluster.problems) {
    const { check, rule, about, values } = problem
    const setByHand = check === 'check_ipvs_drift' ? findRule(check, rule)?.setByHand : undefined
    // `setByHand` names what only ipvsadm can have set, such as `the weight`. `otherOwner`: a program changes the table too.
    if (problem.host !== host || setByHand === undefined || values.otherOwner !== undefined) continue
    const { realServers = [], services = [] } = about
    const owner = `${realServers.length > 0 ? `${joinWords(realServers, 3)} in ` : ''}${joinWords(services, 3) || 'the IPVS table'}`
    const subject = `${setByHand} of ${owner}`
    changes.push({ effect: 'not found', subject })
    concerns.push({
      rule: 'not-found-at-boot',
      state: 'WARNING',
      text: `${subject} may be gone`,
      because: formatPhrase(problem.text),
      actions: [
        fix(
          rules === rulesFiles.redHat
            ? `To keep it after a crash too, write the output of ipvsadm-save -n to ${rules}`
            : `To keep it, write it into ${rules ?? 'keepalived.conf'} on all directors`,
        ),
      ],
      location: `${host}:${rules ?? description.file}`,
      about: { ...about, host },
      values: { kind: 'table', name: rule },
    })
  }
  return { concerns, changes }
}
