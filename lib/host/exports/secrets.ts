/** `@lvs/host/secrets` removes secrets from text before it is printed, sent or stored. */

export { hideEchoes, hideWords, listSentSecrets } from '../secrets/echoes.ts'
export { findConfigError, nameError } from '../secrets/errors.ts'
export { isHarmlessHeader } from '../secrets/headers.ts'
export { redactKeepalivedMessage } from '../secrets/keepalived.ts'
export {
  redactForeignUrl,
  redactHttpStatus,
  redactText,
  redactToolMessage,
  withheld,
} from '../secrets/redact.ts'
export { removeLogin } from '../secrets/url-login.ts'
