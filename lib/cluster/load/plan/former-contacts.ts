/** Keeps notifying the contacts of an older site file, which was written for single checks that each notify by themselves. */

import type { Site } from '@lvs/objects/site'
import type { ClusterPlan } from './cluster-plan.ts'

/**
 * Adapts the plan to a site file without `mode`. Clients then also notifies the contacts of the cluster, and the services that
 * compare two backups of keepalived.conf (`peer`) notify by themselves. Otherwise these contacts would miss each outage if
 * `notify.clients` names other contacts or hours, and each difference between the backups.
 */
export function keepFormerContacts(plan: ClusterPlan, { mode, alarms, notify }: Site): ClusterPlan {
  const [clients, ...others] = plan.questions
  // `mode`, `alarms: cluster` and `notify.redundancy` each show that the site file is not such an older one.
  if (clients === undefined || mode !== undefined || alarms === 'cluster' || notify.redundancy !== undefined)
    return plan
  const hasOwnRecipients: boolean = (clients.contacts ?? clients.period) !== undefined
  const effects: string[] = [
    hasOwnRecipients && 'Clients also notifies the contacts of the cluster, whatever notify.clients says',
    plan.services.some(({ peer }) => peer) && 'the services that compare the backups notify too',
  ].filter(effect => effect !== false)
  const notes: string[] = [
    alarms === 'checks' &&
      'alarms: checks has no effect: Redundancy and Clients notify for the single checks. Replace it by mode: cluster, or use --classic',
    effects.length > 0 && `${effects.join(', and ')}. To end that, write mode: cluster in the site file`,
  ].filter(note => note !== false)
  return {
    ...plan,
    services: plan.services.map(service => (service.peer ? { ...service, notifies: true } : service)),
    questions: [{ ...clients, isAdded: hasOwnRecipients }, ...others],
    notes: [...plan.notes, ...notes],
  }
}
