import type { Action } from '../../lib/plugin/result/action.ts'

export const fix = (text: string, command?: string): Action => ({ kind: 'fix', text, command })
export const inspect = (text: string, command?: string): Action => ({ kind: 'look', text, command })
