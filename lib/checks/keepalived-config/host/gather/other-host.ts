import { fix } from '../../../../core/action.ts'

/** The file may be right, but belong to another director. */
export const useCopy = fix('For a file of another host, use --copy')
