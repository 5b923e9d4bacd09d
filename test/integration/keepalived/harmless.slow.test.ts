// The same tests, with the whole sweep: see byTier.
import './harmless.system.test.ts'
