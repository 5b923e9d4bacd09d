// The same tests, with all recordings: see bySweep. TEST_SEED=N tries other changes.
import './laws.test.ts'
