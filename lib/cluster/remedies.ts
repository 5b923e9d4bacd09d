import { onEachSystem } from '../checks/remedy-steps.ts'
import type { Remedies } from '../core/remedy.ts'
import { writeFor } from '../core/systems.ts'
import type { clusterRules } from './rules.ts'

export const clusterRemedies = {
  'agent-silent': {
    means:
      'The monitoring host gets no results from this host. The host may work, but nobody would notice its faults.',
    confirm: [
      ...onEachSystem(
        ({ plugins }) => `${plugins}/check_nrpe -H HOST -c lvs_status`,
        'run it on the monitoring host. The answer must be JSON.',
      ),
      { run: 'lvs-checks status', text: 'Run it on the host itself, to see the results without NRPE.' },
    ],
    fix: [
      ...onEachSystem(
        ({ nrpe }) => `systemctl restart ${nrpe.unit}`,
        'run it on the host, if it refuses the connection.',
      ),
      {
        run: 'lvs-checks objects nrpe --site FILE -o agents',
        text: `If the command is not defined, copy the file of this host to ${writeFor(undefined, ({ nrpe }) => nrpe.folder)} there. Then restart NRPE.`,
      },
      { run: 'lvs-checks status --site FILE --ssh', text: 'Use ssh if the hosts have no NRPE.' },
    ],
  },
  'not-checked': {
    means: 'A check of the cluster has no result, so its faults would not be reported.',
    confirm: [
      {
        run: 'lvs-checks status --site FILE -v',
        text: 'It lists each check without a result, and the reason.',
      },
    ],
    fix: [
      { run: 'lvs-checks status --site FILE -t 60', text: 'Allow more time, if the time was over.' },
      { text: 'Correct the options of this check in the site file, if the message names one.' },
    ],
  },
  'cluster-unreadable': {
    means: 'The check does not know which hosts and services the cluster has. Nothing was checked.',
    confirm: [
      {
        run: 'runuser -u nagios -- lvs-checks status --site FILE',
        text: 'It shows whether the user of the monitoring system can read the site file and each keepalived.conf. Icinga 2 on Red Hat runs as icinga.',
      },
    ],
    fix: [
      { text: 'Move the site file and the copies of keepalived.conf to a folder such as /etc/lvs-checks.' },
      { run: 'chgrp -R nagios /etc/lvs-checks', text: 'Give them to the group of this user.' },
      { run: 'chmod -R g+rX /etc/lvs-checks', text: 'Let this group read them.' },
      { text: 'Run lvs-checks objects again: the generated service contains the path of the site file.' },
    ],
    never: 'Do not let all users read keepalived.conf: it may contain passwords.',
  },
} as const satisfies Remedies<typeof clusterRules>
