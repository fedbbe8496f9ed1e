/** The endings of the files that an import makes notes of. */
import { noteEndings } from '../markdown/paths.ts'

/** Files that are imported even when they are dropped on a note's text. */
export const exportEndings = [
  '.zip',
  '.enex',
  '.jex',
  '.bear2bk',
  '.bearnote',
  '.textpack',
] as const

const otherEndings = ['.json', '.html', '.htm', '.tgz', '.gz', '.tar']
export const importable = [...noteEndings, ...exportEndings, ...otherEndings]
