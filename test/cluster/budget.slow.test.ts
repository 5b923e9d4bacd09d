// The same tests, with all recordings: see bySweep.
import './budget.test.ts'
