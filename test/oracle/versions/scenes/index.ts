import type { Scenes } from '../scene.ts'
import { hmac } from './hmac.ts'
import { local } from './local.ts'
import { refusals } from './refusals.ts'
import { repairs } from './repairs.ts'
import { strangers } from './strangers.ts'
import { work } from './work.ts'

export const scenes: Scenes = { ...work, ...refusals, ...strangers, ...repairs, ...local, ...hmac }
