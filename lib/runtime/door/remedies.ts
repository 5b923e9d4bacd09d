import type { Remedies } from '../../core/remedy.ts'
import type { doorRules } from './rules.ts'

export const doorRemedies = {
  'door-failed': {
    means:
      'The door is the service that lets the agent see what root sees. Without it, the check may miss a fault, such as a rule of the packet filter. Clients do not need the door.',
    confirm: [
      {
        run: 'systemctl status lvs-checks-door@USER',
        text: 'It shows whether the door runs, and its last messages.',
      },
      {
        run: 'lvs-checks permissions --user USER',
        text: 'Run it as root. It names a file that the door distrusts.',
      },
    ],
    fix: [
      { run: 'lvs-checks door --open --user USER', text: 'This starts a door that is stopped or frozen.' },
      {
        text: 'If the alarm names a file or a folder, give it to root. No other user may be able to change it.',
      },
      {
        run: 'lvs-checks door --close --user USER',
        text: 'Only do this if the host should have no door. The checks then name what they do not read.',
      },
    ],
  },
} as const satisfies Remedies<typeof doorRules>
