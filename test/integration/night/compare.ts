import { type DirectorFault, directorFaults, directors } from './events.ts'
import { type ExpectedMail, isServed, type Step, type Trouble, type World } from './model.ts'
import type { Mail } from './recorder.ts'
import { contacts } from './site.ts'
import type { System } from './systems.ts'

/** A mail, as its recipient understands it. All but `to` and `subject` are empty unless it is about a service of the cluster. */
export interface Notification extends Pick<Mail, 'to' | 'subject'> {
  readonly type: string
  readonly service: string
  readonly state: string
  /** The first line of the check. */
  readonly info: string
  readonly body: string
}

export function readMail({ to, subject, body }: Mail, system: System): Notification {
  const { type = '', service = '', state = '' } = system.subject.exec(subject)?.groups ?? {}
  return { to, subject, body, type, service, state, info: system.info.exec(body)?.[1]?.trim() ?? '' }
}

export function countMails({ mails }: Step): number {
  return mails.flatMap(({ question }) => contacts[question]).length
}

/**
 * Lists what is wrong with the mails of a step.
 * @param outputs what the checks have printed
 */
export function compareMails(
  step: Step,
  seen: readonly Notification[],
  outputs: readonly string[],
): string[] {
  const unexpected = new Set(seen)
  const faults = step.mails.flatMap(expected =>
    contacts[expected.question].flatMap(contact => {
      const found = [...unexpected].find(each => each.to === `${contact}@localhost` && fits(each, expected))
      if (found === undefined) return `${contact} got no ${describeMail(expected)}`
      unexpected.delete(found)
      return compareText(found, expected, step, outputs).map(fault => `${found.subject} ${fault}`)
    }),
  )
  return [...new Set(faults), ...[...unexpected].map(({ to, subject }) => `${to} also got ${subject}`)]
}

export function describeMail({ type, question, sender }: ExpectedMail): string {
  return `${type} ${question}${sender === 'news' ? '+' : ''}`
}

function fits({ type, service }: Notification, expected: ExpectedMail): boolean {
  const numbers = { main: [''], state: [''], news: [' 2', ' 3'], either: ['', ' 2', ' 3'] }[expected.sender]
  return type === expected.type && numbers.some(number => service === expected.question + number)
}

function compareText(
  mail: Notification,
  expected: ExpectedMail,
  { world }: Step,
  outputs: readonly string[],
): string[] {
  const { info } = mail
  const isUnchanged = outputs.some(each => each.split(/ \| |\n/, 1)[0] === info)
  const rules: Rule[] = [
    [isUnchanged, 'differs from the first line of the check'],
    [!/[\w-]{60}/.test(mail.body), 'has a line of base64'],
    [
      !/ OK - (Some c|C)lients (may|wait|get (?!answers))| CRITICAL - (Clients are|Our own)/.test(info),
      'contradicts its state',
    ],
    ...(expected.type === 'PROBLEM' ? listProblemRules(mail, expected, world) : []),
    ...(expected.type === 'RECOVERY' ? listRecoveryRules(mail, expected) : []),
  ]
  return rules.flatMap(([isMet, fault]) => (isMet ? [] : fault))
}

type Rule = readonly [isMet: boolean, fault: string]

/** A phone shows so many characters. */
const preview = 160

function listProblemRules(
  { state, info, body }: Notification,
  { incident, remaining, sender }: ExpectedMail,
  world: World,
): Rule[] {
  const expected = incident[0]?.state
  const [first] = incident
  if (first !== undefined && 'own' in first)
    return [
      [state === expected, `is not ${expected}`],
      [names(info, first), `does not say that ${first.own}`],
      [!/lvs\d is|get no answer/.test(body), 'blames the cluster'],
    ]
  const fixes = incident.flatMap(each => listFaults(each, world)).map(each => commands[each])
  const isOther = (each: Trouble) => 'port' in each && !incident.some(own => nameOf(own) === nameOf(each))
  const others = sender === 'news' ? remaining.filter(isOther) : []
  const [who = '', ...why] = info.split('. ')
  return [
    [state === expected, `is not ${expected}`],
    [info.length <= preview, `has a first line of more than ${preview} characters`],
    [
      new RegExp(`^LVS CLUSTER ${expected} - (?:Clients|Test requests) `).test(who),
      'does not start with the clients',
    ],
    ...incident.map(
      (each): Rule => [
        names('port' in each ? who : why.join('. '), each) || who.endsWith(` ${incident.length} services`),
        `does not name ${nameOf(each)} in its first line`,
      ],
    ),
    [!others.some(each => names(info, each)), 'names the port of another outage'],
    [
      fixes.length === 0 || fixes.some(each => each.test(body.replace(/ +$/gm, ''))),
      `does not match ${fixes[0]}`,
    ],
  ]
}

function listRecoveryRules({ info }: Notification, { sender, incident, remaining }: ExpectedMail): Rule[] {
  if (sender !== 'news') return [[info.startsWith('LVS CLUSTER OK - '), 'does not start with OK']]
  const [over = '', rest = ''] = info
    .replace(/(?:Clients are served by|Test requests succeed via) \w+/, '')
    .split(/Still open|more is broken/)
  return [
    ...incident.map((each): Rule => [names(over, each), `does not report the end on ${nameOf(each)}`]),
    [remaining.some(each => names(rest, each)), 'does not name what still fails'],
  ]
}

function nameOf(trouble: Trouble): string {
  if ('own' in trouble) return trouble.own.replace('the monitoring host ', '')
  return 'port' in trouble ? `:${trouble.port}` : trouble.director
}

function names(text: string, trouble: Trouble): boolean {
  return new RegExp(`${nameOf(trouble)}\\b`).test(text)
}

const commands: Readonly<Record<DirectorFault, RegExp>> = {
  'keepalived is stopped': /: systemctl start keepalived$/m,
  'HAProxy is stopped': /: systemctl start haproxy$/m,
  'the network is down': / ping 192\.0\.2\.\d \(2\) arping 192\.0\.2\.\d$/m,
  'the agent is silent': /: systemctl restart nagios-nrpe-server /,
  'keepalived.conf has a mistake': / nopreempt\b/,
}

/** A mail must show the command for one of these. If no director serves, it is enough to fix either. */
function listFaults(trouble: Trouble, { conditions }: World): DirectorFault[] {
  if ('fault' in trouble) return [trouble.fault]
  if (isServed(conditions)) return []
  return directorFaults.filter(fault => directors.some(each => conditions.has(`${fault} on ${each}`)))
}
