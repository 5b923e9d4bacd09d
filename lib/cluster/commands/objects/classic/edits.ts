/** Compares a generated file that the user has edited with the new one: what it lacks, and which keys replace its edits. */

import { basename } from 'node:path'
import { orderBy } from '@lvs/host/data'
import {
  type CheckCall,
  type Checks,
  isSecretOption,
  keyOfCall,
  tableCommand,
  valuesOf,
} from '@lvs/objects/plan'
import { toSiteKey } from '@lvs/objects/site'
import { clean, quoteWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Format, GeneratedFile } from '../files.ts'
import { wasMadeFrom } from '../publish/header.ts'
import { type Definition, listStrings, readDefinitions, readNrpeDefinitions } from './definitions.ts'
import { renderSettings, type Setting } from './site-file.ts'

/**
 * One difference between the edited file and the new one. `text` is a line for the output, and `unmonitored` what lacks a check
 * because of it. `setting` is the path and the value in the site file that would have the same effect as the edit.
 */
interface Difference {
  readonly text?: string
  readonly unmonitored?: string
  readonly setting?: Setting
}

interface Comparison {
  /** The definitions of the edited file and of the new one, by their labels. */
  readonly old: ReadonlyMap<string, Definition>
  readonly wanted: ReadonlyMap<string, Definition>
  /** True if the edited file was generated with the same text as the new one. Otherwise the cluster may have changed too. */
  readonly isCurrent: boolean
}

/** The options that name what is checked. keepalived.conf decides their values. */
const subjectOptions: readonly string[] = [
  'vip',
  'port',
  'health-check',
  'realserver',
  'certificate-server',
  'certificate-name',
]
/** The other options whose values are derived from the cluster. If one differs, the file may be out of date instead of edited. */
const derivedOption: RegExp =
  /^(?:method|gateway|tunnel|health-port|connections|director|config|nrpe|generated|regenerate|call)$/
/** Matches the names of the NRPE commands that this program generates. */
const generatedCommand: RegExp = /^(?:check_(?:lvs|ipvs|vip|keepalived)_|lvs_)/
const maxLines: number = 20

/**
 * Describes how an edited file differs from the newly generated `file`.
 * @param edited the whole text of the file that is kept
 * @param format that of the publication
 * @returns what stays unmonitored, and lines to print. Those of the site file come last, and are not indented
 */
export function describeEdits(
  edited: string,
  file: GeneratedFile,
  format: Format,
  checks: Checks,
): { unmonitored: string[]; lines: string[] } {
  const read = (text: string) =>
    new Map(readCompared(text, file, format, checks).map(each => [labelOf(each), each]))
  const content: string = edited.replace(/^\ufeff|\r/g, '')
  const files: Comparison = {
    old: read(content),
    wanted: read(file.text),
    isCurrent: wasMadeFrom(content, file.text),
  }
  const differences: Difference[] = [
    ...[...files.wanted].flatMap(([label, wanted]) => {
      const old: Definition | undefined = files.old.get(label)
      return old === undefined ? describeMissing(wanted, files) : compareDefinitions(old, wanted, files)
    }),
    ...[...files.old].flatMap(([label, old]) => (files.wanted.has(label) ? [] : describeSurplus(old))),
    ...listBrokenCalls(files),
    ...compareAllowed(content, file),
  ]
  // The differences with a setting or a lost check come first, because the list is cut.
  const sorted: Difference[] = differences.toSorted(
    orderBy(({ setting, unmonitored }) => (setting ?? unmonitored) === undefined),
  )
  const texts: string[] = uniq(sorted.flatMap(({ text }) => text ?? []))
  const settings: string[] = renderSettings(differences.flatMap(({ setting }) => (setting ? [setting] : [])))
  const lines: string[] = [
    `${clean(file.path)} was changed by hand, and is kept.${texts.length > 0 ? ' It differs from the new file:' : ''}`,
    ...texts.slice(0, maxLines).map(text => `  ${clean(text)}`),
    ...(texts.length > maxLines ? [`  … and ${texts.length - maxLines} more`] : []),
    ...(files.isCurrent
      ? []
      : ['Some differences are no edits: the cluster or this program has changed since.']),
    ...(settings.length === 0
      ? []
      : [
          'These keys of the site file replace the edits. Add them, or change the values that it has:',
          '',
          ...settings,
          '',
        ]),
  ]
  return {
    unmonitored: uniq(differences.flatMap(({ unmonitored }) => unmonitored ?? [])).map(clean),
    lines,
  }
}

/**
 * Reads the definitions to compare. Host groups and dependencies are skipped, because they follow from the hosts and services.
 */
function readCompared(text: string, file: GeneratedFile, format: Format, checks: Checks): Definition[] {
  if ((file.format ?? format) === 'nrpe')
    return readNrpeDefinitions(text, basename(file.path, '.cfg'), checks)
  return readDefinitions(text, format, checks).filter(({ type }) => !/hostgroup|dependency/.test(type))
}

function labelOf({ type, name, host }: Definition): string {
  return `the ${type} ${name}${host === undefined ? '' : ` on ${host}`}`
}

/** Describes a definition that the edited file lacks. If the user may have an own one, the setting declares that it exists. */
function describeMissing(wanted: Definition, { old, isCurrent }: Comparison): Difference[] {
  const { type, name, host } = wanted
  const text = `${labelOf(wanted)} is missing`
  const hasServices: boolean = old.values().some(each => each.host === (host ?? name))
  // If the user has removed a host but kept its services, the host is defined elsewhere.
  if (type === 'host') return [{ text, setting: hasServices ? [['existing-hosts'], [name]] : undefined }]
  if (host === undefined) return [{ text }]
  if (type === 'command') {
    // A command may have aliases, which no generated service calls: those without the host, and check_ipvs_drift.
    const isCalled: boolean =
      wanted.call?.check === 'check_lvs_realserver' ? name.endsWith(`_${host}`) : name !== 'check_ipvs_drift'
    return isCalled ? [{ text, unmonitored: `the services that call ${name} on ${host}` }] : []
  }
  const setting: Setting = [['existing-services', host], [name]]
  // The monitoring system refuses the dependencies on NRPE unless the user has such a service.
  if (name === 'NRPE' && hasServices) return [{ text, setting }]
  // Only a current file proves that the user has removed the service. Otherwise the service may be new.
  return [{ text, unmonitored: `${name} on ${host}`, setting: isCurrent ? setting : undefined }]
}

function describeSurplus(old: Definition): Difference[] {
  return [{ text: `${labelOf(old)} is no longer generated, or belongs in a file of your own` }]
}

/** Lists the services of the edited file whose commands the new files for NRPE do not have. */
function listBrokenCalls({ old, wanted }: Comparison): Difference[] {
  const byHost = Map.groupBy(wanted.values(), ({ host }) => host)
  return [...old.values()].flatMap(({ name, host, command = '' }) => {
    // The NRPE file of a host also has aliases: check_ipvs_drift for `tableCommand`, and shorter names without the VIP or host.
    const called: string = command === 'check_ipvs_drift' ? tableCommand : command
    const exists: boolean = (byHost.get(host) ?? []).some(each => `${each.command}_`.startsWith(`${called}_`))
    if (exists || !generatedCommand.test(command)) return []
    return {
      text: `the service ${name} on ${host} calls ${command}, which the new files for NRPE lack`,
      unmonitored: `${name} on ${host} (its NRPE command is gone)`,
    }
  })
}

/**
 * Compares allowed_hosts of an NRPE file. A comment counts too: `lvs-checks permissions` leaves one after moving the addresses.
 */
function compareAllowed(edited: string, { path, text }: GeneratedFile): Difference[] {
  const [inEdited = [], inNew = []]: string[][] = [edited, text].map(
    each => /^#?allowed_hosts=(.*)/m.exec(each)?.[1]?.match(/[^\s,]+/g) ?? [],
  )
  const added: string[] = inEdited.filter(each => !inNew.includes(each))
  const lacking: string[] = inNew.filter(each => inEdited.length > 0 && !inEdited.includes(each))
  return [
    ...added.map(
      (each): Difference => ({ text: `allowed_hosts has ${each}`, setting: [['monitoring'], [each]] }),
    ),
    ...lacking.map(each => ({
      text: `allowed_hosts lacks ${each}`,
      unmonitored: `${basename(path, '.cfg')} from ${each}`,
    })),
  ]
}

/**
 * Compares one definition of both files: its directives (`values`), and then the options of its check (`call`).
 * Among the directives, only those of a template have keys in the site file.
 */
function compareDefinitions(old: Definition, wanted: Definition, files: Comparison): Difference[] {
  const label: string = labelOf(wanted)
  if (wanted.type === 'command' && wanted.call && !old.call) return [{ text: `${label} runs something else` }]
  const directives: Difference[] = Object.keys({ ...old.values, ...wanted.values }).flatMap(name => {
    const value: string | undefined = old.values[name]
    if (value === wanted.values[name]) return []
    const setting = wanted.type === 'template' ? toSetting(name, value ?? '') : undefined
    // A command line or a custom variable may contain a password.
    const shown: string = /^(?:_|vars\.|check_command|command_line)/.test(name)
      ? 'differs'
      : `is ${value ?? 'missing'}`
    return {
      text: `${label}: ${name} ${shown}${setting ? '' : ' (the site file has no key for this)'}`,
      setting,
    }
  })
  // The key contacts replaces the default group, so it needs the users and the groups.
  const hasContacts: boolean = directives.some(({ setting }) => setting?.[0][0] === 'contacts')
  const contacts: Difference[] = Object.entries(hasContacts ? old.values : {})
    .map(([name, value]) => ({ setting: toSetting(name, value) }))
    .filter(({ setting }) => setting?.[0][0] === 'contacts')
  return [
    ...directives,
    ...contacts,
    ...(old.call && wanted.call ? compareOptions(old.call, wanted.call, wanted, files) : []),
  ]
}

/** Compares the options of the edited call (`old`) with those of the new one. `false` stands for an option that `old` lacks. */
function compareOptions(
  old: CheckCall,
  call: CheckCall,
  wanted: Definition,
  files: Comparison,
): Difference[] {
  const label: string = labelOf(wanted)
  return Object.keys({ ...old.options, ...call.options }).flatMap((name): Difference[] => {
    const [inEdited, inNew] = [valuesOf(old.options[name]), valuesOf(call.options[name])]
    if (`${inEdited}` === `${inNew}`) return []
    const value = old.options[name] ?? false
    const isSecret: boolean = isSecretOption([name, value])
    // Writes the option as on a command line. A flag has no value, and that of a secret is not shown.
    const write = (values: readonly string[]): string =>
      quoteWords(values.flatMap(each => (each === 'true' || isSecret ? `--${name}` : [`--${name}`, each])))
    const lacking: string[] = inNew.filter(each => !inEdited.includes(each))
    const isSubject: boolean = subjectOptions.includes(name)
    // In an outdated file, only an option that is present and does not follow from the cluster counts as an edit.
    const mayBeEdit: boolean = files.isCurrent || (value !== false && !isSubject && !derivedOption.test(name))
    if (!mayBeEdit && !isSubject && derivedOption.test(name))
      return [{ text: `${label}: --${name} is out of date` }]
    // The site file can switch off a flag, but cannot remove an option with a value.
    const canBeSetting: boolean = mayBeEdit && (value !== false || call.options[name] === true)
    const path = canBeSetting && !isSecret ? locateOptions(wanted, call, files) : undefined
    return [
      {
        text: value === false ? `${label} lacks ${write(inNew)}` : `${label} has ${write(inEdited)}`,
        unmonitored:
          isSubject && lacking.length > 0
            ? `${write(lacking)} of ${call.check} on ${wanted.host}`
            : undefined,
        setting: path && [[...path, name], value],
      },
    ]
  })
}

/** Returns the path of the options of a service or a command in the site file, if that has one. */
function locateOptions(
  { host = '' }: Definition,
  call: CheckCall,
  { wanted }: Comparison,
): string[] | undefined {
  const { check, options } = call
  const pool: string = `${options.pool}`.replace(/^FWM/, 'fwmark')
  // --pool names a virtual server: `192.0.2.10:80`, `[2001:db8::10]:80` or a firewall mark.
  if (/^(?:[\d[]|fwmark)/.test(pool)) return ['services', pool, 'pool']
  if (call.mode === 'remote' || check === 'check_lvs_cluster') return undefined
  // The host of a test request is its VIP, and the site file has these options under VIP:PORT.
  const { address, address6 } = wanted.get(labelOf({ type: 'host', name: host, values: {} }))?.values ?? {}
  const vip: string | undefined = (address ?? address6)?.replaceAll('"', '')
  if (check === 'check_vip_service' && vip) return ['services', toSiteKey(keyOfCall(vip, call)), 'options']
  return ['hosts', host, 'options', check]
}

/**
 * Converts a directive of a template to a setting of the site file, if that has one. `text` is empty for a removed directive.
 * Nagios counts in minutes and separates names by commas. Icinga 2 writes a unit, and quotes its names.
 */
function toSetting(directive: string, text: string): Setting | undefined {
  const names: string[] = /^["[]/.test(text) ? listStrings(text) : (text.match(/[^\s,+][^,]*/g) ?? [])
  switch (directive) {
    case 'contacts':
    case 'users':
      return [['contacts', 'users'], names]
    case 'contact_groups':
    case 'groups':
      return [['contacts', 'groups'], names]
    case 'check_interval':
    case 'retry_interval': {
      const time: string = /^[\d.]+$/.test(text) ? `${Math.round(Number(text) * 60)}s` : text
      return text ? [['check', directive === 'check_interval' ? 'interval' : 'retry'], time] : undefined
    }
    case 'max_check_attempts':
      return text ? [['check', 'attempts'], Number(text)] : undefined
    case 'check_period':
    case 'notification_period':
      return names[0] ? [['period'], names[0]] : undefined
    default:
      return undefined
  }
}
