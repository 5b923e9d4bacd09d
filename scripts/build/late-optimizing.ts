/**
 * A check of a host or a cluster runs much code a few hundred times, and ends before machine code would pay for its compiler.
 * Large inputs reach the higher counts within milliseconds. It also ends before an early collection of garbage would pay.
 * V8 accepts a code cache only with its usual values, which a test compares.
 */
export const optimizing = {
  usual:
    '--invocation-count-for-maglev=400 --sparkplug --regexp-tier-up-ticks=1 --regexp-peephole-optimization --minor-gc-task',
  late: '--invocation-count-for-maglev=10000 --no-sparkplug --regexp-tier-up-ticks=200 --no-regexp-peephole-optimization --no-minor-gc-task',
  /** Also the checks of a cluster. The other scripts end too soon to gain what the module node:v8 costs. */
  scripts: ['agent', 'check_lvs_director', 'check_lvs_realserver', 'check_ipvs_drift'],
} as const
