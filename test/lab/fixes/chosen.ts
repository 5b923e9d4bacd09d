export const chosen: string[] = []
export const unreached: { kinds: string[]; why: string }[] = []
