/** The hosts of the site, by their names in DNS. */
export const plan = {
  monitor: '198.51.100.5',
  /** A second monitoring host, which only calls NRPE. */
  'other-mon': '198.51.100.6',
  'lb-a': '198.51.100.11',
  'lb-b': '198.51.100.12',
  app1: '198.51.100.31',
  app2: '198.51.100.32',
  app3: '198.51.100.33',
  /** The real server that is added later. */
  app4: '198.51.100.34',
  /** The sorry server that is added later. */
  sorry: '198.51.100.40',
} as const

export type Name = keyof typeof plan

export const vip: string = '198.51.100.80'
export const directors = ['lb-a', 'lb-b'] as const satisfies readonly Name[]
export const servers = ['app1', 'app2', 'app3', 'app4', 'sorry'] as const satisfies readonly Name[]
