// The same test, with the other scenarios: see byTier.
import './live.system.test.ts'
