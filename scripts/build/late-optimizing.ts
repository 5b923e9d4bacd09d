/**
 * A look at a cluster runs much code a few hundred times, and ends before compiled code would pay for its compiler. Large
 * inputs reach the higher counts within milliseconds. It also ends before it needs the room that an early collection would make.
 * V8 accepts a code cache only with its usual values, which a test compares.
 */
export const optimizing = {
  usual:
    '--invocation-count-for-maglev=400 --sparkplug --regexp-tier-up-ticks=1 --regexp-peephole-optimization --minor-gc-task --turbofan',
  late: '--invocation-count-for-maglev=10000 --no-sparkplug --regexp-tier-up-ticks=200 --no-regexp-peephole-optimization --no-minor-gc-task',
  /** With hundreds of services, the last compiler would take a tenth of all CPU time, and save almost none. */
  ofStatus: '--no-turbofan',
  scripts: ['check_lvs_cluster', 'agent', 'supervisor'],
} as const
