import type { Remedies } from '../../core/remedy.ts'
import { doorRemedies } from '../../runtime/door/remedies.ts'
import { packetFilterRemedies } from '../packet-filter/remedies.ts'
import { alsoDirectorRemedies } from './also-director/remedies.ts'
import { arpRemedies } from './arp/remedies.ts'
import { expectedRemedies } from './expected/remedies.ts'
import { remoteRemedies } from './from-outside/remedies.ts'
import { gatewayRemedies } from './gateway/remedies.ts'
import { interfaceRemedies } from './interfaces/remedies.ts'
import { loadRemedies } from './load/remedies.ts'
import { onDirectorRemedies } from './on-director/remedies.ts'
import { pathRemedies } from './path/remedies.ts'
import { proxyRemedies } from './proxy/remedies.ts'
import type { realServerRules } from './rules.ts'
import { serviceRemedies } from './service/remedies.ts'
import { settingsRemedies } from './settings/remedies.ts'
import { tunnelRemedies } from './tunnel/remedies.ts'
import { scriptRemedies } from './vip-script/remedies.ts'
import { vipRemedies } from './vips/remedies.ts'

export const realServerRemedies = {
  ...interfaceRemedies,
  ...vipRemedies,
  ...serviceRemedies,
  ...arpRemedies,
  ...tunnelRemedies,
  ...pathRemedies,
  ...gatewayRemedies,
  ...alsoDirectorRemedies,
  ...onDirectorRemedies,
  ...proxyRemedies,
  ...packetFilterRemedies,
  ...loadRemedies,
  ...expectedRemedies,
  ...settingsRemedies,
  ...scriptRemedies,
  ...remoteRemedies,
  ...doorRemedies,
} as const satisfies Remedies<typeof realServerRules>
