/** The name of the script that contains a check. These two have almost the same code, and a second copy costs 0.8 MB in a package. */
export function findScript(check: string): string {
  return check === 'check_lvs_failover' ? 'check_lvs_cluster' : check
}
