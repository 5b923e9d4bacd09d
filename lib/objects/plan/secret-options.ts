/** Decides which options of a test request may contain a secret. */

import { isHarmlessHeader } from '@lvs/host/secrets'
import { hideUrl, mayHoldSecret } from '@lvs/plugin/text'
import { isPublicPayload } from '#config/public-question.ts'
import { type CallOptionValue, valuesOf } from './call.ts'

/** True if the value of this option of check_vip_service must stay out of command lines, outputs and public files. */
export function isSecretOption([name, value]: readonly [string, CallOptionValue | false]): boolean {
  return valuesOf(value || []).some(text => {
    switch (name) {
      case 'authorization':
      case 'proxy-authorization':
        return text !== ''
      case 'header':
        return !isHarmlessHeader(text.split(':', 1).join())
      case 'url':
      case 'hostname':
        return hideUrl(text) !== text
      case 'post':
      case 'send':
      case 'quit':
        return mayHoldSecret(text)
      case 'send-hex':
        return !isPublicPayload(text.toLowerCase().replace(/[\s:]/g, ''))
      default:
        return false
    }
  })
}
