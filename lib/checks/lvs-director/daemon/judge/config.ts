import { describeAge } from '@lvs/host/data'
import { daemon, fix, inspect, runAfter } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { adviseLoad } from '#shared/loaded-config/pending-edit.ts'
import type { DirectorView } from '../../director-view.ts'
import { report } from '../rules.ts'

/** Reports a keepalived.conf that is unreadable, empty, not the file that keepalived uses, or changed but not loaded. */
export function judgeConfig(view: DirectorView): Finding[] {
  if (view.facts.needsNoKeepalived) return []
  return [...(judgeNextBoot(view) ?? judgeOldCopy(view)), ...judgeFile(view)]
}

/**
 * Reports a keepalived whose service would start it with another file.
 * Somebody has started it by hand, or has changed the options of the service.
 */
function judgeNextBoot({ facts: { config: file, configAtBoot } }: DirectorView): Finding[] | undefined {
  if (configAtBoot === undefined) return undefined
  const text = `keepalived runs with ${file}, but its service would start it with ${configAtBoot}`
  const actions = [
    fix(`If ${file} is right, add it to the options of the service`, daemon.cat),
    runAfter('If not, stop this keepalived, then', daemon.restart),
  ]
  return [report('config-elsewhere', text, { values: { file, expected: configAtBoot }, actions })]
}

function judgeOldCopy({ facts: { config: file, configOriginal } }: DirectorView): Finding[] {
  if (configOriginal === undefined) return []
  const text = `keepalived runs with ${file}, which looks like a copy of ${configOriginal}`
  const actions = [
    fix('If this is a mistake, correct the options of its service', daemon.cat),
    fix('If not, give the file another ending'),
  ]
  return [report('config-elsewhere', text, { values: { file, expected: configOriginal }, actions })]
}

function judgeFile({ facts, loaded, age }: DirectorView): Finding[] {
  const { config: file, otherConfig } = facts
  if (otherConfig !== undefined) {
    const text = `keepalived runs with ${otherConfig}, not with ${file}`
    const actions = [
      fix(`If this is right, run the checks with --config ${quoteWord(otherConfig)}`),
      fix('If not, correct the options of its service', daemon.cat),
    ]
    return [report('config-elsewhere', text, { values: { file: otherConfig, expected: file }, actions })]
  }
  if (!facts.expected.ok) {
    const { text, hint, kind } = facts.expected
    return [report('config-unreadable', text, { values: { file, failure: kind }, actions: hint })]
  }
  const lint = `check_keepalived_config ${quoteWord(file)}`
  const { instances, virtualServers, conditional, configId, newest } = facts.expected.value
  if (instances.length === 0 && virtualServers === 0) {
    const text = `${file} contains neither an instance nor a virtual server`
    const useId = `If the id of this host is not ${configId}, use --config-id ID: lines with another @ID were ignored`
    const actions = [conditional ? fix(useId) : inspect('Check the file', lint)]
    return [report('nothing-configured', text, { values: { file }, actions })]
  }
  if (newest === undefined || loaded !== 'no' || age === undefined) return []
  const seconds = (facts.now - newest.modified) / 1000
  const text = `${newest.path} was changed ${describeAge(seconds)} ago, but keepalived has not loaded it since`
  const values = { file: newest.path, seconds: Math.round(seconds) }
  const details = [`keepalived has been running for ${describeAge(age)}`]
  return [report('config-not-loaded', text, { values, actions: adviseLoad(file), details })]
}

/** Returns a line for -v: when the configuration was changed, and whether it is loaded. */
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
