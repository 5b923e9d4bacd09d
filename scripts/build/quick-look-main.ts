/** This script judges the shared look of a cluster. */
import { check } from '../../plugins/check_lvs_cluster.ts'
import { runQuick } from './quick.ts'

runQuick(check)
