import fc from 'fast-check'
import { unpackAll } from './unpack.ts'

/** Each word of a secret has these letters, which no sentence has. So a part of a secret is found too. */
const marker: RegExp = /zq[jx]/i

const word = fc.stringMatching(/^[a-z]{0,5}zq[jx][a-z]{0,5}$/)

/** Passwords of the shapes that people and programs choose. */
export const secrets: fc.Arbitrary<string> = fc.oneof(
  word,
  fc.stringMatching(/^[A-Z][a-z]{2,5}Zq[jx]20\d\d[!x]$/),
  fc.stringMatching(/^ZQ[JX][A-Za-z0-9+/]{12}zq[jx]={0,2}$/),
  fc.stringMatching(/^7391\d{2,6}$/),
  fc.tuple(word, fc.constantFrom(...' _-.:/@#$%&?=,;(['), word).map(each => each.join('')),
)

/** @throws an error whose first line shows each leak, also from the packed parts of the texts */
export function expectNoLeak(secret: string, texts: readonly string[]): void {
  // The numbers of a run, such as times and process ids, may contain a part of the digits by chance.
  const pattern: RegExp = /^\d+$/.test(secret) ? new RegExp(`(?<![\\d.])${secret}(?!\\d)`) : marker
  const leaks: string[] = texts.flatMap((text, at) => {
    const leak: string | undefined = quoteMatch(unpackAll(text), pattern)
    return leak === undefined ? [] : `text ${at}: ${leak}`
  })
  if (leaks.length > 0) throw new Error(`the secret ${secret} has leaked into ${leaks.join(', and into ')}`)
}

/** The first match with its surroundings, on one line. A pattern that begins with them would be much slower. */
export function quoteMatch(text: string, pattern: RegExp): string | undefined {
  const at: number = text.search(pattern)
  return at < 0 ? undefined : text.slice(Math.max(0, at - 100), at + 50).replace(/\s+/g, ' ')
}

/** `fc.assert` would show the error last, where the summary of the gate cuts it off. */
export async function assertProperty<Values>(
  property: fc.IAsyncProperty<Values>,
  numRuns: number,
): Promise<void> {
  const { failed, errorInstance } = await fc.check(property, { numRuns, endOnFailure: true })
  if (failed) throw errorInstance
}

/** `@@` is the place of the secret. */
export function plant(template: string, secret: string): string {
  return template.replaceAll('@@', () => secret)
}

/** What programs write to their logs. */
export const errors: readonly string[] = [
  '@@',
  'error: cannot open app:@@@tcp(db:3306)/shop',
  'Command failed: mysql -u app -p@@',
  'GET https://api.example.com/hooks/@@?sig=@@ failed',
  'FATAL {"pin":"@@"} Connection refused',
  'failed to load /srv/app/@@: No space left on device',
  "error in '@@' (@@) [@@] at 192.0.2.33",
]

/** What keepalived logs about its configuration and its scripts. */
export const keepalivedLines: readonly string[] = [
  "(Line 5) Unknown keyword '@@'",
  "(/etc/keepalived/keepalived.conf: Line 5) Unterminated quote 'misc_path \"/bin/x @@'",
  '(Line 5) (VI_1) notify script already specified - ignoring /bin/x @@',
  '(Line 5) Invalid value @@ - ignoring',
  "(Line 5) number '@@' outside range [1, 255]",
  '(Line 5) (VI_1) auth_hmac key @@ is too short',
  '(Line 5) Unable to set uid/gid for script /bin/x @@',
  "Error exec-ing command '/bin/x -p @@', error 2: No such file or directory",
  "WARNING - script '/bin/x @@' is not executable for uid:gid 0:0 - disabling.",
  'Unable to access script `PW=@@ /bin/x`',
  'Disabling misc script /bin/x @@ due to insecure',
  'Stopping the replica with @@',
]
