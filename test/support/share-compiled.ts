import { flushCompileCache } from 'node:module'
import { beforeAll } from 'vitest'

// Node.js only saves its cache when a process ends. Until then, each other worker would compile the same modules again.
beforeAll(() => flushCompileCache())
