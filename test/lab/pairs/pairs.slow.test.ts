// The same test, with the other scenes: see byTier.
import './pairs.system.test.ts'
