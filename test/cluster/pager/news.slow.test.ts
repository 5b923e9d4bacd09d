// The same tests, with the whole sweep: see bySweep. TEST_SEED=N tries other values.
import './news.test.ts'
