import './cluster.system.test.ts'
