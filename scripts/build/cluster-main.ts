/** check_lvs_cluster and check_lvs_failover share this script: see find-script.ts. */
import { mainOf } from '../../lib/runtime/main.ts'
import { check } from '../../plugins/check_lvs_cluster.ts'

/** sea-main.ts passes the name of the check that was called. */
declare const calledCheck: string | undefined

if (calledCheck === 'check_lvs_failover')
  void import('../../plugins/check_lvs_failover.ts').then(failover => mainOf(failover.check))
else void mainOf(check)
