/** Explains an alarm to the person who receives it. Only `lvs-checks explain` and the docs load it. */
export interface Remedy {
  /** What the alarm means for users and for the cluster, in one to three sentences. */
  readonly means: string
  /** Commands that confirm the problem without changing anything; at least one. */
  readonly confirm: readonly Step[]
  /** Steps that fix it, in this order. */
  readonly fix: readonly Step[]
  /** A tempting step that makes it worse or only hides it, as a sentence. */
  readonly never?: string
}
/** A command with the reason or the expected result, or only a sentence. */
export interface Step {
  readonly run?: string
  readonly text: string
}
/** The remedy of each rule in a table. A missing one does not compile. */
export type Remedies<R> = Readonly<Record<keyof R & string, Remedy>>

/** Commands that delete or stop something which clients may use, and whom they cut off. */
const cutOff: readonly (readonly [command: RegExp, clients: string])[] = [
  [/^systemctl restart keepalived$/, 'the clients of the director for a moment'],
  [/^(?:systemctl stop keepalived|kill PID)$/, 'the clients of the director until another one takes over'],
  [/^systemctl restart (?:haproxy|SERVICE)$/, 'the clients that are connected to this service'],
  [/^ip address del VIP/, 'the clients that reach the VIP on this host'],
  [/^ip route del /, 'the clients that need this route'],
  [/ nomaster$/, 'the clients of the services in this VRF'],
  [/^ipvsadm -D /, 'all clients of this virtual server'],
  [/^ipvsadm -d /, 'the clients that are connected to this real server'],
]

/** The steps that fix it, as people read them: each names the clients that its command cuts off. */
export function listFixes({ fix }: Remedy): Step[] {
  return fix.map(step => {
    const [, clients] = cutOff.find(([command]) => command.test(step.run ?? '')) ?? []
    return clients === undefined ? step : { ...step, text: `${step.text} This cuts off ${clients}.` }
  })
}
