import { fix, look } from '../../../../core/action.ts'
import { describeAge } from '../../../../core/days.ts'
import type { Finding } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import type { DirectorView } from '../../director-view.ts'
import { report } from '../rules.ts'

/** Whether keepalived.conf can be read, contains anything, and is loaded. */
export function judgeConfig({ facts, expected, loaded, age }: DirectorView): Finding[] {
  if (facts.otherConfig !== undefined) {
    const text = `keepalived runs with ${facts.otherConfig}, not with ${facts.config}`
    const actions = [
      fix(`If this is right, run the checks with --config ${quoteWord(facts.otherConfig)}`),
      fix('If not, correct the options of its service', 'systemctl cat keepalived'),
    ]
    return [
      report('config-elsewhere', text, {
        values: { file: facts.otherConfig, expected: facts.config },
        actions,
      }),
    ]
  }
  if (!facts.expected.ok) {
    const { text, hint, kind } = facts.expected
    return [
      report('config-unreadable', text, { values: { file: facts.config, failure: kind }, actions: hint }),
    ]
  }
  const lint = `check_keepalived_config ${quoteWord(facts.config)}`
  if (expected === undefined) return []
  const { instances, virtualServers, conditional, configId, newest } = expected
  if (instances.length === 0 && virtualServers === 0) {
    const text = `${facts.config} contains neither an instance nor a virtual server`
    const action = conditional
      ? fix(
          `If the id of this host is not ${configId}, use --config-id ID: lines with another @ID were ignored`,
        )
      : look('Check the file', lint)
    return [report('nothing-configured', text, { values: { file: facts.config }, actions: [action] })]
  }
  if (newest === undefined || loaded !== 'no' || age === undefined) return []
  const seconds = (facts.now - newest.modified) / 1000
  const text = `${newest.path} was changed ${describeAge(seconds)} ago, but keepalived has not loaded it since`
  return [
    report('config-not-loaded', text, {
      values: { file: newest.path, seconds: Math.round(seconds) },
      actions: [look('Check the change', lint), fix('Then load it', 'systemctl reload keepalived')],
      details: [`keepalived has been running for ${describeAge(age)}`],
    }),
  ]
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
