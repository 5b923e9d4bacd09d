/** One step of the gate. */
export interface GateStep {
  readonly name: string
  /** What it proves, for `.ci/run --list`. */
  readonly about: string
  /** Lines of Bash. They run as root, in the clean checkout. */
  readonly script: string
  /** Steps of earlier stages that must have passed. */
  readonly needs?: readonly string[]
  /** It runs only with --all, or if it is named. */
  readonly isSlow?: true
}

const asNobody = 'setpriv --reuid=nobody --regid=nogroup --clear-groups env HOME="$PWD.home"'

/** As an ordinary user who may not make a namespace. It fails if a packet leaves the loopback. */
const inContainer = `scripts/gate/count-packets ${asNobody}`

/** Some kernels share the processors by session, and each step has its own. */
const shareProcessors = (nice: number): string =>
  `{ echo ${nice} >/proc/self/autogroup; } 2>/dev/null || true`

/** The user nobody follows the README in a clone of its own, with this version of npm. */
const startWithNpm = (version: string): string => `git clone --quiet --no-hardlinks . ../npm-${version}
cd ../npm-${version}
npm install --silent --prefix "$PWD.home" npm@${version}
PATH=$PWD.home/node_modules/.bin:$PATH
chown -R nobody:nogroup . "$PWD.home"
${asNobody} npm ci
${inContainer} npm start`

/** The stages run one after the other, and the steps of a stage side by side. */
export const stages: readonly (readonly GateStep[])[] = [
  [
    {
      name: 'prepare',
      about: 'the packages and downloads of the tests',
      // It takes longest, and mostly uses one processor. So the other steps must not delay it.
      script: `${shareProcessors(-5)}\nnpm run test:prepare -- system lab`,
    },
    { name: 'build', about: 'the program', script: 'scripts/offline npm run build -- --quiet' },
    {
      name: 'start',
      about: "npm ci and npm start as nobody, with Debian's npm",
      script: startWithNpm('9.2.0'),
    },
    { name: 'start-npm-10', about: 'the same with npm 10', script: startWithNpm('10'), isSlow: true },
  ],
  [
    {
      name: 'test',
      about: 'npm test, as nobody, without namespaces and without a packet beyond the loopback',
      script: `cd ../npm-9.2.0\n${inContainer} npm test`,
      needs: ['start'],
    },
  ],
  // The first tests of the lab measure nothing, so other steps can run beside them.
  [
    {
      name: 'lab',
      about: 'three of 21 faults in a cluster with IPVS, chosen by LAB_SEED',
      script: 'echo "LAB_SEED=$LAB_SEED"\nnpm run test:lab',
      needs: ['prepare', 'build'],
    },
    {
      name: 'bare',
      about: 'the part of npm test that uses the system, as root on a bare Debian',
      script: 'node scripts/test-bare.ts --built',
      needs: ['prepare', 'build'],
      isSlow: true,
    },
    {
      name: 'static',
      about: 'format, lint, types and generated files',
      // It has no time limits, so it only takes the time that the others leave.
      script: `${shareProcessors(19)}\nnice -n 19 npm run check -- --static`,
    },
  ],
  [
    {
      name: 'system',
      about: 'the sweeps with all recordings, and hosts with real daemons',
      script: 'npm run test:system',
      needs: ['prepare', 'build'],
    },
    {
      name: 'fuzz',
      about: 'the fuzzer, always with the same cases',
      // It measures CPU time. With its full share, it would take one processor away from the daemons of the system tests.
      script: `${shareProcessors(7)}\nnpm run fuzz -- --cases 5 --seed 1`,
    },
  ],
  [
    {
      name: 'slow',
      about: 'more faults, chosen by LAB_SEED, the night, the guide, all packages, and the long sweeps',
      script: 'npm run test:prepare -- slow\necho "LAB_SEED=$LAB_SEED"\nnpm run test:slow',
      needs: ['prepare', 'build'],
      isSlow: true,
    },
  ],
  [
    {
      name: 'bare-all',
      about: 'the build and all of npm test, as root on a bare Debian',
      script: 'node scripts/test-bare.ts --all',
      needs: ['prepare'],
      isSlow: true,
    },
    {
      name: 'fuzz-long',
      about: 'the fuzzer, with twelve times as many cases',
      script: `${shareProcessors(7)}\nnpm run fuzz -- --cases 60 --seed 1`,
      isSlow: true,
    },
  ],
]

/**
 * The stages for the words after `.ci/run`.
 * @throws an error if a word is unknown
 */
export function chooseStages(words: readonly string[]): GateStep[][] {
  const steps: GateStep[] = stages.flat()
  const named: GateStep[] = words.flatMap(word => {
    const found = steps.filter(({ name }) => word === '--all' || word === name)
    if (found.length === 0) throw new Error(`unknown step '${word}', see .ci/run --list`)
    return found
  })
  const chosen: GateStep[] = words.length === 0 ? steps.filter(({ isSlow }) => !isSlow) : named
  const names = new Set(chosen.flatMap(({ name, needs = [] }) => [name, ...needs]))
  return stages.map(stage => stage.filter(({ name }) => names.has(name))).filter(stage => stage.length > 0)
}
