/**
 * A look at a cluster runs much code a few hundred times, and ends before optimized code would pay for its compiler. Large
 * inputs reach the higher count within milliseconds. V8 accepts a code cache only with its usual count, which a test compares.
 */
export const optimizing = {
  usual: '--invocation-count-for-maglev=400',
  late: '--invocation-count-for-maglev=10000',
  scripts: ['check_lvs_cluster', 'check_lvs_failover', 'ssh-command'],
} as const
