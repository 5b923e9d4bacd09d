/** check_lvs_cluster and check_lvs_failover share this script: see find-script.ts. */
import { mainOf } from '../../lib/checks/runtime/main.ts'
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'

/** sea-main.ts passes the name of the check that was called. */
declare const calledCheck: string | undefined

if (calledCheck === 'check_lvs_failover')
  void import('../../lib/cluster/checks/lvs-failover.ts').then(failover => mainOf(failover.check))
else void mainOf(check)
