import { publish } from '../../../../../lib/cluster/commands/objects/publish/publish.ts'
import { startDeadline } from '../../../../../lib/plugin/run/clock.ts'

/** Publishes in a process that a test can kill, and prints the report as JSON. */
const { publication, settings, seconds } = JSON.parse(process.argv[2] ?? '{}')
const controller = new AbortController()
for (const name of ['SIGTERM', 'SIGINT'] as const) process.once(name, () => controller.abort())
const deadline = startDeadline(seconds, controller.signal)
const report = await publish(publication, deadline, settings)
const refused = report.refused.map(({ message, hint, details }) => ({ message, hint, details }))
process.stdout.write(JSON.stringify({ ...report, refused }))
deadline.stop()
