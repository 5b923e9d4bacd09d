/** This script judges the shared snapshot of a cluster. */
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'
import { runQuick } from './quick.ts'

runQuick(check)
