// The same tests, with the whole sweep: see bySweep.
import './saved-look.test.ts'
