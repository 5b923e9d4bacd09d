/**
 * Heuristics that recognize keepalived's messages in log text that could not be parsed, so that the check can report that it
 * has missed lines.
 */

/** Messages that only keepalived writes. They reveal it in a format that the check does not know. */
const messages = [
  String.raw`(?:VRRP_Instance)?\([^()\s]{1,200}\):? (?:[Ee]ntering (?:MASTER|BACKUP|FAULT)|Changing effective|Master received)`,
  String.raw`(?:Starting|Stopped) Keepalived v|Starting (?:VRRP|Healthcheck) child|VRRP_(?:Script|Group)\(`,
  String.raw`pid \d{1,10} exited (?:due to|with permanent error)|\((?:[^()\s]{1,200}: )?Line \d{1,9}\) `,
  String.raw`(?:Removing|Adding|Disabling|Enabling) service \[|Sending gratuitous ARP|Error exec-ing command`,
].join('|')

const aboutAdverts = String.raw`\([^()\s]{1,200}\):? [^\n(]{0,60}\b(?:advert|VRID|VIPs?|passwd)\b`
const messageAnywhere = new RegExp(`${messages}|${aboutAdverts}`)
const eachMessage = new RegExp(messages, 'g')
const messageAtStart = new RegExp(`^(?:${messages})`)
/** Matches keepalived's tag in any format, or the end of the time on its console. */
const tag =
  /Keepalived_(?:vrrp|healthcheckers|bfd)|[Kk]eepalived(?:\[\d|"[,\n}])|Keepalived(?:[:\t,;|'"\n]|$| \d)|:\d\d(?:\.\d{1,9})? \d{4}: /
/** A time and the tag of keepalived, or the time on its console. */
const head =
  /\d:\d\d(?::\d\d|\.\d)\S{0,20} (?:\S{1,255} ){0,3}Keepalived\w{0,80}[[ ]\d|\d{9} \S{1,255} Keepalived\w{0,80}\[\d/
const binary = /[\x01-\x08\x0e-\x1a]/g

export function beginsLikeKeepalived(text: string): boolean {
  return messageAtStart.test(text)
}

export function containsMessage(text: string): boolean {
  return messageAnywhere.test(text)
}

/** Whether a JSON object has a message of keepalived that is not in its own message. It then consists of two entries. */
export function hasOtherMessage(json: string, message: string): boolean {
  return (json.match(eachMessage) ?? []).some(found => !found.includes('\\') && !message.includes(found))
}

export function containsTag(text: string): boolean {
  return /Keepalived(?:_(?:vrrp|healthcheckers|bfd)|\[\d)/.test(text)
}

/** Whether text that the check has not understood seems to be from keepalived. */
export function looksLikeKeepalivedText(text: string): boolean {
  return tag.test(text) || containsMessage(text)
}

/** Whether a message contains another line, because a line end is missing. */
export function containsLine(message: string): boolean {
  return (message.includes('Keepalived') && head.test(message)) || /:\d\d 20\d\d: \(/.test(message)
}

/** Matches a role or a crash after other words, or the start of a log line inside a message. */
const misplaced =
  /(?<!^(?:VRRP_Instance)?\([^()\s]{1,200})\) Entering [A-Z]{5,6} STATE|(?<!^)pid \d+ exited due to|:\d\d(?:\.\d{1,9})? 20\d\d: |Keepalived\w{0,80}\[\d+\]: | std(?:out|err) [FP] /

/** Whether a message of keepalived has a part of an unknown template, or of another line. */
export function isMixedUp(message: string): boolean {
  return misplaced.test(message)
}

/** True if the text has many control characters. Compressed or damaged data may contain anything. */
export function isBinary(text: string): boolean {
  return (text.slice(0, 2_000).match(binary)?.length ?? 0) >= 8
}
