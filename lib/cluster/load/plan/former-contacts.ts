/**
 * Keeps the contacts of a site file informed that was written while each single check notified them.
 * Otherwise they would miss each outage if `notify.clients` names other contacts or hours, and a difference between backups.
 */

import type { Site } from '@lvs/objects/site'
import type { ClusterPlan } from './cluster-plan.ts'

export function keepFormerContacts(plan: ClusterPlan, { mode, alarms, notify }: Site): ClusterPlan {
  const [clients, ...others] = plan.questions
  // Such a file could not have notify.redundancy.
  if (clients === undefined || mode !== undefined || alarms === 'cluster' || notify.redundancy !== undefined)
    return plan
  const isShared: boolean = (clients.contacts ?? clients.period) !== undefined
  const effects: string[] = [
    isShared && 'Clients also notifies the contacts of the cluster, whatever notify.clients says',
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
    questions: [{ ...clients, isAdded: isShared }, ...others],
    notes: [...plan.notes, ...notes],
  }
}
