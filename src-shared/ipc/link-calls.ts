/** The limits of the window's calls about links. */
import { pathLengthMax } from '../notes/replicated/limits.ts'

export const paragraphLengthMax = 20_000
export const nameMatchesMax = 1_000
/** A notebook and a name. */
export const linkNameLengthMax = 2 * pathLengthMax
