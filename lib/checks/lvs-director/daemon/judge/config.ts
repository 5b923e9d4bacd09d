import { describeAge } from '../../../../core/days.ts'
import { type Finding, reportUnknown, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import type { DirectorView } from '../../director-view.ts'

/** Whether keepalived.conf can be read, contains anything, and is loaded. */
export function judgeConfig({ facts, expected, loaded, age }: DirectorView): Finding[] {
  if (facts.otherConfig !== undefined) {
    const text = `keepalived runs with ${facts.otherConfig}, not with ${facts.config}`
    const hint = `If this is right, run the checks with --config ${quoteWord(facts.otherConfig)}. If not, correct the options of its service: systemctl cat keepalived`
    return [state('WARNING', text, { rule: 'config-elsewhere', hint })]
  }
  if (!facts.expected.ok) return [reportUnknown('config-unreadable', facts.expected)]
  if (expected === undefined) return []
  const { instances, virtualServers, conditional, configId, newest } = expected
  if (instances.length === 0 && virtualServers === 0) {
    const text = `${facts.config} contains neither an instance nor a virtual server`
    const hint = conditional
      ? `If the id of this host is not ${configId}, use --config-id ID: lines with another @ID were ignored`
      : `Check the file: check_keepalived_config ${quoteWord(facts.config)}`
    return [state('UNKNOWN', text, { rule: 'nothing-configured', hint })]
  }
  if (newest === undefined || loaded !== 'no' || age === undefined) return []
  const changed = describeAge((facts.now - newest.modified) / 1000)
  const text = `${newest.path} was changed ${changed} ago, but keepalived has not loaded it since`
  const hint = `Check the change: check_keepalived_config ${quoteWord(facts.config)}. Then load it: systemctl reload keepalived`
  const details = [`keepalived has been running for ${describeAge(age)}`]
  return [state('WARNING', text, { rule: 'config-not-loaded', hint, details })]
}

/** A line for -v. */
export function describeConfig({ facts, expected, loaded, keepalived }: DirectorView): string[] {
  const newest = expected?.newest
  if (newest === undefined || keepalived === undefined) return []
  const words = {
    yes: 'and keepalived has loaded it',
    soon: 'but keepalived has not loaded it yet',
    no: 'but keepalived has not loaded it',
    unknown: 'after the start of keepalived, which may not have loaded it',
  }
  return [
    `${newest.path} was changed ${describeAge((facts.now - newest.modified) / 1000)} ago, ${words[loaded]}`,
  ]
}
