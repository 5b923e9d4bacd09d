import { say } from '../../../../core/phrase.ts'
import type { DescribedInstance } from '../../../../parsers/keepalived/configuration.ts'
import { directors } from '../directors.ts'
import { contrast, type Difference, difference, nameOf } from './difference.ts'
import { compareHmac } from './hmac.ts'

/** An advert contains this many characters of auth_pass. */
const passwordLength = 8

/** Compares how two directors authenticate their adverts. */
export function compareAuthentication(own: DescribedInstance, peer: DescribedInstance): Difference[] {
  // Another rule reports an auth_hmac block that keepalived ignores.
  if ([own, peer].some(({ hmac, hmacSecrets }) => hmac === undefined && hmacSecrets !== undefined)) return []
  const name = nameOf(own, peer)
  if (own.hmac !== undefined && peer.hmac !== undefined) return compareHmac(name, own.hmac, peer.hmac)
  const [here, there] = [own.authentication, peer.authentication]
  const [kind, otherKind] = [nameKind(own), nameKind(peer)]
  const [password, otherPassword] = [here, there].map(each => each?.password.slice(0, passwordLength))
  const signing = own.hmac ?? peer.hmac
  // A director without auth_hmac accepts unsigned adverts only. This is the first step of a rollout.
  const isRollout = signing?.mode === 'receive-only' && here === there
  if (isRollout || (kind === otherKind && password === otherPassword)) return []
  const marks = [own, peer].map(
    ({ hmac, authentication, mark }) => hmac?.mark ?? authentication?.mark ?? mark,
  )
  const values = { own: kind, peer: otherKind }
  const text =
    kind === otherKind
      ? say`auth_pass of ${name} differs between ${directors.theTwo}`
      : contrast(say`${name} has`, kind, otherKind)
  if (signing !== undefined) {
    const hint =
      'Copy the auth_hmac block from one director to the other, and remove its authentication block'
    return [difference('pair-hmac', text, hint, marks, { setting: 'auth_hmac', ...values })]
  }
  const hint = 'Copy the authentication block from one director to the other'
  return [difference('pair-authentication', text, hint, marks, values)]
}

function nameKind({ hmac, authentication }: DescribedInstance): string {
  if (hmac !== undefined) return `auth_hmac with mode ${hmac.mode}`
  return authentication === undefined ? 'no authentication' : `auth_type ${authentication.type}`
}
