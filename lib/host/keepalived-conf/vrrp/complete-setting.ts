/**
 * Computes the effective value of each setting of a vrrp_instance, and reports the settings that keepalived overrides or
 * ignores.
 */

import type { LineMark } from '#data/mark.ts'
import type { Sourced, VrrpInstance } from '../model.ts'
import { reportIgnored } from '../value.ts'
import { isLinkLocal } from '../values/address.ts'
import type { InstanceDraft } from './draft.ts'

/** The priority of an instance that owns its addresses. */
export const addressOwnerPriority = 255

/** An instance, with the values that its other settings depend on. */
export interface InstanceContext {
  readonly draft: InstanceDraft
  readonly family: 4 | 6
  readonly strict: boolean
  readonly version: 2 | 3
  readonly priority: number
}

export function completeVersion(
  { owner: name, version, report }: InstanceDraft,
  family: 4 | 6,
  strict: boolean,
  defaultVersion: 2 | 3,
): Sourced<2 | 3> {
  if (version === undefined) return { value: family === 6 ? 3 : defaultVersion }
  if (family === 4 || version.value === 3 || !strict) return version
  const text = `version 2 does not work with IPv6: keepalived uses 3 (${name})`
  report('version-conflict', version.mark, text, 'Write: version 3')
  return { value: 3 }
}

type InitialState = Sourced<'MASTER' | 'BACKUP'>

export function completeState({ draft, priority, strict }: InstanceContext): InitialState {
  const { state, report } = draft
  const byPriority = priority === addressOwnerPriority ? 'MASTER' : 'BACKUP'
  if (state === undefined) return { value: byPriority }
  if (!strict || state.value === byPriority) return state
  const text = `state ${state.value} does not work with priority ${priority} in strict mode: keepalived uses ${byPriority} (${draft.owner})`
  report('strict-conflict', state.mark, text, `Write: state ${byPriority}`)
  return { value: byPriority, mark: state.mark }
}

/** Returns the authentication that keepalived uses. It uses none with version 3 or in strict mode. */
export function completeAuthentication(completing: InstanceContext): VrrpInstance['authentication'] {
  const { draft, version, family, strict } = completing
  const { authType, authPass, report } = draft
  if (authType === undefined) return undefined
  const { mark } = authType
  const type = authType.value === 'AH' ? 'AH' : 'PASS'
  const password = authPass?.value ?? ''
  const why = strict
    ? 'strict mode does not support it'
    : version === 3
      ? 'VRRP version 3 does not support it'
      : password === ''
        ? 'auth_pass is missing'
        : family === 6 && type === 'AH'
          ? 'AH does not work with IPv6'
          : draft.hmac !== undefined
            ? 'auth_hmac replaces it'
            : undefined
  if (why === undefined) return { type, password, mark }
  const text = `keepalived ignores the authentication, ${why} (${draft.owner})`
  report('authentication-ignored', mark, text, 'Remove the authentication block on every director')
  return undefined
}

/** Changes state MASTER to BACKUP for auth_type AH: such an instance must receive an advert before it may become MASTER. */
export function clearAhMaster(
  { draft, priority }: InstanceContext,
  type: string | undefined,
  state: InitialState,
): InitialState {
  if (type !== 'AH' || priority === addressOwnerPriority || state.value === 'BACKUP') return state
  const text = `state MASTER does not work with auth_type AH: keepalived uses BACKUP (${draft.owner})`
  draft.report('vrrp-state', state.mark ?? draft.mark, text, 'Write: state BACKUP')
  return { ...state, value: 'BACKUP' }
}

/** Returns the place of nopreempt if it has an effect. Also checks preempt_delay. */
export function completePreemption(
  { draft, priority, strict }: InstanceContext,
  state: 'MASTER' | 'BACKUP',
): LineMark | undefined {
  const { report, preemptDelay } = draft
  let nopreempt = draft.nopreempt?.value ? draft.nopreempt.mark : undefined
  if (nopreempt !== undefined && (priority === addressOwnerPriority || state === 'MASTER')) {
    const [why, hint] =
      draft.priority?.value === addressOwnerPriority
        ? ['priority 255', 'Give it a priority below 255']
        : ['state MASTER', 'Write: state BACKUP, on every director']
    const problem = `nopreempt does not work with ${why}`
    reportIgnored(draft, 'nopreempt-ignored', nopreempt, problem, hint)
    nopreempt = undefined
  }
  const why =
    state === 'MASTER' ? 'state MASTER' : strict ? 'strict mode' : nopreempt ? 'nopreempt' : undefined
  if (preemptDelay === undefined || preemptDelay.value === 0 || why === undefined) return nopreempt
  const text = `preempt_delay does not work with ${why}: keepalived ignores it (${draft.owner})`
  const hint = why === 'state MASTER' ? 'Write: state BACKUP' : 'Remove one of the two'
  // Without preemption there is nothing to delay.
  report(why === 'nopreempt' ? 'no-effect' : 'preempt-delay-ignored', preemptDelay.mark, text, hint)
  return nopreempt
}

/**
 * Returns the setting that makes keepalived drop packets to the VIPs, if there is one.
 * In strict mode, only an instance with priority 255 accepts them by default, and version 2 does not allow `accept`.
 */
export function completeDrops({ draft, priority, version, strict }: InstanceContext): VrrpInstance['drops'] {
  const { accept, mark } = draft
  if (priority === addressOwnerPriority) return undefined
  const isAccepting = accept === undefined ? !strict : accept.value && !(strict && version === 2)
  if (isAccepting) return undefined
  const [first] = [...draft.vips, ...draft.excluded]
  return {
    value: accept?.value === false ? 'no_accept' : 'strict mode',
    mark: (accept ?? draft.strict ?? first)?.mark ?? mark,
  }
}

/** Returns the seconds between adverts. Version 2 can only send whole seconds, version 3 hundredths. */
export function completeInterval({ draft, version }: InstanceContext): Sourced<number> {
  const given = draft.advertInterval
  if (given === undefined) return { value: 1 }
  const [unit, max] = version === 2 ? [1, 255] : [0.01, 40.95]
  const micros = Math.round(given.value * 1e6)
  const unitMicros = Math.round(unit * 1e6)
  const isLong = micros >= Math.round(max * 1e6) + unitMicros
  if (!isLong && micros % unitMicros === 0) return given
  const rounded = Math.max(1, Math.floor((micros + unitMicros / 2) / unitMicros))
  const value = isLong ? max : (rounded * unitMicros) / 1e6
  const allowed = isLong ? `at most ${max} s` : version === 2 ? 'whole seconds' : 'hundredths of a second'
  const text = `VRRP version ${version} takes ${allowed}: keepalived uses advert_int ${value}, not ${given.value} (${draft.owner})`
  draft.report('advert-interval', given.mark, text, `Write: advert_int ${value}`)
  return { ...given, value }
}

/** Reports settings of later versions that have no effect without nopreempt or priority 255. */
export function checkPrerequisites(
  { draft, priority }: InstanceContext,
  nopreempt: LineMark | undefined,
): void {
  const { expiredTimer, ignoresAdverts } = draft
  if (expiredTimer !== undefined && nopreempt === undefined) {
    const { keyword, words } = expiredTimer
    const problem = `${keyword} needs nopreempt`
    reportIgnored(
      draft,
      'vrrp-value',
      words[0].mark,
      problem,
      'Write nopreempt and state BACKUP, or remove the line',
    )
  }
  if (ignoresAdverts?.value === true && priority !== addressOwnerPriority) {
    const problem = 'owner_ignore_adverts needs priority 255'
    reportIgnored(draft, 'no-effect', ignoresAdverts.mark, problem, 'Remove the line')
  }
}

/** The only value that strict mode allows for each keyword. */
const strictValues: Readonly<Record<string, number>> = {
  garp_lower_prio_repeat: 0,
  garp_lower_prio_delay: 0,
  lower_prio_no_advert: 1,
  higher_prio_send_advert: 0,
  down_timer_adverts: 3,
}

/**
 * Reports settings that keepalived ignores in strict mode (vrrp_strict, strict_mode), like vrrp_complete_instance() of
 * its vrrp.c.
 */
export function checkStrict({ draft, priority, version }: InstanceContext): void {
  const { owner, report, vips, accept, vmacAddress, transmitBase } = draft
  const undo = (mark: LineMark, what: string) => {
    const problem = `strict mode does not allow ${what}`
    reportIgnored(draft, 'strict-conflict', mark, problem, 'Remove it')
  }
  for (const [keyword, { value, mark }] of draft.strictly)
    if (strictValues[keyword] !== value) undo(mark, keyword)
  if (vmacAddress !== undefined) undo(vmacAddress, 'a MAC address')
  if (accept?.value === true && priority !== 255 && version === 2) undo(accept.mark, 'accept')
  if (draft.vmac !== undefined && transmitBase !== undefined) undo(transmitBase.mark, 'vmac_xmit_base')
  const [first] = vips
  if (draft.family === 6 && draft.peers.length === 0 && first !== undefined && !isLinkLocal(first.address)) {
    const text = `strict mode needs a link-local address as the first VIP (${owner})`
    report('strict-conflict', first.mark, text, 'Put an address from fe80::/10 before it')
  }
}
